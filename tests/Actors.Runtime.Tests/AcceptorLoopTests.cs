using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Runtime.Tests;

/// <summary>How much is written at once: what waits for a slow disk must not become one write that takes longer than a message
/// may.</summary>
public sealed class AcceptorLoopTests : IDisposable
{
    private const int MiB = 1024 * 1024;

    private readonly SlowStore _store = new();
    private readonly AcceptorLoop _loop;
    private int _keys;

    public AcceptorLoopTests() =>
        _loop = new AcceptorLoop(new AcceptorEngine(_store, new StoreMark(1, 0)), _ => { }, _ => { }, _ => { }, null, null, "n1");

    public void Dispose()
    {
        _store.GoOn();
        _loop.Dispose();
    }

    [Fact]
    public async Task What_waits_is_written_in_pieces_of_at_most_4_MiB()
    {
        var writes = await WritesOfAsync([.. Enumerable.Repeat(MiB, 12)]);
        Assert.All(writes, bytes => Assert.InRange(bytes, 1, 4 * MiB));
        Assert.Equal(12 * MiB, writes.Sum());
    }

    [Fact]
    public async Task A_batch_that_is_larger_is_written_all_the_same_and_nothing_with_it() =>
        Assert.Equal([6 * MiB, 10_000], await WritesOfAsync([6 * MiB, 10_000]));

    /// <summary>A request is decoded before it waits for the acceptors, and the node may move meanwhile: it would vote in an epoch that it
    /// has left.</summary>
    [Fact]
    public async Task What_waits_while_the_node_moves_is_refused_and_what_came_before_is_stored_before()
    {
        var first = SendAsync(1);
        await _store.Busy.WaitAsync(TimeSpan.FromMinutes(5));
        var before = SendAsync(2);
        var move = _loop.DoAsync(acceptors => acceptors.Move("n1", new ClusterLayout(["n1", "n2", "n3"], 3, epoch: 1)));
        var after = SendAsync(3);
        _store.GoOn();
        await Task.WhenAll(first, before, move).WaitAsync(TimeSpan.FromMinutes(5));
        await Assert.ThrowsAsync<OtherConfigurationException>(() => after.WaitAsync(TimeSpan.FromMinutes(5)));
        Assert.Equal([1, 2], _store.Writes);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Only_a_brief_caller_that_finds_the_thread_idle_goes_on_in_it()
    {
        var first = SendAsync(1);
        await _store.Busy.WaitAsync(TimeSpan.FromMinutes(5));
        var behind = GoesOnInThreadAsync(messages: 1, isBrief: true);
        _store.GoOn();
        await first;
        Assert.False(await behind);

        // The thread is idle a moment after its last answer, and may have answered before the caller waits.
        for (var hasGoneOn = 0; hasGoneOn < 20; hasGoneOn += await GoesOnInThreadAsync(messages: 16, isBrief: true) ? 1 : 0)
        {
            Assert.False(await GoesOnInThreadAsync(messages: 1, isBrief: false));
            Assert.False(await GoesOnInThreadAsync(messages: 17, isBrief: true));
        }
    }

    private async Task<bool> GoesOnInThreadAsync(int messages, bool isBrief)
    {
        var reads = Enumerable.Repeat(new RegisterMessage(TestNodes.Key(), new Read()), messages).ToList();
        await _loop.ProcessAsync(new AcceptorRequest("n2", default, reads), isBrief).ConfigureAwait(false);
        var thread = Thread.CurrentThread.Name;
        await Task.Yield();
        return thread == "acceptor n1";
    }

    /// <summary>The bytes of the values in each write after the first, during which batches of so many bytes arrive.</summary>
    private async Task<IReadOnlyList<int>> WritesOfAsync(int[] batches)
    {
        var first = SendAsync(1);
        await _store.Busy.WaitAsync(TimeSpan.FromMinutes(5));
        Task[] rest = [.. batches.Select(SendAsync)];
        _store.GoOn();
        await Task.WhenAll([first, .. rest]).WaitAsync(TimeSpan.FromMinutes(5));
        return [.. _store.Writes.Skip(1)];
    }

    [Fact]
    public async Task A_lack_of_memory_ends_the_request_and_not_the_thread()
    {
        await Assert.ThrowsAsync<InsufficientMemoryException>(() => _loop.DoAsync(_ => throw new InsufficientMemoryException()));
        var read = new AcceptorRequest("n2", default, [new RegisterMessage(TestNodes.Key(), new Read())]);
        Assert.IsType<Report>(Assert.Single((await _loop.ProcessAsync(read)).Replies));
    }

    private Task SendAsync(int bytes)
    {
        var messages = new List<RegisterMessage>();
        for (; bytes > 0; bytes -= RegisterValue.MaxBytes)
        {
            var value = new RegisterValue(new byte[Math.Min(bytes, RegisterValue.MaxBytes)], "");
            messages.Add(new RegisterMessage(TestNodes.Key(++_keys), new Accept(Ballot.Fast, new Proposal(ProposalId.New(), value))));
        }
        return _loop.ProcessAsync(new AcceptorRequest("n2", default, messages));
    }

    /// <summary>Its first write lasts until it may go on.</summary>
    private sealed class SlowStore : IRegisterStore
    {
        private readonly ConcurrentStore _store = new();
        private readonly TaskCompletionSource _busy = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly ManualResetEventSlim _goesOn = new();

        public Task Busy => _busy.Task;
        public List<int> Writes { get; } = [];
        public Guid StoreId => _store.StoreId;
        public long Sequence => _store.Sequence;

        public void GoOn() => _goesOn.Set();

        public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
        {
            _busy.TrySetResult();
            _goesOn.Wait();
            Writes.Add(batch.Sum(write => write.Value.Accepted!.Proposal.Value.Bytes.Length));
            _store.Write(batch, durable);
        }

        public AcceptorState Read(RegisterKey key) => _store.Read(key);

        public void Note(RegisterKey key, AcceptorState state) => _store.Note(key, state);

        public void Trim(SlotKey below) => _store.Trim(below);

        public void Reopen() => _store.Reopen();

        public long RaiseIncarnation() => _store.RaiseIncarnation();

        public void Dispose() => _goesOn.Dispose();
    }
}
