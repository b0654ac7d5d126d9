using Actors.Protocol.Declarations;
using Actors.Server.Calls;
using Actors.Server.Census;
using Actors.Server.Declarations;
using Actors.Server.Streaming;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Features;

/// <summary>Lets a silo answer for features that it lacks. It finds a running silo that has one, and the ServiceIds under which its data is
/// stored, also while no such silo runs.</summary>
internal sealed class FeatureSilos(
    SiloService<IFeatureService> service,
    DeclaredSilos declared,
    RosterStore roster,
    ILocalSiloDetails local,
    [OwnClock] TimeProvider time
)
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The declaration of this silo.</summary>
    public SiloDeclaration Own => declared.Own;

    public static void Add(IServiceCollection silo)
    {
        silo.AddSiloService<IFeatureService, FeatureService>();
        silo.AddSingleton<FeatureSilos>();
        silo.AddSingleton<IClusterSchedules, ClusterSchedules>();
        silo.AddSingleton<IClusterFailures, ClusterFailures>();
    }

    public IFeatureService At(RunningSilo silo) => service.At(silo.Address);

    public bool IsOwn(RunningSilo silo) => silo.Address.Equals(local.SiloAddress);

    /// <summary>The features of a kind that active silos keep in the registers, by name.</summary>
    /// <param name="kind">One of <see cref="FeatureKinds"/>.</param>
    /// <param name="serviceId">Only those of one application; null for all.</param>
    public async Task<ILookup<string, RunningSilo>> RunningAsync(string kind, string? serviceId, CancellationToken cancellationToken) =>
        (
            from silo in await declared.AllAsync(AnswerTimeout, cancellationToken)
            from feature in silo.Declaration?.Features ?? []
            where feature.Kind == kind && feature.IsOurs() && (serviceId is null || serviceId == silo.Declaration!.ServiceId)
            select (feature.Name, silo)
        ).ToLookup(each => each.Name, each => each.silo);

    /// <summary>This silo if it is among some, or else the first that answers; null if none does. A silo that was killed stays active for a
    /// while, and a call to it may take half a minute to fail.</summary>
    public async Task<RunningSilo?> ChooseAsync(IEnumerable<RunningSilo> silos, CancellationToken cancellationToken)
    {
        if (silos.FirstOrDefault(IsOwn) is { } own)
            return own;
        await foreach (var asked in Task.WhenEach(silos.Select(AnswersAsync)).WithCancellation(cancellationToken))
            if (await asked is { } silo)
                return silo;
        return null;

        async Task<RunningSilo?> AnswersAsync(RunningSilo silo) => await TryAsync(silo, each => each.GreetAsync()) ? silo : null;
    }

    /// <summary>The answer of a silo; the default if the silo lacks the service or fails.</summary>
    public async Task<T?> TryAsync<T>(RunningSilo silo, Func<IFeatureService, Task<T>> ask) =>
        service.RunsIn(silo.Manifest)
            ? (await NodeCalls.AskAsync(silo.Name, _ => ask(At(silo)), AnswerTimeout, time, default)).Value
            : default;

    /// <summary>The ServiceId of this silo if it has reminders or schedules, or else those under which they are stored. Only an earlier
    /// release may have left several.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<IReadOnlyList<string>> ServiceIdsAsync(string kind, CancellationToken cancellationToken) =>
        Own.Features.Any(feature => feature.Kind == kind && feature.IsOurs())
            ? [Own.ServiceId]
            : (await ReadScopesAsync(cancellationToken)).GetValueOrDefault(ServiceScope.Of(Feature.Of(kind))!.Name) ?? [];

    /// <summary>The stream providers that any silo has ever declared.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<IEnumerable<string>> ProvidersAsync(CancellationToken cancellationToken) =>
        ServiceScope.ProvidersIn((await ReadScopesAsync(cancellationToken)).Keys);

    /// <summary>The maps that list the journals of each storage that any silo has ever declared.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<IEnumerable<string>> JournalCatalogsAsync(CancellationToken cancellationToken) =>
        from stored in await ReadScopesAsync(cancellationToken)
        let storage = stored.Key.Split('\'', 2) is [_, [.. var name, _]] ? name : ""
        let scope = ServiceScope.Of(Feature.Of(FeatureKinds.Journals, storage))!
        where scope.Name == stored.Key
        from serviceId in stored.Value
        select $"{scope.Prefix}{serviceId}/{storage}";

    private async Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ReadScopesAsync(CancellationToken cancellationToken) =>
        (await roster.ChangeAsync(Task.FromResult, cancellationToken).WaitAsync(cancellationToken)).ServiceIds;
}
