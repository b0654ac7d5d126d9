namespace Actors.Server.Feeds;

/// <summary>Gives batches to a handler, each with a new version.</summary>
/// <param name="name">That of the feed.</param>
/// <param name="log">Has the versions that may be used.</param>
/// <param name="version">The first one.</param>
/// <param name="owner">See <see cref="StateBatch.Owner"/>.</param>
internal sealed class FeedTarget(string name, HandlerCalls handler, FeedLog log, long version, string? owner)
{
    /// <summary>The version of the next batch.</summary>
    public long Version { get; private set; } = version;

    /// <inheritdoc cref="FeedRecord" path="/param[@name='Delivered']"/>
    public long Delivered { get; private set; } = log.Record.Delivered;

    /// <summary>Whether the target has all batches of this run, and no other writer's.</summary>
    public async Task<bool> IsIntactAsync() =>
        await handler.GetVersionAsync() is var stored
        && !(stored < Delivered || stored > log.Record.Reserved)
        && (handler.Mark?.Owner ?? owner) == owner;

    /// <summary>Throws unless <see cref="IsIntactAsync"/>. The next run then lists, or finds the other owner.</summary>
    public async Task RequireIntactAsync()
    {
        if (!await IsIntactAsync())
            throw new InvalidOperationException(
                "The target has lost batches, or has those of another writer, so the feed starts a backfill."
            );
    }

    /// <summary>Throws unless the target takes an empty batch.</summary>
    public async Task RequireUpAsync()
    {
        // Before the batch, whose version would hide the loss.
        await RequireIntactAsync();
        await SendAsync([]);
    }

    /// <summary>From then on, the target can refuse all earlier batches.</summary>
    public Task SendAsync(ChangedState[] states) => CallAsync(states, static (target, batch, token) => target.HandleAsync(batch, token));

    /// <inheritdoc cref="IStateFeedHandler.RemoveStepAsync" path="/returns"/>
    public async Task<bool> RemoveStepAsync(RowRemoval removal)
    {
        var isLast = false;
        await CallAsync([], async (target, batch, token) => isLast = await target.RemoveStepAsync(removal, batch, token));
        return isLast;
    }

    private async Task CallAsync(ChangedState[] states, Func<IStateFeedHandler, StateBatch, CancellationToken, Task> call)
    {
        if (Version > log.Record.Reserved)
            await log.WriteAsync(log.Record with { Reserved = Version + FeedRun.VersionsReserved });
        var batch = new StateBatch(name, Version++, states) { Owner = owner, Adopts = log.Record.Adopts };
        await handler.CallAsync((target, token) => call(target, batch, token));
        Delivered = batch.Version;
    }
}
