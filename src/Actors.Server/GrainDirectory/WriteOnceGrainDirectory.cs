using Actors.Log.Machines;
using Actors.Protocol.Activations;
using Actors.Runtime;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.GrainDirectory;

namespace Actors.Server.GrainDirectory;

/// <summary>
/// The activations of grains, in state machines over the registers of the silos. All changes of a grain have one order, so it has one
/// activation. Every silo has the whole directory in memory. An entry of a dead silo stays until the silo's lease is over.
/// </summary>
internal sealed class WriteOnceGrainDirectory : IGrainDirectory, IAsyncDisposable
{
    private static readonly TimeSpan UnregisterTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Permanent: the hash of a grain chooses its machine. With more machines, fewer registrations share a decision. With fewer,
    /// the others wait longer while the entries of a dead silo are removed.</summary>
    private const int Machines = 4;

    private readonly Lazy<DirectoryMachine>[] _machines;
    private readonly IClusterMembershipService _membership;
    private readonly SiloAddress _silo;
    private readonly SiloLeaseOptions _lease;
    private readonly TimeProvider _time;
    private readonly Lock _lock = new();
    private readonly DeadSilos _dead;
    private readonly CancellationTokenSource _stopping = new();

    public WriteOnceGrainDirectory(
        string name,
        IServiceProvider services,
        IClusterMembershipService membership,
        ILocalSiloDetails silo,
        IOptions<SiloLeaseOptions> lease,
        [OwnClock] TimeProvider time,
        ILoggerFactory loggers
    )
    {
        (_membership, _silo, _lease, _time, _dead) = (membership, silo.SiloAddress, lease.Value, time, new DeadSilos(lease.Value.Drift));
        // Made on demand, because the registers need the silo, which needs this directory.
        _machines =
        [
            .. Enumerable
                .Range(0, Machines)
                .Select(number => new Lazy<DirectoryMachine>(() =>
                    new(
                        services.GetRequiredService<IRegisters>(),
                        $"directory/{silo.ClusterId}/{name}/{number}",
                        TableQuota.Of(services),
                        loggers
                    )
                )),
        ];
    }

    private TimeSpan Now => _time.GetElapsedTime(0);

    private DirectoryMachine MachineOf(GrainId grain) => _machines[grain.GetUniformHashCode() % Machines].Value;

