using Actors;

public sealed class Statement : IScheduledJob
{
    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Events.Note($"ran {attempt.Planned.ToUnixTimeSeconds()}");
}
