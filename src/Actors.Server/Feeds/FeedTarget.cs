using System.Collections.Immutable;
using Actors.Operations;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Feeds;

/// <summary>Gives batches to a handler, each with a new version, and tells a target that is down from states that it cannot take.</summary>
/// <param name="name">That of the feed.</param>
/// <param name="handler">The application's code.</param>
/// <param name="log">Has the versions that may be used.</param>
/// <param name="version">The first one.</param>
/// <param name="logger">Hears of each state that is set aside.</param>
internal sealed partial class FeedTarget(string name, IStateFeedHandler handler, FeedLog log, long version, ILogger logger)
{
    public const int AsideMax = 1000;

    /// <summary>If so many random states fail alone and none succeeds, the cause is not in the states.</summary>
    private const int RefusalsMax = 8;

    /// <summary>The version of the next batch.</summary>
    public long Version { get; private set; } = version;

    /// <inheritdoc cref="FeedRecord" path="/param[@name='Delivered']"/>
    public long Delivered { get; private set; } = log.Record.Delivered;

    /// <inheritdoc cref="FeedRecord" path="/param[@name='Aside']"/>
    public ImmutableDictionary<string, SetAsideState> Aside { get; private set; } = log.Record.Aside;

    /// <summary>Throws unless the target takes an empty batch. From then on, it can refuse all earlier batches.</summary>
    public Task ProbeAsync(CancellationToken cancellationToken) => CallAsync([], cancellationToken);

    /// <summary>Throws if the target has lost batches. The next run then lists.</summary>
    public async Task RequireIntactAsync(CancellationToken cancellationToken)
    {
        if (await handler.GetVersionAsync(cancellationToken) < Delivered)
            throw new InvalidOperationException("The target has lost batches, so the feed lists again.");
    }

    /// <inheritdoc cref="IStateFeedHandler.RemoveOlderAsync"/>
    public Task RemoveOlderAsync(long since, CancellationToken cancellationToken) => handler.RemoveOlderAsync(since, cancellationToken);

    /// <summary>Afterwards each state is in the target or set aside. Throws if the target is down.</summary>
    public async Task DeliverAsync(List<FoundState> states, CancellationToken cancellationToken)
    {
        foreach (var state in states.Where(state => state.IsDamaged))
            SetAside(state, "damaged", null);
        var wasAside = states.Where(state => !state.IsDamaged).ToLookup(state => Aside.ContainsKey(state.Head.Log));
        var refusals = 0;
        // Alone, so that they spoil no batch. Deletions come first, because an erasure waits for them.
        foreach (var state in wasAside[true].Shuffle().OrderBy(state => state.Exists))
            if (refusals < RefusalsMax && await TryAsync([state], cancellationToken) is null)
                Aside = Aside.Remove(state.Head.Log);
            else
            {
                refusals++;
                SetAside(state, Aside[state.Head.Log].Reason, null);
            }
        if (wasAside.Contains(false))
            await BisectAsync([.. wasAside[false]], cancellationToken);
    }

    private async Task BisectAsync(FoundState[] states, CancellationToken cancellationToken)
    {
        var (left, refusals, hasTaken) = (new Stack<FoundState[]>([states]), 0, false);
        while (left.TryPop(out var some))
            if (await TryAsync(some, cancellationToken) is not { } refusal)
                hasTaken = true;
            else if (some is [var state])
            {
                SetAside(state, refusal.GetType().Name, refusal);
                if (++refusals >= RefusalsMax && !hasTaken)
                    throw new InvalidOperationException($"The handler throws {refusal.GetType().Name} for every state tried.", refusal);
            }
            else
                foreach (var half in some.Shuffle().Chunk((some.Length + 1) / 2))
                    left.Push(half);
    }

    /// <returns>Why a target that is up has refused them; null if it has taken them.</returns>
    private async Task<Exception?> TryAsync(FoundState[] states, CancellationToken cancellationToken)
    {
        try
        {
            await CallAsync([.. states.Select(state => state.Change!)], cancellationToken);
            return null;
        }
        catch (Exception refusal) when (!cancellationToken.IsCancellationRequested)
        {
            // Before the probe, whose version would hide the loss.
            await RequireIntactAsync(cancellationToken);
            await ProbeAsync(cancellationToken);
            return refusal;
        }
    }

    private async Task CallAsync(ChangedState[] states, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (Version > log.Record.Reserved)
            await log.WriteAsync(log.Record with { Reserved = Version + FeedRun.VersionsReserved });
        var batch = new StateBatch(name, Version++, states);
        await handler.HandleAsync(batch, cancellationToken);
        Delivered = batch.Version;
    }

    private void SetAside(FoundState state, string reason, Exception? refusal)
    {
        var id = state.Change!.Id;
        if (!Aside.ContainsKey(state.Head.Log))
        {
            if (Aside.Count >= AsideMax)
                throw new InvalidOperationException(
                    $"The handler has refused more than {AsideMax:N0} states, the last with {reason}.",
                    refusal
                );
            LogAside(logger, refusal, name, id, reason);
        }
        Aside = Aside.SetItem(
            state.Head.Log,
            new()
            {
                Grain = $"{id.Grain}",
                State = id.State,
                Storage = id.Storage,
                IsDeleted = !state.Exists,
                Reason = reason,
            }
        );
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Feed '{Feed}' sets the {State} aside, and retries it: {Reason}")]
    private static partial void LogAside(ILogger logger, Exception? exception, string feed, GrainStateId state, string reason);
}
