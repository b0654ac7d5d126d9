using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Actors.Operations;
using Actors.Runtime.Metrics;

namespace Actors.Server.Feeds;

/// <summary>The feeds that this silo leads, and the gauge of their lag.</summary>
internal sealed class RunningFeeds
{
    private static readonly ConcurrentDictionary<(RunningFeeds Silo, string Name), FeedLeader> Leaders = new();

    static RunningFeeds() =>
        new Meter(WriteOnceMeter.Name).CreateObservableGauge(
            "write_once.feed.lag",
            static () => Leaders.Values.Select(static leader => Measure(leader.Status)),
            "s",
            "Lag of a feed: the time since it had last delivered all changes."
        );

    public IEnumerable<FeedLeader> All => Leaders.Where(each => each.Key.Silo == this).Select(each => each.Value);

    public FeedLeader? Find(string name) => Leaders.GetValueOrDefault((this, name));

    public void Add(string name, FeedLeader leader) => Leaders[(this, name)] = leader;

    public void Remove(string name) => Leaders.TryRemove((this, name), out _);

    private static Measurement<double> Measure(FeedStatus feed) =>
        new(feed.LagSeconds ?? 0, new("write_once.node", feed.Silo), new("write_once.feed", feed.Name));
}
