using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;
using Actors.Runtime.Tracing;

namespace Actors.Runtime;

// What it does with its own store, besides votes.
internal sealed partial class PaxosNode
{
    /// <summary>The most rows that the acceptors inherit between two answers: that takes about a millisecond.</summary>
    private const int InheritedAtOnceMax = 128;

    /// <summary>How much of the store one step of a cleanup covers. Its deletions hold the acceptors for about a millisecond.</summary>
    private const int CleanedBytesMax = 64 * 1024;

    /// <summary>Stores a decision that this node was told of. Not a vote.</summary>
    /// <exception cref="StoreException">It may be stored or not.</exception>
    public Task LearnAsync(RegisterKey key, Proposal proposal) => ProcessOwnAsync(null, new RegisterMessage(key, new Learn(proposal)));

    /// <summary>Has this node's store note something for the node itself, durably. Not a vote.</summary>
    /// <exception cref="StoreException">It may have noted it or not.</exception>
    public Task NoteAsync(RegisterKey key, Proposal value) => DoAsync(acceptors => acceptors.Note(key, value));

    /// <inheritdoc cref="AcceptorEngine.Sync"/>
    public Task SyncAsync() => DoAsync(static acceptors => acceptors.Sync());

    /// <summary>Has this node's acceptor alone forget the slots of a log below one, all of which must be decided: see <see cref="Trim"/>.
    /// Not a vote.</summary>
    /// <exception cref="StoreException">It may have forgotten them or not.</exception>
    public Task ForgetAsync(SlotKey below) => ProcessOwnAsync(null, RegisterMessage.Trim(below));

    /// <summary>See <see cref="StoreInheritance.Take"/>. The acceptors of a store in use answer others in between.</summary>
    /// <exception cref="StoreException">It is unknown what was written.</exception>
    public async Task InheritAsync(InheritanceStep step)
    {
        if (step.IsForNewStore)
        {
            await DoAsync(acceptors => acceptors.Inheritance.Take(step)).ConfigureAwait(false);
            return;
        }
        foreach (var part in step.InParts(InheritedAtOnceMax))
        {
            await _acceptors.LoadAsync(part).ConfigureAwait(false);
            await DoAsync(acceptors => acceptors.Inheritance.Take(part)).ConfigureAwait(false);
        }
    }

    /// <summary>Takes the next step of a cleanup. The caller's thread reads the store, so the acceptors only delete.</summary>
    /// <returns>How far the store has come.</returns>
    /// <inheritdoc cref="StoreCleanup.Take" path="/exception"/>
    public async Task<CleanupRecord> CleanAsync(CleanupPass pass)
    {
        if (pass.Next(_store, CleanedBytesMax) is { } step)
            await DoAsync(acceptors => acceptors.Cleanup.Take(step)).ConfigureAwait(false);
        return pass.ProgressOf(CleanupRecord.Of(_store.Read));
    }

    /// <summary>Answers a request of a <see cref="RepairRound"/>. The caller's thread reads the store.</summary>
    /// <inheritdoc cref="StoreRepairs.Require" path="/exception"/>
    public async Task<byte[]> RepairAsync(RepairRequest request)
    {
        if (NotVotingReason is { } reason)
            throw new NotVotingException(Name, reason);
        var began = _settings.Time.GetTimestamp();
        var answer = await AskAcceptorsAsync(request.Prepare(_store)).ConfigureAwait(false);
        Interlocked.Add(ref _repairTicks, _settings.Time.GetElapsedTime(began).Ticks);
        return answer;
    }

    /// <summary>Keeps the acceptors from answering until the result is released, and no longer than a while.</summary>
    /// <exception cref="StoreException">The store cannot be read, or is behind.</exception>
    /// <exception cref="NotSupportedException">The store cannot be backed up.</exception>
    public async Task<StoreHold> HoldAsync(TimeSpan max, string? reader = null)
    {
        var hold = new StoreHold(max, reader);
        await (await Task.WhenAny(hold.Begun, DoAsync(hold.Run)).ConfigureAwait(false)).ConfigureAwait(false);
        return hold;
    }

    /// <summary>Has the acceptors do something for the node itself, in whatever epoch they are. Completes when it is done, and fails as it
    /// does.</summary>
    public Task DoAsync(Action<AcceptorEngine> does) => _acceptors.DoAsync(does);

    /// <summary>The same for something with a result.</summary>
    public async Task<T> AskAcceptorsAsync<T>(Func<AcceptorEngine, T> asks)
    {
        T result = default!;
        await DoAsync(acceptors => result = asks(acceptors)).ConfigureAwait(false);
        return result;
    }

    /// <inheritdoc cref="AcceptorLoop.NextWrite"/>
    public Task NextWrite() => _acceptors.NextWrite();

    /// <inheritdoc cref="StoreGeneration.ReadPage"/>
    public StorePage ReadPage(RegisterKey? after, int bytesMax) => StoreGeneration.ReadPage(_store, after, bytesMax);

    /// <summary>A part of its store, for a list.</summary>
    public StoreRange Range(RangeRequest request) => new(_store, request);

    /// <summary>What this node's acceptor of a register has stored. Changes nothing.</summary>
    /// <exception cref="StoreException">It cannot be read.</exception>
    public AcceptorState Inspect(RegisterKey key) => _store.Read(key);

    /// <summary>What this node's acceptor of a register holds, and whether it knows that it is chosen. Changes nothing, and leaves no
    /// trace.</summary>
    /// <exception cref="StoreException">It cannot be read.</exception>
    public async Task<AcceptorState> HoldsAsync(RegisterKey key) =>
        Inquiries.StateOf(
            (
                await _acceptors
                    .ProcessAsync(_rules.Request(null, RegisterMessage.Inspect(key)) with { From = INodeObserver.Onlooker })
                    .ConfigureAwait(false)
            ).Replies[0]
        )!;

    /// <summary>The accepted or chosen values of some registers; null if the store lacks one, or cannot be read at present.</summary>
    public Proposal[]? Peek(RegisterKey[] keys)
    {
        try
        {
            Proposal[] held = [.. keys.Select(key => _store.Read(key).Held).TakeWhile(value => value is not null).OfType<Proposal>()];
            return held.Length == keys.Length ? held : null;
        }
        catch (Exception exception) when (exception is StoreException or ObjectDisposedException)
        {
            return null;
        }
    }

    /// <summary>The slot below which this node has forgotten a log; 0 if its store cannot be read at present.</summary>
    public long FloorOf(SlotKey log)
    {
        try
        {
            return TrimmedSlot.FloorOf(_store.Read(log.FloorKey));
        }
        catch (StoreException)
        {
            return 0;
        }
    }

    /// <summary>Asks this node's own acceptors, in whatever epoch they are.</summary>
    private async Task<AcceptorResult> ProcessOwnAsync(string? seen, params RegisterMessage[] messages)
    {
        while (true)
        {
            try
            {
                return await _acceptors.ProcessAsync(_rules.Request(seen, messages)).ConfigureAwait(false);
            }
            catch (OtherConfigurationException)
            {
                // They have just moved, and the rest of the node is about to.
                await Task.Yield();
            }
        }
    }
}
