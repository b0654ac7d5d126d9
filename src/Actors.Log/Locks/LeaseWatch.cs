namespace Actors.Log.Locks;

/// <summary>
/// When one node first saw each grant, by its own monotonic clock. For this node, a grant is over once it has seen that very grant,
/// unrenewed, for the lease plus the drift. The node counts from when it learned of the grant. The holder counts from before it asked, and
/// without the drift, so it always stops first.
/// </summary>
/// <remarks>Not part of the machine's state, because every node sees other times. A node that starts counts anew. The renewal of a group
/// is noted once for all its grants.</remarks>
/// <param name="time">Only its timestamps are used, not its time of day.</param>
/// <param name="drift">See <see cref="LockOptions.Drift"/>.</param>
internal sealed class LeaseWatch(TimeProvider time, double drift)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, SeenGrant> _seen = [];
    private readonly SortedSet<SeenGrant> _alone = [];
    private readonly Dictionary<long, SeenGroup> _groups = [];
    private LockState _last = LockState.Empty;
    private TaskCompletionSource? _applied;

    /// <summary>How long a grant must have been seen before another owner can take the lock.</summary>
    public TimeSpan TakeoverAfter(TimeSpan lease) =>
        // Only a foreign writer or the earliest version writes other leases.
        (lease >= LockOptions.LeaseMin && lease <= LockOptions.LeaseMax ? lease : LockOptions.LeaseMax) * (1 + drift);

    /// <summary>A command was applied on this node.</summary>
    public void OnApplied(LockState before, LockCommand command, LockState after)
    {
        lock (_lock)
        {
            // The state is not the one after the last command: it comes from a snapshot. A grant known from before is the
            // same grant, unrenewed.
            if (!ReferenceEquals(before, _last))
                NoteAll(before);
            foreach (var name in command.Over?.Keys ?? [])
                Note(name, after);
            Note(command.Name, after);
            if (command.Action == LockAction.RenewGroup && before.Groups != after.Groups)
                NoteRenewal(command, after);
            _last = after;
            _applied?.TrySetResult();
            _applied = null;
        }
    }

    /// <summary>A query has returned this state. For a watch that follows no commands.</summary>
    public void OnQueried(LockState state)
    {
        lock (_lock)
        {
            if (!ReferenceEquals(state, _last))
                NoteAll(state);
            _last = state;
        }
    }

    /// <summary>Completes when the next command is applied.</summary>
    public Task AppliedAsync()
    {
        lock (_lock)
            return (_applied ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    /// <summary>The time until a grant is over for this node; zero or less if it is over.</summary>
    /// <param name="name">The lock.</param>
    /// <param name="grant">See <see cref="LockState.GrantOf"/>.</param>
    public TimeSpan LeftOf(string name, LockHold grant)
    {
        lock (_lock)
            return _seen.TryGetValue(name, out var seen) && _last.GrantOf(name) == grant ? LeftOf(seen) : TakeoverAfter(grant.Lease);
    }

    /// <summary>The grants that are over for this node: that of the lock, and some of other locks, so that abandoned grants do not
    /// accumulate. Null if there are none.</summary>
    public IReadOnlyDictionary<string, LockHold>? Over(string name, int othersMax)
    {
        lock (_lock)
        {
            var now = time.GetTimestamp();
            var over = _groups
                .Values.Where(group => group.End <= now)
                .SelectMany(group => group.Grants)
                .Concat(_alone)
                .Take(othersMax)
                .ToList();
            if (_seen.TryGetValue(name, out var own) && !over.Contains(own))
                over.Add(own);
            over.RemoveAll(seen => LeftOf(seen) > TimeSpan.Zero);
            return over.Count == 0 ? null : over.ToDictionary(seen => seen.Name, seen => _last.GrantOf(seen.Name)!);
        }
    }

    /// <summary>Completes when an owner could get a lock, as far as this node knows: the lock is free, its grant is over, or the owner
    /// holds it. Completes at the latest after <paramref name="max"/>.</summary>
    public async Task WaitAsync(string name, string owner, TimeSpan max, CancellationToken cancellationToken)
    {
        for (var started = time.GetTimestamp(); TakenBy(name) is { } seen && seen.Grant.Owner != owner; )
        {
            var (left, waitLeft) = (LeftOf(seen), max - time.GetElapsedTime(started));
            if (waitLeft < left)
                left = waitLeft;
            if (left <= TimeSpan.Zero)
                return;
            await seen.Changed.Task.WaitAsync(left, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private SeenGrant? TakenBy(string name)
    {
        lock (_lock)
            return _seen.GetValueOrDefault(name);
    }

    private TimeSpan LeftOf(SeenGrant seen) => time.GetElapsedTime(time.GetTimestamp(), EndOf(seen));

    private long EndOf(SeenGrant seen)
    {
        lock (_lock)
            return _groups.TryGetValue(seen.Grant.Group, out var group) ? Math.Max(seen.End, group.End) : seen.End;
    }

    private long EndAfter(TimeSpan lease) =>
        time.GetTimestamp() + (long)Math.Ceiling(TakeoverAfter(lease).TotalSeconds * time.TimestampFrequency);

    private void NoteAll(LockState state)
    {
        foreach (var name in _seen.Keys.Union(state.Held.Keys).ToList())
            Note(name, state);
        foreach (var id in _groups.Keys)
            NoteGroup(id, state);
    }

    private void NoteRenewal(LockCommand command, LockState state)
    {
        // A grant that leaves is not renewed: it ends when it would have ended.
        foreach (var (name, _) in command.Leave ?? [])
            if (_seen.TryGetValue(name, out var seen) && state.Held.GetValueOrDefault(name)?.Group == 0)
                Note(name, state, EndOf(seen));
        foreach (var (name, _) in command.Join ?? [])
            Note(name, state);
        NoteGroup(command.Token, state);
    }

    private void NoteGroup(long id, LockState state)
    {
        if (_groups.TryGetValue(id, out var seen) && state.Groups?.GetValueOrDefault(id) is { } group && group.Renewal != seen.Renewal)
            (seen.Renewal, seen.End) = (group.Renewal, EndAfter(group.Lease));
    }

    private void Note(string name, LockState state, long? end = null)
    {
        var grant = state.Held.GetValueOrDefault(name);
        if (_seen.TryGetValue(name, out var seen))
        {
            if (seen.Grant == grant)
                return;
            Forget(seen);
        }
        if (grant is null)
            return;
        _seen[name] = seen = new SeenGrant(name, grant, end ?? EndAfter(grant.Lease));
        if (grant.Group != 0)
            _groups.TryAdd(grant.Group, new SeenGroup());
        GrantsOf(grant.Group).Add(seen);
    }

    private void Forget(SeenGrant seen)
    {
        var grants = GrantsOf(seen.Grant.Group);
        _seen.Remove(seen.Name);
        grants.Remove(seen);
        if (grants.Count == 0)
            _groups.Remove(seen.Grant.Group);
        seen.Changed.TrySetResult();
    }

    private SortedSet<SeenGrant> GrantsOf(long group) => group == 0 ? _alone : _groups[group].Grants;

    /// <summary>The last renewal of a group that this node has seen, and the timestamp at which it is over.</summary>
    private sealed class SeenGroup
    {
        public SortedSet<SeenGrant> Grants { get; } = [];

        public long Renewal { get; set; }

        public long End { get; set; } = long.MinValue;
    }
}

/// <summary>A grant that a node has seen. Ordered by end.</summary>
/// <param name="name">The lock.</param>
/// <param name="grant">The grant, without the renewals of its group.</param>
/// <param name="end">The timestamp at which it is over for this node, unless its group is renewed.</param>
internal sealed class SeenGrant(string name, LockHold grant, long end) : IComparable<SeenGrant>
{
    public string Name => name;

    public LockHold Grant => grant;

    public long End => end;

    /// <summary>Completes when the lock gets another grant or becomes free.</summary>
    public TaskCompletionSource Changed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public int CompareTo(SeenGrant? other) =>
        other is null ? 1 : (end.CompareTo(other.End), string.CompareOrdinal(name, other.Name)).CompareTo((0, 0));
}
