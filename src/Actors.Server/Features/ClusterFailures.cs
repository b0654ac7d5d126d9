using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Http;
using Actors.Server.Streaming;

namespace Actors.Server.Features;

/// <summary>Asks a silo that has the provider: only that can read the events.</summary>
internal sealed class ClusterFailures(FeatureSilos silos) : IClusterFailures
{
    public async Task<FailureListing> ListAsync(string? provider, CancellationToken cancellationToken)
    {
        var running = await silos.RunningAsync(FeatureKinds.Streams, serviceId: null, cancellationToken);
        var names = provider is null
            ? await FindProvidersAsync(running, cancellationToken)
            : [await RequireAsync(provider, running, cancellationToken)];
        var lists = await Task.WhenAll(names.Select(ListOfAsync));
        var absent = names.Where((_, place) => lists[place] is null).ToList();
        return absent.Count > 0 && absent.Count == names.Count
            ? throw ProblemException.NotFound(NoSilo(absent))
            : new([.. lists.SelectMany(list => list ?? [])], HasProviders: names.Count > 0, absent.Count > 0 ? NoSilo(absent) : null);

        async Task<IReadOnlyList<StreamFailureStatus>?> ListOfAsync(string name) =>
            await silos.ChooseAsync(running[name], cancellationToken) is { } silo
                ? JsonSerializer.Deserialize(
                    await silo.AskAsync(() => silos.At(silo).ListFailuresAsync(name), cancellationToken),
                    OperatorJson.Default.IReadOnlyListStreamFailureStatus
                )
                : null;
    }

    public async Task<bool> EndAsync(string provider, long id, bool sendsAgain, CancellationToken cancellationToken)
    {
        var running = await silos.RunningAsync(FeatureKinds.Streams, serviceId: null, cancellationToken);
        var having = running[await RequireAsync(provider, running, cancellationToken)];
        // A silo of 0.9 resends events to all subscriptions.
        var same = having.Where(each => each.Declaration!.Release == silos.Own.Release).ToList();
        var silo = await silos.ChooseAsync(same.Count > 0 ? same : having, cancellationToken)
            ?? throw ProblemException.NotFound(NoSilo([provider]));
        return await silo.AskAsync(() => silos.At(silo).EndFailureAsync(provider, id, sendsAgain), cancellationToken);
    }

    private static string NoSilo(List<string> providers) =>
        $"No silo with stream provider {string.Join(" or ", providers.Select(name => $"'{name}'"))} runs and answers. Its failures stay "
        + "stored, but only such a silo can show, resend or remove them.";

    private async Task<List<string>> FindProvidersAsync(ILookup<string, RunningSilo> running, CancellationToken cancellationToken) =>
        [.. (await silos.ProvidersAsync(cancellationToken)).Union(running.Select(each => each.Key)).Order(StringComparer.Ordinal)];

    private async Task<string> RequireAsync(string provider, ILookup<string, RunningSilo> running, CancellationToken cancellationToken)
    {
        if (running.Contains(provider) || await FindProvidersAsync(running, cancellationToken) is var all && all.Contains(provider))
            return provider;
        var advice = all is [] ? "No silo has called AddWriteOnceStreams." : $"Its stream providers are: {string.Join(", ", all)}.";
        throw ProblemException.NotFound($"The cluster has no stream provider '{provider}' that keeps its events. {advice}");
    }
}
