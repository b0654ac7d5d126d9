using System.Text.Json;
using Actors.GrainState.Listing;
using Actors.Protocol.Feeds;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Server.Calls;
using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Feeds;

/// <summary>Reads the stores for the feeds of this silo. A node asks the others itself; a guest has one node do that.</summary>
internal sealed class FeedNodes(SiloService<IFeedService> service, SiloRegisters silo, LiveNodes live, [OwnClock] TimeProvider time)
{
    private const int ListBytesMax = 1024 * 1024;

    private string? _node;

    public static async Task<FeedHeads> ReadHeadsAsync(RegisterHost host, RangeRequest request, CancellationToken cancellationToken)
    {
        var (layout, answers) = await host.Ranges.AskAllAsync(host.Node, request, cancellationToken);
        return FeedHeads.Of(layout, answers);
    }

    public IFeedService At(SiloAddress address) => service.At(address);

    /// <inheritdoc cref="LiveNodes.Require" path="/exception"/>
    public IFeedService At(string node) => At(live.Require(node));

    public async Task<FeedNotes> ReadNotesAsync(FeedRequest request, CancellationToken cancellationToken)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(request, FeedJson.Default.FeedRequest);
        return JsonSerializer.Deserialize(
            (await AskAsync(node => node.ReadNotesAsync(json), cancellationToken)).Value,
            FeedJson.Default.FeedNotes
        )!;
    }

    public async Task<FeedHeads> ReadHeadsAsync(RangeRequest request, CancellationToken cancellationToken)
    {
        if (silo.Host is { } host)
            return await ReadHeadsAsync(host, request, cancellationToken);
        var (page, silent) = await AskAsync(node => node.ReadHeadsAsync(RangeCodec.Encode(request)), cancellationToken);
        return new(PageCodec.Decode(page), silent);
    }

    /// <summary>About a batch of a list, the nodes that have not shown all of it, and the token of the rest.</summary>
    public async Task<(List<FeedHead> Heads, HashSet<string> Silent, string? Next)> ListHeadsAsync(
        StateQuery query,
        string? after,
        CancellationToken cancellationToken
    )
    {
        var (cursor, heads, silent, bytes) = (new StateCursor(query, after), new List<FeedHead>(), new HashSet<string>(), 0);
        var selection = FeedDefinition.SelectionOf(query);
        while (heads.Count < FeedReader.BatchMax && bytes < ListBytesMax && cursor.Next(FeedReader.BatchMax - heads.Count) is { } request)
        {
            var page = await ReadHeadsAsync(request, cancellationToken);
            if (StateCursor.HasStates(request))
                heads.AddRange(page.Listed().Where(head => selection.MayHave(head.Log)));
            silent.UnionWith(page.Silent);
            bytes += page.Page.Registers.Sum(PageCodec.SizeOf);
            cursor.Pass(request, page.Page);
        }
        return (heads, silent, cursor.Token);
    }

    /// <summary>Ends when one of the stores has a further note or fails, or after some seconds.</summary>
    public Task AwaitNoteAsync(FeedNotes last) =>
        Task.WhenAny(last.Stores.Select(store => TryAsync(store.Key, node => node.AwaitNoteAsync(store.Value.Upto.Number))));

    /// <summary>Tells nodes that a reader is gone. One that misses it drops the reader when it lags too far.</summary>
    public Task DropAsync(IEnumerable<string> nodes, string reader) =>
        Task.WhenAll(nodes.Select(name => TryAsync(name, node => node.DropAsync(reader))));

    private Task<bool> TryAsync(string node, Func<IFeedService, Task> call) =>
        NodeCalls.TellAsync(node, _ => call(At(node)), 2 * FeedService.LongPollMax, time);

    private async Task<T> AskAsync<T>(Func<IFeedService, Task<T>> call, CancellationToken cancellationToken)
    {
        var node = _node ??= silo.Host?.Name
            ?? (await silo.Inspector.GetNodesAsync(cancellationToken))
                .Shuffle()
                .MaxBy(each => each is { Answers: true, Problem: null })!
                .Node;
        var reply = await NodeCalls.AskAsync(node, _ => call(At(node)), FeedService.LongPollMax, time, cancellationToken);
        if (reply.Problem is not { } problem)
            return reply.Value!;
        _node = null;
        throw new NoQuorumException(problem, inner: reply.Failure);
    }
}
