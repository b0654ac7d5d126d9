using Actors.Protocol.Register;

namespace Actors.Rungs;

/// <summary>The variables of <see cref="IPaxosGrain"/> as registers, for all that is written for <see cref="IRegisters"/>.</summary>
/// <param name="grains">A silo or a client.</param>
/// <param name="states">The states of the grains, if their storage can list them. Only lists need this.</param>
public sealed class PaxosRegisters(IGrainFactory grains, IGrainStates? states = null) : IRegisters
{
    /// <summary>The name of the grain storage of acceptors and proposers.</summary>
    public const string Storage = "paxos";

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        OutcomeOfAsync(grains.GetGrain<IPaxosGrain>(key.Value).ProposeAsync(proposal)).WaitAsync(cancellationToken);

    /// <inheritdoc/>
    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        OutcomeOfAsync(grains.GetGrain<IPaxosGrain>(key.Value).ReadAsync()).WaitAsync(cancellationToken);

    /// <inheritdoc/>
    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            if ((await ReadAsync(key, cancellationToken)).Proposal is { } winner)
                return winner;
            await Task.Delay(Pause, cancellationToken);
        }
    }

    /// <inheritdoc/>
    /// <remarks>Each variable that was ever asked has a stored proposer. Each page lists all proposers with the prefix.</remarks>
    public async Task<RegisterListPage> ListPageAsync(
        string prefix,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    )
    {
        RegisterKey? first = after is null ? null : new RegisterKey(after);
        var keys = await (states ?? throw new NotSupportedException("These registers have no IGrainStates, so they cannot list."))
            .ListAsync<long>(new() { Storage = Storage, Prefix = $"rungs-proposer/{prefix}" }, cancellationToken)
            .Select(proposer => new RegisterKey(proposer.Id.Grain.Key.ToString()))
            .Where(key => first is not { } bound || key.CompareTo(bound) > 0)
            .Order()
            .ToListAsync(cancellationToken);
        var decided = new List<DecidedRegister>();
        foreach (var key in keys.Take(limit))
            if ((await ReadAsync(key, cancellationToken)).Winner(key) is { } winner)
                decided.Add(new(key, winner));
        return new(decided, keys.Count > limit ? keys[limit - 1].Value : null);
    }

    private static async Task<Outcome> OutcomeOfAsync(Task<Outcome> call)
    {
        try
        {
            return await call;
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            // A silo or the proposer's storage has failed, perhaps after a majority had accepted.
            return new Outcome(OutcomeKind.Unknown, null, 0, 0);
        }
    }
}
