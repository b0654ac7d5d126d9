using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.Testing;

/// <summary>
/// Registers in memory, for tests of code that uses <see cref="IRegisters"/>. Logs, maps, state machines and locks run on them too.
/// <code>
/// var registers = new MemoryRegisters();
/// registers.Fault = RegisterFaults.UnknownOutcome.When(call => call.Key.Value == "orders/17/outcome");
/// await Assert.ThrowsAsync&lt;UnknownOutcomeException&gt;(() => desk.ShipAsync("17"));
/// registers.Fault = null;
/// </code>
/// </summary>
public sealed class MemoryRegisters : ILogRegisters
{
    private const int Nodes = 3;

    private readonly ConcurrentDictionary<RegisterKey, TaskCompletionSource<Proposal>> _registers;
    private readonly ConcurrentDictionary<string, long> _floors;
    private readonly FaultyCalls _calls;
    private volatile RegisterFault? _fault;

    /// <summary>Creates registers, all of them undecided.</summary>
    public MemoryRegisters()
        : this(new(), new()) { }

    private MemoryRegisters(
        ConcurrentDictionary<RegisterKey, TaskCompletionSource<Proposal>> registers,
        ConcurrentDictionary<string, long> floors
    ) => (_registers, _floors, _calls) = (registers, floors, new(() => _fault));

    /// <summary>The fault between the callers of this object and the registers. Default: null, no fault.</summary>
    public RegisterFault? Fault
    {
        get => _fault;
        set => _fault = value;
    }

    int ILogRegisters.Format => FormatRange.Present.Max;

    /// <summary>All decided registers with their values.</summary>
    public IReadOnlyDictionary<RegisterKey, Proposal> Decided =>
        _registers
            .Where(register => register.Value.Task.IsCompleted)
            .ToDictionary(register => register.Key, register => register.Value.Task.Result);

    /// <summary>The same registers as another node or client sees them, with a <see cref="Fault"/> of its own.</summary>
    public MemoryRegisters Connect() => new(_registers, _floors);

    /// <summary>Decides a register by hand, past every fault and past the rule for names.</summary>
    /// <returns>Whether the register was undecided.</returns>
    public bool TryDecide(RegisterKey key, Proposal proposal) => !IsTrimmed(key) && Of(key).TrySetResult(proposal);

    /// <summary>Replaces the value of a register. No cluster does this; it stands for a quorum of disks that failed in the same
    /// way.</summary>
    public void Damage(RegisterKey key, Proposal proposal) => (_registers[key] = New()).SetResult(proposal);

    /// <inheritdoc/>
    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default)
    {
        KeySpace.RequireWritable(key);
        return DecideAsync(key, proposal, cancellationToken);
    }

    /// <inheritdoc/>
    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        DecideAsync(key.Key, proposal, cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        _calls.CallAsync(new RegisterCall(RegisterCallKind.Read, key), () => Task.FromResult(Look(key)), cancellationToken);

    /// <inheritdoc/>
    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default)
    {
        return _calls.WaitAsync(key, DecidedAsync, cancellationToken);

        async Task<Outcome> DecidedAsync()
        {
            if (!IsTrimmed(key))
                await Of(key).Task.WaitAsync(cancellationToken).ConfigureAwait(false);
            return Look(key);
        }
    }

    /// <inheritdoc/>
    public Task<RegisterListPage> ListPageAsync(
        string prefix,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    ) => RegisterListing.ReadAsync(this, prefix, after, limit, cancellationToken);

    Task<StorePage> ILogRegisters.ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken)
    {
        return _calls.ReadRangeAsync(request, () => Task.FromResult(Read()), cancellationToken);

        StorePage Read()
        {
            using var store = new MemoryDisk().Open();
            store.Write(Decided.ToDictionary(each => each.Key, each => AcceptorState.Initial with { Chosen = each.Value }), durable: false);
            foreach (var (log, floor) in _floors)
                store.Trim(new SlotKey(log, floor));
            return new StoreRange(store, request).Read();
        }
    }

    /// <inheritdoc/>
    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default)
    {
        return _calls.TrimAsync(below, ForgetAsync, cancellationToken);

        Task<Outcome> ForgetAsync()
        {
            _floors.AddOrUpdate(below.Log, below.Slot, (_, floor) => Math.Max(floor, below.Slot));
            foreach (var key in _registers.Keys.Where(IsTrimmed))
                _registers.TryRemove(key, out _);
            return Task.FromResult(Look(below.Key));
        }
    }

    /// <inheritdoc/>
    public long FloorOf(SlotKey log) => _floors.GetValueOrDefault(log.Log);

    private Task<Outcome> DecideAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
        _calls.CallAsync(
            new RegisterCall(RegisterCallKind.Propose, key, proposal),
            () =>
            {
                TryDecide(key, proposal);
                return Task.FromResult(Look(key));
            },
            cancellationToken
        );

    private Outcome Look(RegisterKey key) =>
        IsTrimmed(key) ? new Outcome(OutcomeKind.Decided, TrimmedSlot.Proposal, Nodes, 0)
        : _registers.TryGetValue(key, out var register) && register.Task.IsCompleted
            ? new Outcome(OutcomeKind.Decided, AsReceived(register.Task.Result), Nodes, 0)
        : new Outcome(OutcomeKind.Undecided, null, Nodes, 0);

    /// <summary>A value from another node is equal to the one sent, but not the same object.</summary>
    private static Proposal AsReceived(Proposal proposal) =>
        new(proposal.Id, new RegisterValue(proposal.Value.Bytes.ToArray(), proposal.Value.ContentType));

    private bool IsTrimmed(RegisterKey key) =>
        SlotKey.TryParse(key, out var slot) && _floors.TryGetValue(slot.Log, out var floor) && slot.Slot < floor;

    private TaskCompletionSource<Proposal> Of(RegisterKey key) => _registers.GetOrAdd(key, static _ => New());

    private static TaskCompletionSource<Proposal> New() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
