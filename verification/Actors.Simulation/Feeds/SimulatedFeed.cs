using Actors.Protocol.Feeds;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.Simulation.Feeds;

/// <summary>One leader of a feed. The world goes on between any two of its steps, which it yields by name.</summary>
/// <param name="world">Has the stores, the stored place and the target.</param>
/// <param name="rules">The product's, or with a mistake.</param>
/// <param name="version">That of its first batch.</param>
internal sealed class SimulatedFeed(FeedWorld world, FeedSabotage rules, long version)
{
    private FeedPlace _place = world.Stored,
        _stored = world.Stored;

    public IEnumerable<string> Run()
    {
        world.Deliver(version++, []);
        while (true)
        {
            var decided = world.Stores.History.ToDictionary(log => log.Key, log => log.Value.Count);
            var notes = world.Stores.ReadNotes(_place.Ask(FeedStores.Reader, _stored));
            yield return "notes read";
            if (rules.Regain(_place, notes, version) is { } regained)
            {
                _place = regained;
                Store();
                yield return "places lost";
                continue;
            }
            var logs = FeedHeads.InOrder(notes.Logs.Concat(_place.Open.Keys));
            var page = logs is [] ? null : world.Stores.ReadHeads(RangeRequest.HeadsOf(logs));
            foreach (var step in page is null ? [] : Deliver(page, page.Named(logs)))
                yield return step;
            _place = rules.Pass(_place, notes, [.. page?.Silent ?? []]);
            if (notes.IsComplete && _place.List is null)
                world.RequirePassed(this, decided);
            foreach (var step in _place.List is { } list ? List(list) : FillGap())
                yield return step;
            if (world.Random.Next(2) == 0)
                Store();
            yield return "rounds";
        }
    }

    private IEnumerable<string> List(FeedList list)
    {
        var page = ReadPage(list.After);
        foreach (var step in Deliver(page, [.. page.Listed()]))
            yield return step;
        if (page.Page.Upto is null)
            world.RemoveOlder(list.Since);
        _place = _place.PassList(page.Page.Upto?.Value, page.Page.Registers.Count, page.Silent);
    }

    private IEnumerable<string> FillGap()
    {
        if (_place.Gaps.Keys.Order(StringComparer.Ordinal).FirstOrDefault(node => node != world.Stores.Down) is not { } node)
            yield break;
        var page = ReadPage(_place.Gaps[node]);
        foreach (var step in Deliver(page, [.. page.Listed()]))
            yield return step;
        _place = _place.PassGap(node, page.Page.Upto?.Value);
        yield return "pages of gaps";
    }

    private FeedHeads ReadPage(string? after) =>
        world.Stores.ReadHeads(new(RangeKind.Heads, KeySpace.Log + GrainLogKinds.States, after is null ? null : new RegisterKey(after), 2));

    private IEnumerable<string> Deliver(FeedHeads page, List<FeedHead> heads)
    {
        yield return "heads read";
        var batch = heads.ToDictionary(head => head.Log, head => Read(page, head));
        yield return "states read";
        world.Deliver(version++, batch);
        yield return "batches";
        foreach (var head in heads)
            _place = rules.Settle(_place, head, batch[head.Log].Slot);
    }

    /// <summary>The read of an open head is linearizable, and finishes no decision.</summary>
    private FeedVersion Read(FeedHeads page, FeedHead head) =>
        !head.IsOpen ? FeedVersion.Of(head.Slot, head.Winner)
        : rules.TrustsVotes && page.Page.Registers.First(row => row.Key == new SlotKey(head.Log, head.Slot).Key).Value.Held is { } vote
            ? FeedVersion.Of(head.Slot, vote)
        : world.Stores.History[head.Log][^1];

    private void Store()
    {
        if (world.Leader == this)
            world.Stored = _stored = rules.Stored(_place);
    }
}
