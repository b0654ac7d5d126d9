using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors.Testing;

/// <summary>An application's wrapper of its registers, with only the members that 0.4 had. It shows proposals for slots.</summary>
internal sealed class WrappedRegisters(ILogRegisters real) : ILogRegisters
{
    public Action<SystemKey>? OnKey { get; init; }

    public Action<SystemKey>? OnOutcome { get; init; }

    public Action? OnRead { get; init; }

    /// <summary>By default that of a wrapper without this member.</summary>
    public int Format { get; set; } = 3;

    public ConcurrentQueue<Outcome> Outcomes { get; } = [];

    public async Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken)
    {
        OnKey?.Invoke(key);
        var outcome = await real.ProposeSystemAsync(key, proposal, cancellationToken);
        Outcomes.Enqueue(outcome);
        OnOutcome?.Invoke(key);
        return outcome;
    }

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
        real.ProposeAsync(key, proposal, cancellationToken);

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        OnRead?.Invoke();
        return real.ReadAsync(key, cancellationToken);
    }

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => real.WaitAsync(key, cancellationToken);

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken) => real.TrimAsync(below, cancellationToken);
}
