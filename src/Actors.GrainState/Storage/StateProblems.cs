using System.Collections.Concurrent;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Runtime;

namespace Actors.GrainState.Storage;

/// <summary>What can be wrong with a state. The numbers are ids of events in the log.</summary>
internal enum StateProblem
{
    NearlyTooLarge = 1,
    TooLarge,
    Refused,
    Unreadable,
    Damaged,
    Large,
}

/// <summary>The states that a silo has lately refused, found large or could not read. It keeps no exception messages, which may
/// contain data of a state.</summary>
internal sealed class StateProblems([OwnClock] TimeProvider time) : IProblemSource
{
    /// <summary>The grain may never be called again.</summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromHours(1);

    public const int KeptMax = 10_000;

    /// <summary>How many states are looked up each time that the list is shown.</summary>
    private const int LooksMax = 100;

    private readonly ConcurrentDictionary<GrainStateId, Entry> _entries = new();
    private int _looking;

    /// <param name="state">Which one.</param>
    /// <param name="problem">Takes the place of its earlier one.</param>
    /// <param name="fact">Its class, or its size and the limit.</param>
    /// <param name="sizeRemedy">What to do about its size.</param>
    public void Note(GrainStateId state, StateProblem problem, string fact = "", string sizeRemedy = "")
    {
        var now = time.GetTimestamp();
        var isKnown = _entries.TryGetValue(state, out var known);
        if (!isKnown && _entries.Count >= KeptMax)
            foreach (var oldest in _entries.ToArray().OrderBy(entry => (!entry.Value.IsNotice, entry.Value.SeenAt)).Take(KeptMax / 10))
                _entries.TryRemove(oldest);
        var since = known?.Problem == problem && !IsOver(known) ? known.Since : time.GetUtcNow();
        _entries[state] = new(problem, fact, sizeRemedy, since, now);
    }

    /// <summary>Tells of which version the problem of a state is, if one was just noted. Its grain may move, and a later version that
    /// another silo writes ends the problem too. After a purge, that has a lower slot.</summary>
    public void OnVersion(GrainStateId state, StateLog log, long version)
    {
        if (_entries.TryGetValue(state, out var known) && known.Of is null)
            _entries.TryUpdate(state, known with { Of = (log, version) }, known);
    }

    /// <summary>The state is fit to be written, or is cleared.</summary>
    public void OnWritten(GrainStateId state)
    {
        if (_entries.ContainsKey(state))
            _entries.TryRemove(state, out _);
    }

    /// <summary>A write that was refused would be refused again.</summary>
    public void OnRead(GrainStateId state)
    {
        if (_entries.TryGetValue(state, out var known) && known.Problem is StateProblem.Unreadable or StateProblem.Damaged)
            _entries.TryRemove(state, out _);
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        foreach (var over in _entries.Where(entry => IsOver(entry.Value)))
            _entries.TryRemove(over);
        // The list must answer without a quorum, so the next one has the result.
        if (Interlocked.Exchange(ref _looking, 1) == 0)
            _ = DropOverwrittenAsync();
        return Task.FromResult<IReadOnlyList<Finding>>([.. _entries.Select(entry => entry.Value.ToFinding(entry.Key.ToString()))]);
    }

    private async Task DropOverwrittenAsync()
    {
        await Detached.FromCaller();
        var entries = _entries.ToArray();
        Random.Shared.Shuffle(entries);
        var looks = entries.OrderBy(entry => entry.Value.IsNotice).Take(LooksMax).Select(DropAsync);
        await Task.WhenAll(looks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Volatile.Write(ref _looking, 0);

        async Task DropAsync(KeyValuePair<GrainStateId, Entry> entry)
        {
            if (entry.Value.Of is var (log, version) && (await log.FindAsync(Math.Max(0, version)).ConfigureAwait(false)).Slot != version)
                _entries.TryRemove(entry);
        }
    }

    private bool IsOver(Entry entry) => time.GetElapsedTime(entry.SeenAt) >= KeptFor;

    private sealed record Entry(StateProblem Problem, string Fact, string SizeRemedy, DateTimeOffset Since, long SeenAt)
    {
        public (StateLog Log, long Version)? Of { get; init; }

        /// <summary>Notices may be many, and must not crowd out the problems.</summary>
        public bool IsNotice => Problem is StateProblem.Large;

        public Finding ToFinding(string subject)
        {
            var (kind, detail, remedy) = Problem switch
            {
                StateProblem.Large => (ProblemNames.StateLarge, $"The state has {Fact}.", SizeRemedy),
                StateProblem.NearlyTooLarge => (ProblemNames.QuotaNearlyFull, $"The state has {Fact}.", SizeRemedy),
                StateProblem.TooLarge => (ProblemNames.StateRefused, $"A write was refused: the state has {Fact}.", SizeRemedy),
                StateProblem.Refused => (
                    ProblemNames.StateRefused,
                    $"A write was refused, because this {Fact} would not read back.",
                    "Correct the class. The log of the silo names the member and the cause."
                ),
                StateProblem.Damaged => (
                    ProblemNames.StateUnreadable,
                    "Some of the state's parts are lost or were changed.",
                    "Restore the state from a backup."
                ),
                _ => (
                    ProblemNames.StateUnreadable,
                    $"The state cannot be read as {Fact}. What is stored is unchanged.",
                    "Deploy a class and a serializer that read it. The log of the silo names the member and the cause."
                ),
            };
            return new(kind, subject, detail, remedy, Since);
        }
    }
}
