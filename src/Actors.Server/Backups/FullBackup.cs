using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;
using Actors.Server.Transport;

namespace Actors.Server.Backups;

/// <summary>All registers of a cut: see <see cref="BackupPages.Merge"/> and <see cref="FloorFilter"/>. Its caller may go back.</summary>
internal sealed class FullBackup(Cut cut, NodeRequests requests) : BackupState(cut, requests)
{
    private readonly string _node = requests.Node;
    private readonly OpenRegisters? _open = cut.Request is null ? null : new(cut.Layout, []);

    // The floors that were last read. They mostly serve the next page too, unless a source has dropped out: a caller that goes back may
    // get lower floors then.
    private (RegisterKey After, StorePage Page, int Sources)? _floors;

    /// <summary>Whether this node is a source, and an acceptor of every register.</summary>
    private bool HasAllRegisters => Cut.Layout.AcceptorsOfAll is not null && Sources.Contains(_node);

    protected override async Task<byte[]?> ReadInTurnAsync(RegisterKey? after, CancellationToken cancellationToken)
    {
        var page = await CopyAsync(after, cancellationToken) ?? PageCodec.Encode(await MergeAsync(after, cancellationToken));
        if (_open is not null && PageCodec.DecodeHeader(page, out _, out _).Upto is null)
            Position = new(Cut.Layout.Epoch, Cut.Generation, Cut.CursorsOf(Sources), _open.Keys, IsProvisional: false);
        return page;
    }

    /// <summary>This node's <see cref="UndecodedPage"/>; null unless all other sources confirm the page.</summary>
    private async Task<byte[]?> CopyAsync(RegisterKey? after, CancellationToken cancellationToken)
    {
        if (!HasAllRegisters || Cut.Stores.Values.Any(store => store.Generation != Cut.Generation))
            return null;
        var answers = await AskSourcesAsync(new(Id, after?.Value, Whole: _node, IsUndecoded: true), cancellationToken);
        var hashes = answers.Where(answer => answer.Key != _node).Select(answer => answer.Value);
        return answers.TryGetValue(_node, out var page) && UndecodedPage.IsConfirmed(page, hashes) ? page : null;
    }

    private async Task<StorePage> MergeAsync(RegisterKey? after, CancellationToken cancellationToken)
    {
        var sources = await AskForDigestsAsync(new(Id, after?.Value), cancellationToken);
        var filter = new FloorFilter(after, BackupPages.Merge(Cut.Layout, sources));
        if (_floors is { } last && last.Sources == Sources.Count)
            filter.Take(last.After, last.Page);
        while (filter.After is { } from)
        {
            var floors = BackupPages.Merge(Cut.Layout, await AskAsync(new(Id, from.Value), cancellationToken));
            filter.Take(from, floors);
            _floors = (from, floors, Sources.Count);
        }
        var page = filter.Page;
        _open?.Take(sources, page);
        return page;
    }

    /// <summary>Has the other nodes send <see cref="PageDigests"/>, and asks again if this node lacks a value. Most pages of an increment
    /// would be read twice, because they have the writes that are under way.</summary>
    private async Task<Dictionary<string, StorePage>> AskForDigestsAsync(FrozenPageRequest request, CancellationToken cancellationToken)
    {
        if (!HasAllRegisters)
            return await AskAsync(request, cancellationToken);
        var pages = await AskAsync(request with { Whole = _node }, cancellationToken);
        foreach (var node in Sources.Where(node => node != _node))
            if (pages.TryGetValue(_node, out var own) && PageDigests.Resolve(pages[node], own) is { } resolved)
                pages[node] = resolved;
            else
                return await AskAsync(request, cancellationToken);
        return pages;
    }
}
