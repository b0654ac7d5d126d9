using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;

namespace Actors.Testing;

/// <summary>Real registers behind the fault of a test.</summary>
internal sealed class FaultyRegisters(ILogRegisters real, FaultyCalls calls) : ILogRegisters, IDisposable
{
    public int Format => real.Format;

    public bool AllowsPurges => real.AllowsPurges;

    /// <summary>Entries that another node appends for this one would pass the fault.</summary>
    ILogPeers? ILogRegisters.Peers => calls.HasFault ? null : real.Peers;

    AdmissionGate? ILogRegisters.Gate => real.Gate;

    RunningMachines? ILogRegisters.Machines => real.Machines;

    ILogger ILogRegisters.Logger => real.Logger;

    ValueTask<string?> ILogRegisters.WhyNoRoomAsync() => real.WhyNoRoomAsync();

    CancellationToken ILogRegisters.Ended => real.Ended;

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default)
    {
        KeySpace.RequireWritable(key);
        return calls.CallAsync(
            new(RegisterCallKind.Propose, key, proposal),
            () => real.ProposeAsync(key, proposal, cancellationToken),
            cancellationToken
        );
    }

    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        calls.CallAsync(
            new(RegisterCallKind.Propose, key.Key, proposal),
            () => real.ProposeSystemAsync(key, proposal, cancellationToken),
            cancellationToken
        );

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        calls.CallAsync(new(RegisterCallKind.Read, key), () => real.ReadAsync(key, cancellationToken), cancellationToken);

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        calls.WaitAsync(
            key,
            async () => new(OutcomeKind.Decided, await real.WaitAsync(key, cancellationToken).ConfigureAwait(false), 1, 0),
            cancellationToken
        );

    public Task<RegisterListPage> ListPageAsync(
        string prefix,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    ) => RegisterListing.ReadAsync(this, prefix, after, limit, cancellationToken);

    Task<StorePage> ILogRegisters.ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken) =>
        calls.ReadRangeAsync(request, () => real.ReadRangeAsync(request, cancellationToken), cancellationToken);

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default) =>
        calls.TrimAsync(
            below,
            async () => new(OutcomeKind.Undecided, null, await real.TrimAsync(below, cancellationToken).ConfigureAwait(false), 0),
            cancellationToken
        );

    public void TrimSoon(SlotKey below)
    {
        if (calls.HasFault)
            TrimAsync(below).Ignore();
        else
            real.TrimSoon(below);
    }

    /// <summary>A fault sees each read of a slot and each trim.</summary>
    bool ILogRegisters.ReadsLast => !calls.HasFault && real.ReadsLast;

    Task<Outcome> ILogRegisters.ReadLastAsync(SlotKey log, CancellationToken cancellationToken) =>
        calls.HasFault ? Task.FromResult(Outcome.NoLastSlot) : real.ReadLastAsync(log, cancellationToken);

    public long FloorOf(SlotKey log) => real.FloorOf(log);

    bool ILogRegisters.IsRelayed(SlotKey slot) => real.IsRelayed(slot);

    bool ILogRegisters.HasArrived(SlotKey slot) => real.HasArrived(slot);

    Task ILogRegisters.GatherAsync(CancellationToken cancellationToken) => real.GatherAsync(cancellationToken);

    /// <summary>The container disposes this object in place of the real one.</summary>
    public void Dispose() => (real as IDisposable)?.Dispose();
}
