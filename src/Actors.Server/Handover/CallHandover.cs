using Actors.Server.Calls;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Handover;

/// <summary>Lets a silo stop without failing calls of its grains.</summary>
/// <remarks>Once its grains are deactivated, Orleans rejects all calls and drops all responses that pass through the silo. But the others
/// send it calls until they learn that it is dead, and then fail those that it has forwarded. So the silo has them forget its grains, and
/// goes on forwarding for a moment. They must not forget earlier: the directory has lost the entries that this silo kept, so they would
/// activate such a grain again while it still runs here.</remarks>
internal sealed class CallHandover(
    SiloService<IHandoverService> service,
    ILocalSiloDetails own,
    IClusterMembershipService membership,
    IClusterManifestProvider manifests,
    IOptions<CallHandover.Times> times,
    [OwnClock] TimeProvider time
)
{
    /// <summary>How long it waits for a silent silo.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Adds it to a silo once.</summary>
    public static void Add(IServiceCollection services)
    {
        if (services.Any(service => service.ServiceType == typeof(CallHandover)))
            return;
        services.AddSingleton<CallHandover>();
        services.AddSiloService<IHandoverService, HandoverService>();
    }

    /// <summary>Call it when the grains are deactivated. Never throws.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var others = membership.CurrentSnapshot.Members.Values.Where(Listens).ToList();
        if (others.Count == 0 || cancellationToken.IsCancellationRequested)
            return;
        var told = Task.WhenAll(others.Select(TellAsync));
        // A silo that has not heard loses some calls, as it would without this.
        told.Ignore();
        await told.WaitAsync(AnswerTimeout, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(times.Value.Forwarding, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task TellAsync(ClusterMember other) => await service.At(other.SiloAddress).ForgetAsync(own.SiloAddress);

    private bool Listens(ClusterMember member) =>
        member.Status == SiloStatus.Active
        && !member.SiloAddress.Equals(own.SiloAddress)
        && manifests.Current.Silos.TryGetValue(member.SiloAddress, out var manifest)
        && service.RunsIn(manifest);

    /// <summary>What a test cluster shortens.</summary>
    internal sealed class Times
    {
        /// <summary>The time for the calls that are under way. Orleans does not count those that a silo forwards, and warns of a
        /// step that takes a second.</summary>
        public TimeSpan Forwarding { get; set; } = TimeSpan.FromSeconds(0.5);
    }
}
