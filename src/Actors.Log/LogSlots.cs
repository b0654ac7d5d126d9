using System.Buffers;
using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;

namespace Actors.Log;

/// <summary>The slots of a log, as registers.</summary>
/// <param name="registers">The registers.</param>
/// <param name="log">The name of the log.</param>
/// <param name="generation">For a log that may be purged: names the life that all reads and trims must be of.</param>
/// <exception cref="ArgumentException">The registers cannot hold logs: see <see cref="ILogRegisters"/>.</exception>
internal sealed class LogSlots(IRegisters registers, string log, LifeGeneration? generation = null, ILogger? logger = null)
{
    private readonly ILogRegisters _registers =
        registers as ILogRegisters
        ?? throw new ArgumentException(
            $"{registers.GetType().Name} holds no logs. Implement {nameof(ILogRegisters)} in it.",
            nameof(registers)
        );

    /// <inheritdoc cref="ILogRegisters.Peers"/>
    public ILogPeers? Peers => _registers.Peers;

    /// <summary>Those of the process that has these registers.</summary>
    public FailedAppends Failed => FailedAppends.Of(_registers);

    /// <inheritdoc cref="ILogRegisters.Gate"/>
    public AdmissionGate? Gate => _registers.Gate;

    /// <inheritdoc cref="ILogRegisters.Machines"/>
    public RunningMachines? Machines => _registers.Machines;

    /// <inheritdoc cref="ILogRegisters.Logger"/>
    public ILogger Logger => logger ?? _registers.Logger;

    /// <inheritdoc cref="ILogRegisters.Ended"/>
    public CancellationToken Ended => _registers.Ended;

    /// <inheritdoc cref="ILogRegisters.ReadsLast"/>
    public bool ReadsLast => _registers.ReadsLast;

    /// <summary>How many slots to read at a time.</summary>
    public const int BlockMax = 256;

    public string Name { get; } = new SlotKey(log, 0).Log;

    /// <inheritdoc cref="LifeGeneration.Value"/>
    public long? Generation => generation?.Value;

    public RegisterKey Key(long slot) => new SlotKey(Name, slot).Key;

    /// <summary>A slot, in the life that was read.</summary>
    public SlotKey SlotAt(long slot) => new(Name, slot) { Generation = Generation };

    /// <summary>The slots of a log in the same registers.</summary>
    public LogSlots Of(string name, LifeGeneration? itsGeneration = null) => new(registers, name, itsGeneration);

