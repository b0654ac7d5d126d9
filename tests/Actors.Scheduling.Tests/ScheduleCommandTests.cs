using Actors.Protocol.Scheduling;

namespace Actors.Scheduling.Tests;

/// <summary>The commands that the problems of a schedule offer.</summary>
public sealed class ScheduleCommandTests
{
    private const string Hourly = "0 * * * *";

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(OccurrenceState.Running, "cancel")]
    [InlineData(OccurrenceState.Failed, "run")]
    public async Task A_command_can_be_pasted_with_an_odd_name(OccurrenceState state, string verb)
    {
        var name = string.Concat(Pasted.OddKeys.SkipLast(1));
        await using var nodes = new ScheduledNodes(name);
        nodes.Work = (_, _, lost) =>
            state is OccurrenceState.Failed ? throw new InvalidOperationException() : Task.Delay(Timeout.InfiniteTimeSpan, lost);
        await nodes.StartAsync(Hourly, options => options.Attempts = 1);
        await nodes.UntilKnownAsync(Hourly);
        nodes.Move(TimeSpan.FromHours(1));
        await nodes.UntilAsync($"it is {state}", status => status.Occurrences is [var only] && only.State == state);
        if (state is OccurrenceState.Running)
            nodes.Move(TimeSpan.FromMinutes(61));

        var remedy = Assert.Single(await nodes.FindProblemsAsync()).Remedy;

        Assert.Equal(["schedule", verb, name], await Pasted.ArgumentsAsync(remedy, "actors "));
    }
}
