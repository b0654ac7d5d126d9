using System.Collections.Concurrent;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Runtime.Tests;

/// <summary>Acceptors on a disk whose reads last until the test ends them.</summary>
public sealed class ColdReadTests : IDisposable
{
    private static readonly SlotKey Slot = new("grains/a", 3);

    private readonly ColdStore _store = new();
    private readonly AcceptorLoop _loop;

    public ColdReadTests() =>
        _loop = new AcceptorLoop(new AcceptorEngine(_store, new StoreMark(1, 0)), _ => { }, _ => { }, _ => { }, null, null, "n1");

    public void Dispose()
    {
        _store.Disk.Set();
        _loop.Dispose();
    }

    public static MatrixTheoryData<string, bool> Kinds => new(["read", "last", "accept", "learn", "trim"], [false, true]);

    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Kinds))]
    public async Task A_vote_does_not_wait_for_the_read_of_another_key(string kind, bool isFloorCold)
    {
        AcceptorMessage message = kind switch
        {
            "read" => new Read(),
            "last" => new ReadLast(WithValue: true),
            "accept" => Vote(),
            "learn" => new Learn(Vote().Proposal),
            _ => new Trim(),
        };
        _store.Evict(isFloorCold ? [Slot.FloorKey, Slot.Key] : [Slot.Key]);
        var cold = SendAsync(message, Slot.Key);
        await _store.Reading.WaitAsync();

        Assert.Equal([Accepted.Fast], await SendAsync(Vote(), TestNodes.Key()));
        Assert.False(cold.IsCompleted);
        _store.Disk.Set();
        Assert.Single(await cold);
        Assert.All(_store.Threads, thread => Assert.Equal("reader n1", thread));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Reads_run_in_parallel_and_replies_show_the_votes_that_came_meanwhile()
    {
        RegisterKey[] keys = [.. Enumerable.Range(0, 100).Select(TestNodes.Key)];
        _store.Evict(keys[1..]);
        var reads = SendAsync(new Read(), keys);
        for (var i = 0; i < StoreReaders.ThreadsMax; i++)
            await _store.Reading.WaitAsync();
        var vote = Vote();
        await SendAsync(vote, keys[0]);
        _store.Disk.Set();
        Assert.Equal(new Report(Ballot.Fast, new(Ballot.Fast, vote.Proposal)), (await reads)[0]);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_request_that_waits_for_the_disk_while_the_node_moves_is_refused()
    {
        _store.Evict(Slot.Key);
        var vote = SendAsync(Vote(), Slot.Key);
        await _loop.DoAsync(acceptors => acceptors.Move("n1", new ClusterLayout(["n1", "n2", "n3"], 3, epoch: 1)));
        _store.Disk.Set();
        await Assert.ThrowsAsync<OtherConfigurationException>(() => vote);
        Assert.Same(AcceptorState.Initial, _store.Read(Slot.Key));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_requests_that_wait_for_reads_are_bounded()
    {
        var large = Vote(RegisterValue.MaxBytes);
        for (var turn = 0; turn < 2; turn++)
        {
            RegisterKey[] keys =
            [
                .. Enumerable.Range(1000 * turn, AcceptorLoop.ColdBytesMax / RegisterValue.MaxBytes).Select(TestNodes.Key),
            ];
            _store.Disk.Reset();
            _store.Evict([.. keys, Slot.Key]);
            var waiting = SendAsync(large, keys);
            await Assert.ThrowsAsync<NotVotingException>(() => SendAsync(large, Slot.Key));
            Assert.Equal([Accepted.Fast], await SendAsync(large, TestNodes.Key(9999)));
            _store.Disk.Set();
            await waiting;
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_failed_read_fails_its_request()
    {
        _store.Evict(Slot.Key);
        var read = SendAsync(new Read(), Slot.Key);
        await _store.Reading.WaitAsync();
        _store.Rows.Close();
        _store.Disk.Set();
        await Assert.ThrowsAsync<StoreException>(() => read);
        Assert.IsType<Report>(Assert.Single(await SendAsync(new Read(), Slot.Key)));
    }

    private static Accept Vote(int bytes = 1) => new(Ballot.Fast, new(ProposalId.New(), new RegisterValue(new byte[bytes], "")));

    private async Task<AcceptorReply[]> SendAsync(AcceptorMessage message, params RegisterKey[] keys) =>
        [.. (await _loop.ProcessAsync(new("n2", default, [.. keys.Select(key => new RegisterMessage(key, message))]))).Replies];

    private sealed class ColdStore : IRegisterStore
    {
        private readonly ConcurrentDictionary<RegisterKey, bool> _cold = new();

        public ConcurrentStore Rows { get; } = new();
        public ManualResetEventSlim Disk { get; } = new();
        public SemaphoreSlim Reading { get; } = new(0);
        public ConcurrentQueue<string?> Threads { get; } = new();
        public Guid StoreId => Rows.StoreId;
        public long Sequence => Rows.Sequence;
        bool IRegisterStore.ReadsSlowly => true;

        public void Evict(params RegisterKey[] keys) => Array.ForEach(keys, key => _cold[key] = true);

        public AcceptorState Read(RegisterKey key)
        {
            if (_cold.ContainsKey(key))
            {
                Threads.Enqueue(Thread.CurrentThread.Name);
                Reading.Release();
                Disk.Wait();
                _cold.TryRemove(key, out _);
            }
            return Rows.Read(key);
        }

        AcceptorState? IRegisterStore.ReadCached(RegisterKey key) => _cold.ContainsKey(key) ? null : Rows.Read(key);

        bool IRegisterStore.HasCachedLastSlot(SlotKey floor) => !_cold.ContainsKey(Slot.Key);

        LastSlot? IRegisterStore.FindLastSlot(SlotKey floor) => new(Slot.Slot, Read(Slot.Key));

        public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable) => Rows.Write(batch, durable);

        public void Note(RegisterKey key, AcceptorState state) => Rows.Note(key, state);

        public void Trim(SlotKey below) => Rows.Trim(below);

        public void Reopen() => Rows.Reopen();

        public long RaiseIncarnation() => Rows.RaiseIncarnation();

        public void Dispose() { }
    }
}
