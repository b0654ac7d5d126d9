using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Testing;

/// <summary>Registers in memory with what those of a silo have beside: a format, and the health of their machines.</summary>
internal sealed class SiloRegisters : ILogRegisters
{
    public MemoryRegisters Registers { get; init; } = new();

    public int Format { get; set; } = 3;

    /// <summary>If true, states are trimmed with each write. Reads still go slot by slot.</summary>
    public bool ReadsLast { get; init; }

    /// <summary>Null for a guest that forwards nothing.</summary>
    public ILogPeers? Peers { get; init; }

    public RunningMachines Machines { get; } = new();

    /// <summary>The same cluster, as another silo has it.</summary>
    public SiloRegisters Connect() => new() { Registers = Registers.Connect(), Format = Format };

    /// <summary>The entries of a log, in order.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> Entries(string log) =>
        from slot in Registers.Decided.OrderBy(slot => slot.Key)
        where SlotKey.TryParse(slot.Key, out var place) && place.Log == log
        from entry in SlotBatch.Decode(slot.Value.Value).Entries
        select entry.Payload;

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
        Registers.ProposeAsync(key, proposal, cancellationToken);

    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken) =>
        Registers.ProposeSystemAsync(key, proposal, cancellationToken);

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken) => Registers.ReadAsync(key, cancellationToken);

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => Registers.WaitAsync(key, cancellationToken);

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken) => Registers.TrimAsync(below, cancellationToken);
}
