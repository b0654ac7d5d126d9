using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors.GrainState.Tests;

/// <summary>A node takes the parts of a state from its own store, which may lack one, or hold a vote that has lost.</summary>
public sealed class OwnPartsTests
{
    [Theory]
    [InlineData("right", 0)]
    [InlineData("missing", 3)]
    [InlineData("another part", 3)]
    [InlineData("no part", 3)]
    public async Task A_quorum_is_asked_unless_the_hash_proves_them(string second, int reads)
    {
        var (node, state) = (new Node(), new byte[3 * StateRecord.PartBytesMax]);
        Random.Shared.NextBytes(state);
        var log = new GrainLogs(() => node, TimeSpan.FromMinutes(1), TimeProvider.System).StateOf("large");
        await log.WriteAsync(log.PositionAt(await log.FindAsync(0), etag: null), state);
        var (latest, key) = (await log.FindAsync(0), new SlotKey("large", 1).Key);
        node.Store[key] = second switch
        {
            "right" => node.Store[key],
            "missing" => null,
            "another part" => node.Store[new SlotKey("large", 0).Key],
            _ => latest.Record,
        };

        node.Reads = 0;
        Assert.Equal(state, (await log.LoadAsync(latest)).State?.ToArray());
        Assert.Equal(reads, node.Reads);
    }

    private sealed class Node : ILogRegisters
    {
        private readonly MemoryRegisters _quorum = new();

        public Dictionary<RegisterKey, Proposal?> Store { get; } = [];

        public int Reads { get; set; }

        Task<Proposal[]?> ILogRegisters.PeekAsync(RegisterKey[] keys) =>
            Task.FromResult(keys.All(key => Store[key] is not null) ? Array.ConvertAll(keys, key => Store[key]!) : null);

        public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken) =>
            ((ILogRegisters)_quorum).ProposeSystemAsync(key, Store[key.Key] = proposal, cancellationToken);

        public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken)
        {
            Reads++;
            return _quorum.ReadAsync(key, cancellationToken);
        }

        public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken) => _quorum.TrimAsync(below, cancellationToken);
    }
}
