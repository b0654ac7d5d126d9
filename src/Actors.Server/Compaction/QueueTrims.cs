using System.Globalization;
using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Features;
using Actors.Server.Streaming;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Compaction;

/// <summary>Has the silos with streams trim their queues before a compaction. Only the agent of a queue knows which events are still
/// needed.</summary>
/// <remarks>It looks the silos up only when it runs, as <see cref="NoteErasure"/> does the node.</remarks>
internal sealed class QueueTrims(IServiceProvider services, [OwnClock] TimeProvider time)
{
    /// <summary>A trim pads each queue with a thousand slots, which a short <c>CompactWithin</c> must not do all the time.</summary>
    private static readonly TimeSpan BackgroundEvery = TimeSpan.FromHours(1);

    private long? _backgroundAt;

    private FeatureSilos Silos => services.GetRequiredService<FeatureSilos>();

    /// <param name="onBegun">Is called if there is a queue to trim.</param>
    /// <returns>The events that stay.</returns>
    /// <exception cref="RegisterException">The providers are unknown.</exception>
    public async Task<List<KeptData>> RunAsync(Action onBegun, CancellationToken cancellationToken)
    {
        var running = await Silos.RunningAsync(FeatureKinds.Streams, serviceId: null, cancellationToken);
        if (running.Count > 0)
            onBegun();
        var trimmed = (await TrimAsync(running, cancellationToken)).ToLookup(each => each.Queue.Provider);
        var missed =
            from provider in (await Silos.ProvidersAsync(cancellationToken)).Union(running.Select(each => each.Key))
            let count = trimmed[provider].DistinctBy(each => (each.ServiceId, each.Queue.Number)).Count()
            where count == 0 || count < running[provider].DistinctBy(ServiceOf).Sum(silo => QueuesOf(silo, provider))
            select new KeptData
            {
                Subject = IStreamErasure.EventsOf(provider),
                Reason = "Only a running silo trims the queues that it delivers. Start the silos with the provider. Then compact again.",
            };
        return
        [
            .. from kept in trimmed.SelectMany(provider => provider).SelectMany(each => each.Queue.Kept).Concat(missed)
            group kept by (kept.Subject, kept.Reason) into alike
            select alike.MaxBy(each => each.Until)!,
        ];
    }

    /// <summary>The same for a compaction that no operator has asked for. The silos log what fails.</summary>
    public async Task RunInBackgroundAsync(CancellationToken cancellationToken)
    {
        if (_backgroundAt is { } at && time.GetElapsedTime(at) < BackgroundEvery)
            return;
        _backgroundAt = time.GetTimestamp();
        await TrimAsync(await Silos.RunningAsync(FeatureKinds.Streams, serviceId: null, cancellationToken), cancellationToken);
    }

    private static string ServiceOf(RunningSilo silo) => silo.Declaration!.ServiceId;

    private static int QueuesOf(RunningSilo silo, string provider) =>
        int.Parse(silo.Declaration!.Find(FeatureKinds.Streams, provider)!.ValueOf("Queues") ?? "1", CultureInfo.InvariantCulture);

    private async Task<IEnumerable<(string ServiceId, TrimmedQueue Queue)>> TrimAsync(
        ILookup<string, RunningSilo> running,
        CancellationToken cancellationToken
    )
    {
        var asked = running.SelectMany(silos => silos).DistinctBy(silo => silo.Address);
        return (await Task.WhenAll(asked.Select(AskAsync))).SelectMany(queues => queues);

        async Task<IEnumerable<(string, TrimmedQueue)>> AskAsync(RunningSilo silo)
        {
            try
            {
                // A silo that was killed stays active for a while.
                if (await Silos.ChooseAsync([silo], cancellationToken) is null)
                    return [];
                var json = await silo.AskAsync(() => Silos.At(silo).TrimQueuesAsync(), cancellationToken);
                return JsonSerializer.Deserialize<TrimmedQueue[]>(json, ReflectedJson.Web)!.Select(queue => (ServiceOf(silo), queue));
            }
            catch (UnknownOutcomeException)
            {
                // Its queues count as missed.
                return [];
            }
        }
    }
}
