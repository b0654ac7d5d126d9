using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Transport;

namespace Actors.Server.Backups;

/// <summary>A moment at which some nodes have paused together, and frozen their stores.</summary>
/// <param name="Id">The id under which they keep them.</param>
/// <param name="Layout">The layout of the frozen nodes.</param>
/// <param name="Clocks">By node, its time just before the pause.</param>
/// <param name="Stores">By node. Only for a chain do they say where they stand.</param>
/// <param name="Request">What the follower of a chain has asked for; null for a single backup.</param>
internal sealed record Cut(
    Guid Id,
    ClusterLayout Layout,
    IReadOnlyDictionary<string, DateTimeOffset> Clocks,
    IReadOnlyDictionary<string, StorePlace> Stores,
    CutRequest? Request
)
{
    public DateTimeOffset TakenAt => ClockVote.Of(Clocks).Time;

    public long Generation => Stores.Values.Max(store => store.Generation);

    public BackupHeader Header =>
        new(
            Id,
            TakenAt,
            Layout.Nodes,
            Layout.Quorums.Acceptors,
            Layout.Epoch,
            Layout.Format,
            Stores: [.. Stores.Values.Select(store => store.Id).OfType<Guid>()],
            Sequences: Stores.Values.All(store => store.Sequence is not null)
                ? Stores.ToDictionary(store => store.Key, store => store.Value.Sequence!.Value)
                : null
        );

    public Dictionary<string, NoteCursor> CursorsOf(IEnumerable<string> nodes) =>
        nodes.ToDictionary(node => node, node => Stores[node].Cursor!.Value);
}

/// <summary>A backup that this node makes from the frozen stores of a cut.</summary>
internal abstract class BackupState(Cut cut, NodeRequests requests)
{
    private readonly SemaphoreSlim _turn = new(1);

    // That of all its pages, even if the only node that is in it drops out; null before the first page.
    private StoreGeneration? _generation;

    public Guid Id => cut.Id;

    public Cut Cut => cut;

    /// <summary>The nodes whose states it contains. A node that was missing once stays out.</summary>
    public IReadOnlyCollection<string> Sources { get; private set; } = [.. cut.Stores.Keys];

    /// <summary>Where its chain stands after it; null before its last page, and for a single backup.</summary>
    public ChainPosition? Position { get; protected set; }

    /// <summary>Reads the encoded page after a key; null if the backup cannot go on there.</summary>
    /// <exception cref="ClusteringException">Too few nodes have their frozen states.</exception>
    public async Task<byte[]?> ReadAsync(RegisterKey? after, CancellationToken cancellationToken)
    {
        // A caller that has given up may ask again while its first request still runs.
        await _turn.WaitAsync(cancellationToken);
        try
        {
            return await ReadInTurnAsync(after, cancellationToken);
        }
        finally
        {
            _turn.Release();
        }
    }

    public static ClusteringException TooFew(IEnumerable<string> problems) =>
        new($"Too few nodes take part in the backup. {string.Join(" ", problems)}");

    /// <inheritdoc cref="ReadAsync"/>
    protected abstract Task<byte[]?> ReadInTurnAsync(RegisterKey? after, CancellationToken cancellationToken);

    /// <summary>The page of each source, in one generation.</summary>
    /// <inheritdoc cref="ReadAsync" path="/exception"/>
    protected async Task<Dictionary<string, StorePage>> AskAsync(FrozenPageRequest request, CancellationToken cancellationToken)
    {
        var answers = await AskSourcesAsync(request, cancellationToken);
        var pages = answers.ToDictionary(answer => answer.Key, answer => PageCodec.Decode(answer.Value));
        pages = (_generation ??= StoreGeneration.LatestOf(pages.Values)).Advance(pages);
        Sources = [.. pages.Keys];
        return pages;
    }

    /// <summary>The answer of each source. A source that does not answer drops out.</summary>
    /// <inheritdoc cref="ReadAsync" path="/exception"/>
    protected async Task<IReadOnlyDictionary<string, byte[]>> AskSourcesAsync(
        FrozenPageRequest request,
        CancellationToken cancellationToken
    )
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(request, WireJson.Default.FrozenPageRequest);
        var (answers, problems) = await requests.AskAsync(Sources, Wire.FrozenPage, body, NodeRequests.AnswerMax, cancellationToken);
        if (!cut.Layout.Covers(answers.Keys))
            throw TooFew(problems);
        Sources = [.. answers.Keys];
        return answers;
    }
}