    /// <summary>Reads the whole directory.</summary>
    public Task ReadAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_machines.Select(machine => machine.Value.QueryAsync(cancellationToken)));

    /// <summary>Answers from memory. If the answer is old, the call or the registration that follows finds out.</summary>
    public async Task<GrainAddress?> Lookup(GrainId grainId)
    {
        var directory = await MachineOf(grainId).QueryStaleAsync();
        return directory.Grains.GetValueOrDefault(grainId.ToString()) is { } entry ? ToAddress(grainId, entry) : null;
    }

    public Task<GrainAddress?> Register(GrainAddress address) => Register(address, null);

    public Task<GrainAddress?> Register(GrainAddress address, GrainAddress? previousAddress) =>
        Register(address, previousAddress, CancellationToken.None);

    /// <summary>Registers an activation, unless there is another one.</summary>
    /// <param name="address">The activation.</param>
    /// <param name="previousAddress">The activation that it replaces: one that has ended, or one on a dead silo. In the second case, the
    /// call waits until the lease of that silo is over.</param>
    /// <returns>The activation that is registered now.</returns>
    /// <exception cref="QuotaExceededException">The directory has no room. Orleans passes this on to the caller of the grain.</exception>
    public async Task<GrainAddress?> Register(GrainAddress address, GrainAddress? previousAddress, CancellationToken cancellationToken)
    {
        var machine = MachineOf(address.GrainId);
        var dead = previousAddress is not null && IsDead(previousAddress) ? previousAddress.SiloAddress!.ToParsableString() : null;
        if (dead is not null)
            await OutwaitAsync(machine, dead, cancellationToken);
        var entry = new DirectoryEntry(
            address.SiloAddress!.ToParsableString(),
            ToGuid(address.ActivationId),
            address.MembershipVersion.Value
        );
        var previous = previousAddress is null ? (Guid?)null : ToGuid(previousAddress.ActivationId);
        var command = new DirectoryCommand(address.GrainId.ToString(), entry, _lease.Length, previous, dead);
        return await machine.ExecuteAsync(command, cancellationToken) is { } other ? ToAddress(address.GrainId, other) : address;
    }

    /// <summary>Removes an activation that has ended. Orleans also asks to remove those of dead silos as soon as it meets them; they stay
    /// until the lease of their silo is over.</summary>
    /// <remarks>Gives up after a while: the entry of an ended activation does no harm. If all silos stop, the last ones have no
    /// quorum.</remarks>
    public async Task Unregister(GrainAddress address)
    {
        if (IsDead(address) && !_silo.Equals(address.SiloAddress))
            return;
        using var deadline = new CancellationTokenSource(UnregisterTimeout, _time);
        var command = new DirectoryCommand(address.GrainId.ToString(), Previous: ToGuid(address.ActivationId));
        await ((Task)MachineOf(address.GrainId).ExecuteAsync(command, deadline.Token)).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing
        );
    }

    /// <summary>Removes the entries of silos once their leases are over. Returns at once: Orleans waits here before it follows the
    /// membership any further.</summary>
    public Task UnregisterSilos(List<SiloAddress> siloAddresses)
    {
        var silos = siloAddresses.ConvertAll(silo => silo.ToParsableString());
        lock (_lock)
            foreach (var silo in silos)
                _dead.Learn(silo, Now);
        foreach (var silo in silos)
        foreach (var machine in _machines)
            Detached.Run(() => EndAsync(machine.Value, silo));
        return Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        foreach (var machine in _machines)
            if (machine.IsValueCreated)
                await machine.Value.DisposeAsync();
    }

    private bool IsDead(GrainAddress address) =>
        _membership.CurrentSnapshot.GetSiloStatus(address.SiloAddress!, address.MembershipVersion) == SiloStatus.Dead;

    /// <summary>Asks again whatever fails: no caller waits for it.</summary>
    private Task<bool> EndAsync(DirectoryMachine machine, string silo) =>
        RegisterRetry.UntilKnownAsync(
            async token =>
            {
                // Another silo has usually done it.
                if (await OutwaitAsync(machine, silo, token))
                    await machine.ExecuteAsync(new DirectoryCommand(null, Outwaited: silo), token);
                return true;
            },
            _time,
            _stopping.Token,
            static exception => exception is not (StateDivergedException or VersionUnknownException)
        );

    /// <summary>Waits until the lease of a dead silo is over.</summary>
    /// <returns>Whether the directory has entries of the silo.</returns>
    private async Task<bool> OutwaitAsync(DirectoryMachine machine, string silo, CancellationToken cancellationToken)
    {
        while (true)
        {
            // Each silo has registered the length of its own lease with its activations.
            var directory = await machine.QueryAsync(cancellationToken);
            if (!directory.Leases.TryGetValue(silo, out var lease))
                return false;
            TimeSpan left;
            lock (_lock)
                left = _dead.LeftOf(silo, lease, Now);
            if (left <= TimeSpan.Zero)
                return true;
            await Task.Delay(left, _time, cancellationToken);
        }
    }

    private static GrainAddress ToAddress(GrainId grain, DirectoryEntry entry) =>
        new()
        {
            GrainId = grain,
            ActivationId = new ActivationId(entry.Activation),
            SiloAddress = SiloAddress.FromParsableString(entry.Silo),
            MembershipVersion = new MembershipVersion(entry.Version),
        };

    /// <summary>The id is written as '@' and 32 digits.</summary>
    private static Guid ToGuid(ActivationId activation) => Guid.ParseExact(activation.ToParsableString().AsSpan(1), "N");
}