    /// <summary>Gets a slot decided.</summary>
    public Task<Outcome> ProposeAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken) =>
        _registers.ProposeSystemAsync(key, proposal, cancellationToken);

    /// <summary>The winner of a slot; <see cref="TrimmedSlot.Proposal"/> if it was trimmed, null if it was undecided.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<Proposal?> ReadAsync(long slot, CancellationToken cancellationToken) => ReadAsync(Key(slot), cancellationToken);

    /// <inheritdoc cref="ReadAsync(long, CancellationToken)"/>
    public Task<Proposal?[]> ReadAsync(IEnumerable<long> slots, CancellationToken cancellationToken) =>
        Task.WhenAll(slots.Select(slot => ReadAsync(slot, cancellationToken)));

    /// <inheritdoc cref="ILogRegisters.PeekAsync"/>
    public Task<Proposal[]?> PeekAsync(long[] slots) => _registers.PeekAsync(Array.ConvertAll(slots, Key));

    /// <summary>The mark with which an empty log begins; null if the cluster was never restored. See
    /// <see cref="RestoreMark.Key"/>.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<Proposal?> ReadRestoreMarkAsync(CancellationToken cancellationToken) => ReadAsync(RestoreMark.Key, cancellationToken);

    /// <summary>For a queue: the number of each restore, and the first slot that follows it. See <see cref="RestoreHistory"/>.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<(long Restore, long End)[]> ReadRestoresAsync(CancellationToken cancellationToken)
    {
        var restores = RestoreHistory.Decode(await ReadAsync(RestoreHistory.Key, cancellationToken).ConfigureAwait(false));
        var ends = await Task.WhenAll(restores.Select(restore => ReadAsync(RestoreHistory.EndKey(Name, restore), cancellationToken)))
            .ConfigureAwait(false);
        return [.. restores.Zip(ends.Select(end => RestoreHistory.Decode(end) is [var slot] ? slot : 0))];
    }

    /// <summary>Begins an empty log with that mark. Call it before anything is appended.</summary>
    /// <exception cref="RegisterException">It is unknown whether the log has the mark.</exception>
    public async Task MarkRestoreAsync(CancellationToken cancellationToken)
    {
        if (await ReadRestoreMarkAsync(cancellationToken).ConfigureAwait(false) is { } mark)
            await DecideAsync(0, new Proposal(ProposalId.New(), mark.Value), cancellationToken).ConfigureAwait(false);
    }

    /// <summary>The winner of a slot once there is one.</summary>
    public Task<Proposal> WaitAsync(long slot, CancellationToken cancellationToken) => _registers.WaitAsync(Key(slot), cancellationToken);

    /// <inheritdoc cref="ILogRegisters.IsRelayed"/>
    public bool IsRelayed(long slot) => _registers.IsRelayed(new SlotKey(Name, slot));

    /// <inheritdoc cref="ILogRegisters.HasArrived"/>
    public bool HasArrived(long slot) => _registers.HasArrived(new SlotKey(Name, slot));

    /// <inheritdoc cref="ILogRegisters.GatherAsync"/>
    public Task GatherAsync(CancellationToken cancellationToken) => _registers.GatherAsync(cancellationToken);

    /// <summary>The first undecided slot. All slots below <paramref name="known"/> are known to be decided. Linearizable.</summary>
    public async Task<long> FindEndAsync(long known, CancellationToken cancellationToken)
    {
        var search = new EndSearch(known, _registers.Random);
        while (search.Next is { Count: > 0 } slots)
            search.OnLooked([.. (await ReadAsync(slots, cancellationToken).ConfigureAwait(false)).Select(winner => winner is not null)]);
        return search.End;
    }

    /// <summary>Like <see cref="FindEndAsync"/>, for a log without gaps: mostly one round trip.</summary>
    public async Task<long> FindGaplessEndAsync(long known, CancellationToken cancellationToken) =>
        await ReadLastAsync(cancellationToken).ConfigureAwait(false) is { Kind: not OutcomeKind.Unknown } last
            ? last.Slot + 1
            : await FindEndAsync(known, cancellationToken).ConfigureAwait(false);

    /// <summary>The first slot that is not trimmed, approximately. The slots from there on suffice to recognise repeated entries that
    /// can still be read.</summary>
    public async Task<long> FindKeptAsync(long from, long end, CancellationToken cancellationToken)
    {
        while (from < end && await ReadAsync(from, cancellationToken).ConfigureAwait(false) == TrimmedSlot.Proposal)
            from = Math.Min(end, from + 64);
        return from;
    }

    /// <summary>The first undecided slot, and the winner of the slot before it; null if the log is empty, or if all slots that were not
    /// trimmed are lost. Linearizable. For logs without gaps that keep few slots. If the nodes' last slots do not prove the end, one round
    /// of reads finds it if they, <paramref name="known"/> or the node's own floor tell where to begin, and if the log is empty.</summary>
    /// <param name="known">A slot that was decided; 0 if none is known. A wrong one only costs time.</param>
    /// <param name="kept">How many slots such a log usually keeps.</param>
    /// <param name="cancellationToken">Ends the search.</param>
    public async Task<(long End, Proposal? Last)> FindLastAsync(long known, int kept, CancellationToken cancellationToken)
    {
        var shown = await ReadLastAsync(cancellationToken).ConfigureAwait(false);
        if (shown.Kind != OutcomeKind.Unknown)
            return (shown.Slot + 1, shown.Proposal);
        var guess = shown.Slot;
        var from = Math.Min(Math.Max(Math.Max(known, guess), _registers.FloorOf(new SlotKey(Name, 0))), SlotKey.SlotMax - kept);
        var first =
            from == guess ? 2
            : from == 0 ? 1
            : kept + 1;
        for (var count = first; ; count = kept + 1)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var winners = await ReadAsync(Enumerable.Range(0, count).Select(i => from + i), cancellationToken).ConfigureAwait(false);
            var decided = winners.TakeWhile(winner => winner is not null).Count();
            var last = decided > 0 ? winners[decided - 1] : null;
            // A trimmed slot means that there is a later one by now.
            if (last != TrimmedSlot.Proposal && decided < count && (decided > 0 || from == 0))
                return (from + decided, last);
            // A guess that is undecided is a write under way, or one that was given up.
            if (decided == 0)
                from = from == guess ? from - 1 : 0;
            else if (last == TrimmedSlot.Proposal || decided > kept)
            {
                var end = await FindEndAsync(from + decided, cancellationToken).ConfigureAwait(false);
                // No slot is trimmed before a later one is decided, so the later ones were lost with a majority of the nodes.
                if (last == TrimmedSlot.Proposal && end == from + decided)
                    return (end, null);
                from = end - 1;
            }
        }
    }

    /// <summary>The bytes of some chunks, each in a slot of its own; null if one of them is no chunk, or if there are too many
    /// bytes.</summary>
    /// <param name="chunks">The slots, in order.</param>
    /// <param name="bytesMax">The most bytes of all together.</param>
    /// <param name="bytesOf">The bytes of a chunk; null if the value is none.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<ReadOnlySequence<byte>?> ReadChunksAsync(
        long[] chunks,
        long bytesMax,
        Func<Proposal, ReadOnlyMemory<byte>?> bytesOf,
        CancellationToken cancellationToken
    )
    {
        var blocks = Blocks.New();
        foreach (var some in chunks.Chunk(LogReplica.Reach * 4))
        foreach (var winner in await ReadAsync(some, cancellationToken).ConfigureAwait(false))
        {
            if (winner is null || bytesOf(winner) is not { } bytes || (bytesMax -= bytes.Length) < 0)
                return null;
            await blocks.Writer.WriteAsync(bytes, cancellationToken).ConfigureAwait(false);
        }
        return await blocks.CompleteAsync().ConfigureAwait(false);
    }

    /// <summary>Gets a slot decided, and returns the winner.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public Task<Proposal> DecideAsync(long slot, Proposal proposal, CancellationToken cancellationToken) =>
        DecideAsync(new SystemKey(SlotAt(slot)), proposal, cancellationToken);

    /// <inheritdoc cref="DecideAsync(long, Proposal, CancellationToken)"/>
    public async Task<Proposal> DecideAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken) =>
        (await ProposeAsync(key, proposal, cancellationToken).ConfigureAwait(false)).Winner(key.Key)!;

    /// <summary>Makes all nodes forget the slots below one at some time.</summary>
    public void TrimSoon(long below) => _registers.TrimSoon(SlotAt(below));

    /// <inheritdoc cref="ILogRegisters.TrimRecent"/>
    public void TrimRecent(long below, int slots) => _registers.TrimRecent(SlotAt(below), slots);

    /// <summary>Makes all nodes that answer forget the slots below one.</summary>
    /// <returns>How many have; 0 if there is no such slot.</returns>
    public Task<int> TrimAsync(long below, CancellationToken cancellationToken) =>
        below <= 0 ? Task.FromResult(0) : _registers.TrimAsync(SlotAt(below), cancellationToken);

    private async Task<Outcome> ReadLastAsync(CancellationToken cancellationToken) =>
        InLife(await _registers.ReadLastAsync(new SlotKey(Name, 0), cancellationToken).ConfigureAwait(false));

    private async Task<Proposal?> ReadAsync(RegisterKey key, CancellationToken cancellationToken) =>
        InLife(await _registers.ReadAsync(key, cancellationToken).ConfigureAwait(false)).Winner(key);

    private Outcome InLife(Outcome read)
    {
        generation?.OnRead(read);
        return read;
    }
}
