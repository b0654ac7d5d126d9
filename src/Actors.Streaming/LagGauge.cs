using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Actors.Runtime.Metrics;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Streaming;

/// <summary>Measures the lag of the queues of a provider that this silo delivers, while it runs.</summary>
internal sealed class LagGauge(IServiceProvider services, string provider) : ILifecycleParticipant<ISiloLifecycle>
{
    private static readonly ConcurrentDictionary<LagGauge, bool> Running = new();

    static LagGauge() =>
        new Meter(WriteOnceMeter.Name).CreateObservableGauge(
            "write_once.stream.lag",
            static () => Running.Keys.SelectMany(static gauge => gauge.Observe()),
            "s",
            "For how long the oldest undelivered event of a queue has waited."
        );

    private readonly string _silo = services.GetRequiredService<ILocalSiloDetails>().Name;
    private StreamAdapterFactory _queues = null!;

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(
            nameof(LagGauge),
            ServiceLifecycleStage.Active,
            _ =>
            {
                _queues = StreamAdapterFactory.Of(services, provider);
                return Task.FromResult(Running.TryAdd(this, true));
            },
            _ => Task.FromResult(Running.TryRemove(this, out var _))
        );

    private IEnumerable<Measurement<double>> Observe() =>
        from queue in _queues.Queues
        where queue.Here is not null
        let cache = queue.Here!.Cache
        select new Measurement<double>(
            cache.Ages.Of(cache.FindOldest()).TotalSeconds,
            new("write_once.node", _silo),
            new("write_once.stream.provider", provider),
            new("write_once.stream.queue", (int)queue.Number)
        );
}
