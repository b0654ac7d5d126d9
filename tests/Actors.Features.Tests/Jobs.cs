namespace Actors.Features.Tests;

public sealed class Auditor(Events events, ILocalSiloDetails silo, SemaphoreSlim ends) : IClusterSingleton
{
    public async Task ExecuteAsync(Leadership term, CancellationToken lost)
    {
        await events.NoteAsync($"auditor begins at {silo.Name}");
        await ends.WaitAsync(lost);
        await events.NoteAsync($"auditor ends at {silo.Name}");
    }
}

public sealed class Invoicing(Events events) : IScheduledJob
{
    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) =>
        events.NoteAsync($"invoices of {attempt.Planned.ToUnixTimeSeconds()}");
}

public sealed class CartFeed(Events events) : IStateFeedHandler
{
    public async Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        foreach (var cart in batch.States)
            await events.NoteAsync($"row {cart.Id.Grain.Key}: {(cart.IsDeleted ? "deleted" : cart.Read<List<string>>()![0])}");
    }

    public Task RemoveOlderAsync(long version, CancellationToken cancellationToken) => Task.CompletedTask;
}
