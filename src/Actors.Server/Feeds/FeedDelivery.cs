using System.Data.Common;
using Actors.GrainState.Json;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Feeds;

/// <summary>Why states are offered to a target.</summary>
internal enum Offer
{
    Change,
    List,

    /// <summary>The states have failed only together with others.</summary>
    Untried,

    /// <summary>The states have failed before, and the target may have been fixed.</summary>
    Retry,
}

/// <summary>Tells a target that is down from states that it cannot take, and finds those by splitting a batch. Each search has a budget,
/// and later rounds finish it, so that new changes do not wait for any number of bad states. It lasts for a leader's term.</summary>
internal sealed partial class FeedDelivery(string name, AsideStates aside, TimeProvider time, ILogger logger)
{
    /// <summary>If so many states fail alone without an explanation, and none succeeds, the cause may not be in the states.</summary>
    private const int UnexplainedMax = 8;
    private const int SinglesMax = 8,
        Parts = 4,
        ReasonMax = 200;

    private static readonly (int Failures, TimeSpan Time) SearchBudget = (40, TimeSpan.FromSeconds(1)),
        RetryBudget = (12, TimeSpan.FromMilliseconds(250));

    /// <summary>The SQLSTATEs of a lost connection, a read-only server, a refused login, a full disk, a shutdown and failed I/O.</summary>
    private static readonly string[] Outages = ["08", "25006", "28", "53100", "53300", "57P", "58"];

    private int _unexplained;
    private long _failingSince;

    public AsideStates Aside => aside;

    /// <summary>For how long the handler has failed for every state, although it takes empty batches; null if it has not.</summary>
    public TimeSpan? Failing => _unexplained >= UnexplainedMax ? time.GetElapsedTime(_failingSince) : null;

    /// <summary>The version of the last batch with states that the target has taken.</summary>
    public long Taken { get; private set; }

    /// <summary>Afterwards each state is in the target or set aside. Throws if the target is down.</summary>
    public async Task DeliverAsync(FeedTarget target, List<FoundState> states, Offer offer, CancellationToken cancellationToken)
    {
        foreach (var state in states.Where(state => state.IsDamaged))
            SetAside(state, "damaged", null);
        // Apart, so that known bad states spoil no batch.
        foreach (var some in states.Where(state => !state.IsDamaged).ToLookup(state => aside.Has(state.Head.Log)).OrderBy(some => some.Key))
            await SearchAsync(target, [.. some], offer, cancellationToken);
    }

    private async Task SearchAsync(FeedTarget target, FoundState[] states, Offer offer, CancellationToken cancellationToken)
    {
        var (left, began, budget) = (
            new Stack<FoundState[]>([states]),
            time.GetTimestamp(),
            offer is Offer.Retry ? RetryBudget : SearchBudget
        );
        var (failures, reason, hasFound) = (0, "", false);
        while ((!hasFound || (failures < budget.Failures && time.GetElapsedTime(began) < budget.Time)) && left.TryPop(out var some))
            try
            {
                await target.SendAsync([.. some.Select(state => state.Change!)]);
                Array.ForEach(some, state => aside.Remove(state.Head.Log));
                (_unexplained, Taken) = (0, target.Delivered);
            }
            catch (Exception refusal) when (!cancellationToken.IsCancellationRequested && !IsOutage(refusal))
            {
                if (failures++ == 0 || refusal is not StateRefusedException)
                    await target.RequireUpAsync();
                (reason, hasFound) = (ReasonOf(refusal), hasFound || some is [_]);
                if (some is [var state])
                    SetAside(state, reason, refusal);
                else
                    foreach (var part in Split(some, refusal).Reverse())
                        left.Push(part);
            }
        // A retry may be the first to see a deletion, for which an erasure must wait.
        foreach (var state in left.SelectMany(some => some))
            if (offer is not Offer.Retry || (!state.Exists && !aside.HasDeletion(state.Head.Log)))
                aside.AddUntried(state, reason);
    }

    /// <summary>The parts that are most likely good come first.</summary>
    private static IEnumerable<FoundState[]> Split(FoundState[] states, Exception refusal)
    {
        HashSet<GrainStateId> named = [.. (refusal as StateRefusedException)?.States ?? []];
        if (states.Shuffle().ToLookup(state => named.Contains(state.Change!.Id)) is { Count: 2 } isNamed)
            return
            [
                [.. isNamed[false]],
                .. isNamed[true].Chunk(1),
            ];
        return states.ToLookup(state => state.Exists) is { Count: 2 } exists
            ?
            [
                [.. exists[false]],
                [.. exists[true]],
            ]
            : states.Shuffle().Chunk(states.Length <= SinglesMax ? 1 : (states.Length + Parts - 1) / Parts);
    }

    private static bool IsOutage(Exception exception) =>
        exception is FeedChangedException
        || MemoryShortage.Is(exception)
        || (SqlStateOf(exception) is { } code && Array.Exists(Outages, outage => code.StartsWith(outage, StringComparison.Ordinal)));

    private static string? SqlStateOf(Exception exception) =>
        (exception as DbException ?? exception.InnerException as DbException)?.SqlState;

    private static string ReasonOf(Exception refusal) =>
        refusal is StateRefusedException ? string.Concat(refusal.Message.EnumerateRunes().Take(ReasonMax))
        : SqlStateOf(refusal) is { } code ? $"{refusal.GetType().Name}, SQLSTATE {code}"
        : refusal.GetType().Name;

    private void SetAside(FoundState state, string reason, Exception? refusal)
    {
        if (!aside.AddProven(state, reason))
            return;
        if (aside.Proven <= AsideStates.NamedMax)
            LogAside(logger, refusal, name, state.Change!.Id, reason);
        if (refusal is not (null or StateRefusedException) && _unexplained++ == 0)
            _failingSince = time.GetTimestamp();
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Feed '{Feed}' has dead-lettered the {State}, and retries it: {Reason}")]
    private static partial void LogAside(ILogger logger, Exception? exception, string feed, GrainStateId state, string reason);
}
