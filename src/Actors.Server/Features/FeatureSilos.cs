using Actors.Protocol.Declarations;
using Actors.Server.Census;
using Actors.Server.Declarations;
using Actors.Server.Streaming;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;
using Orleans.Runtime.Services;

namespace Actors.Server.Features;

/// <summary>Lets a silo answer for features that it lacks. It finds a running silo that has one, and the ServiceIds under which its data is
/// stored, also while no such silo runs.</summary>
internal sealed class FeatureSilos(
    IServiceProvider services,
    DeclaredSilos declared,
    RosterStore roster,
    ILocalSiloDetails local,
    [OwnClock] TimeProvider time
) : GrainServiceClient<IFeatureService>(services)
{
    /// <summary>Ends what is said of a feature that no silo has declared.</summary>
    public const string NotOfEarlier = "Silos of 0.5 are not checked: if one has it, ask that one.";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>The declaration of this silo.</summary>
    public SiloDeclaration Own => declared.Own;

    public static void Add(IServiceCollection silo)
    {
        silo.AddGrainService<FeatureService>();
        silo.AddSingleton<IGrainInterfacePropertiesProvider>(FeatureService.Mark);
        silo.AddSingleton<FeatureSilos>();
        silo.AddSingleton<IClusterSchedules, ClusterSchedules>();
        silo.AddSingleton<IClusterFailures, ClusterFailures>();
    }

    /// <summary>Makes a call to a silo.</summary>
    /// <exception cref="UnknownOutcomeException">It does not answer.</exception>
    public static async Task<T> AskAsync<T>(RunningSilo silo, Func<Task<T>> call, CancellationToken cancellationToken)
    {
        try
        {
            return await call().WaitAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            throw new UnknownOutcomeException(
                $"Silo '{silo.Name}' has not confirmed the call: {LiveNodes.ReasonOf(silo.Name, exception)}",
                "It may still take effect. Repeat it.",
                exception
            );
        }
    }

    public IFeatureService At(RunningSilo silo) => GetGrainService(silo.Address);

    public bool IsOwn(RunningSilo silo) => silo.Address.Equals(local.SiloAddress);

    /// <summary>The features of a kind that active silos keep in the registers, by name.</summary>
    /// <param name="kind">One of <see cref="FeatureKinds"/>.</param>
    /// <param name="serviceId">Only those of one application; null for all.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    public async Task<ILookup<string, RunningSilo>> RunningAsync(string kind, string? serviceId, CancellationToken cancellationToken) =>
        (
            from silo in await declared.AllAsync(Patience, cancellationToken)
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

        async Task<RunningSilo?> AnswersAsync(RunningSilo silo) => await TryAsync(silo, each => each.GreetAsync()) is [_] ? silo : null;
    }

    /// <summary>The answer of a silo, if it has the service and gives one in time.</summary>
    public async Task<T[]> TryAsync<T>(RunningSilo silo, Func<IFeatureService, Task<T>> ask)
    {
        if (silo.Manifest is null || !FeatureService.Mark.IsIn(silo.Manifest))
            return [];
        try
        {
            var call = ask(At(silo));
            call.Ignore();
            return [await call.WaitAsync(Patience, time)];
        }
        catch (Exception)
        {
            // The membership and the list of problems tell of such a silo.
            return [];
        }
    }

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

    private async Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ReadScopesAsync(CancellationToken cancellationToken) =>
        (await roster.ChangeAsync(Task.FromResult, cancellationToken).WaitAsync(cancellationToken)).ServiceIds;
}
