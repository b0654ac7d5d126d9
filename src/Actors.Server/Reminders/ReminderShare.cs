using Actors.Protocol.Reminders;
using Actors.Runtime;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Reminders;

/// <summary>The <see cref="ReminderOwners"/> by the latest membership that this silo knows, and its <see cref="ShareLease"/>.
/// Thread-safe.</summary>
/// <param name="services">Those of the silo, which needs the reminders. So its own parts are looked up later.</param>
internal sealed class ReminderShare(IServiceProvider services, KnownSilos known, ILocalSiloDetails own, [OwnClock] TimeProvider time)
{
    private static readonly TimeSpan AnswerMax = TimeSpan.FromSeconds(10);

    private readonly long _began = time.GetTimestamp();
    private readonly Lock _lock = new();
    private readonly ShareLease _lease = new();
    private (ClusterMembershipSnapshot? Members, SiloView? View) _source;
    private ReminderOwners? _owners;
    private Task _confirming = Task.CompletedTask;
    private Task? _next;

    /// <summary>The time of a monotonic clock.</summary>
    public TimeSpan Elapsed => time.GetElapsedTime(_began);

    /// <summary>The same object until the active silos change.</summary>
    public ReminderOwners Owners
    {
        get
        {
            lock (_lock)
            {
                var (members, view) = (Membership.CurrentSnapshot, known.Current);
                if (!ReferenceEquals(members, _source.Members) || !ReferenceEquals(view, _source.View))
                    Follow(members, view);
                return _owners!;
            }
        }
    }

    /// <summary>What the lease says now. A caller that acts on it reads the <see cref="Owners"/> afterwards.</summary>
    public (bool IsHeld, bool IsAging) Lease
    {
        get
        {
            lock (_lock)
                return Elapsed is var now ? (_lease.IsHeld(now), _lease.IsAging(now)) : default;
        }
    }

    private IClusterMembershipService Membership => field ??= services.GetRequiredService<IClusterMembershipService>();

    /// <summary>Whether these are the present owners, and all earlier ones have stopped.</summary>
    public bool AreExclusive(ReminderOwners owners)
    {
        lock (_lock)
            return owners == Owners && _lease.IsExclusive(Elapsed);
    }

    /// <summary>The owners, once a silo that starts knows the others.</summary>
    public async ValueTask<ReminderOwners> FindOwnersAsync(CancellationToken cancellationToken)
    {
        await known.Ready.WaitAsync(cancellationToken);
        return Owners;
    }

    /// <summary>Reads the membership after this call has begun, and so renews the lease. Callers share a read.</summary>
    /// <exception cref="SiloUnavailableException">This silo has been declared dead.</exception>
    /// <exception cref="TimeoutException">The membership does not answer.</exception>
    public Task ConfirmAsync()
    {
        lock (_lock)
            return _next ??= ConfirmAfterAsync(_confirming);
    }

    private async Task ConfirmAfterAsync(Task earlier)
    {
        await Detached.FromCaller();
        await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        lock (_lock)
            (_confirming, _next) = (_next!, null);
        var asked = Elapsed;
        using var deadline = new CancellationTokenSource(AnswerMax, time);
        try
        {
            var table = await services
                .GetRequiredService<IMembershipTable>()
                .ReadRowAsync(own.SiloAddress, deadline.Token)
                .WaitAsync(deadline.Token);
            if (table.TryGet(own.SiloAddress)?.Item1.Status is null or SiloStatus.Dead)
                throw new SiloUnavailableException($"Silo {own.SiloAddress} has been declared dead, so it changes and ticks no reminder.");
            if (Membership.CurrentSnapshot.Version.Value < table.Version.Version)
                await Membership.Refresh(new(table.Version.Version), deadline.Token);
        }
        catch (OperationCanceledException exception)
        {
            throw new TimeoutException("The membership does not answer, so this silo cannot tell which reminders are its own.", exception);
        }
        lock (_lock)
            _lease.OnConfirmed(asked);
    }

    private void Follow(ClusterMembershipSnapshot members, SiloView view)
    {
        _source = (members, view);
        var told = view.Silos.ToDictionary(silo => silo.Address);
        List<RunningSilo> active =
        [
            .. from member in members.Members.Values
            where member.Status == SiloStatus.Active
            orderby member.SiloAddress
            select told.GetValueOrDefault(member.SiloAddress) ?? new(member.Name, member.SiloAddress, Manifest: null, Declaration: null),
        ];
        if (_owners?.Active.SequenceEqual(active) == true)
            return;
        _owners = new(
            active,
            services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId,
            services.GetRequiredService<IOptions<ConsistentRingOptions>>().Value
        );
        // A predecessor has left this silo its port.
        _lease.OnOwnersChanged(Elapsed, isAlone: members.Members.Keys.All(silo => silo.Endpoint.Equals(own.SiloAddress.Endpoint)));
    }
}
