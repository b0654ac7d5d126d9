using Actors.Server.Calls;
using Actors.Server.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Metadata;

namespace Actors.Server.Diagnostics;

/// <summary>The application's figures of all nodes and guests. No call needs a quorum.</summary>
internal interface ISiloFigures
{
    /// <summary>Asks all active silos at once for their figures since their start.</summary>
    Task<IReadOnlyList<SiloReport>> AskAsync(CancellationToken cancellationToken);

    /// <summary>The last minute of the whole cluster; null if unknown. Call it at each of the <see cref="Minutes"/>.</summary>
    Task<ApplicationRates?> AskMinuteAsync(CancellationToken cancellationToken);
}

/// <summary>A silo's figures, or why there are none.</summary>
/// <param name="Name">Guests may share a name.</param>
/// <param name="Figures">Null if the silo has a <paramref name="Problem"/>, or has no registers.</param>
/// <param name="Problem">Why the silo has not answered; null if it has, or was not asked.</param>
internal sealed record SiloReport(string Name, SiloAddress Address, bool IsGuest, ApplicationFigures? Figures, string? Problem = null);

/// <inheritdoc cref="ISiloFigures"/>
internal sealed class SiloFigures(
    SiloService<IFiguresService> service,
    IClusterMembershipService members,
    IClusterManifestProvider manifests,
    ILocalSiloDetails own,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time
) : ISiloFigures
{
    /// <summary>Dead silos stay active in the membership while it has no quorum.</summary>
    private const int CollectorsMax = 5;

    private TimeSpan Timeout => options.Value.MessageTimeout;

    private IEnumerable<ClusterMember> Active => members.CurrentSnapshot.Members.Values.Where(silo => silo.Status == SiloStatus.Active);

    private IEnumerable<SiloAddress> Measured =>
        Active.Select(silo => silo.SiloAddress).Where(silo => service.RunsIn(manifests.Current.Silos.GetValueOrDefault(silo)));

    public static void Add(IServiceCollection services)
    {
        services.TryAddSingleton<LateTicks>();
        services.AddSingleton<ApplicationMeter>();
        services.AddSiloService<IFiguresService, FiguresService>();
        services.AddSingleton<SiloFigures>();
        services.AddSingleton<ISiloFigures>(static services => services.GetRequiredService<SiloFigures>());
    }

    public async Task<IReadOnlyList<SiloReport>> AskAsync(CancellationToken cancellationToken) =>
        await Task.WhenAll(
            from silo in Active
            // A silo that has just joined has no manifest yet.
            let manifest = manifests.Current.Silos.GetValueOrDefault(silo.SiloAddress)
            where manifest is not null
            orderby silo.SiloAddress
            select ReportAsync(silo, manifest, cancellationToken)
        );

    /// <summary>All hosts rank the silos alike, and ask the first one that answers. Only that collector asks all silos, so a minute takes
    /// one call for each host and one for each silo.</summary>
    public async Task<ApplicationRates?> AskMinuteAsync(CancellationToken cancellationToken)
    {
        var collectors = Measured.OrderBy(silo => silo.GetConsistentHashCode()).Take(CollectorsMax).Union([own.SiloAddress]).ToList();
        foreach (var collector in collectors)
            if (await AskAsync(collector, silo => silo.ClusterMinuteAsync(), 3 * Timeout, cancellationToken) is { Failure: null } reply)
                return reply.Value;
        return null;
    }

    /// <summary>The work of a collector.</summary>
    public async Task<ApplicationRates?> CollectMinuteAsync()
    {
        var replies = await Task.WhenAll(Measured.Select(address => AskAsync(address, silo => silo.OwnMinuteAsync(), Timeout, default)));
        return ApplicationRates.Of(replies.Select(reply => reply.Value));
    }

    private async Task<SiloReport> ReportAsync(ClusterMember member, GrainManifest manifest, CancellationToken token)
    {
        var report = new SiloReport(member.Name, member.SiloAddress, LiveNodes.IsGuest(manifest), null);
        if (!service.RunsIn(manifest))
            return report;
        var reply = await AskAsync(member.SiloAddress, silo => silo.TotalAsync(), Timeout, token);
        return reply.Failure is { } failure
            ? report with
            {
                Problem = $"The silo does not answer ({NodeCalls.CauseOf(failure)}).",
            }
            : report with
            {
                Figures = reply.Value,
            };
    }

    private Task<Reply<T>> AskAsync<T>(SiloAddress silo, Func<IFiguresService, Task<T>> ask, TimeSpan timeout, CancellationToken token) =>
        NodeCalls.AskAsync($"{silo}", _ => ask(service.At(silo)), timeout, time, token);
}
