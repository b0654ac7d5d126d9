using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Server.Backups;

/// <summary>What has changed between two cuts: see <see cref="Increment"/>. It is read once, forwards, from all its sources. After any
/// failure, a new cut costs less than going on.</summary>
internal sealed class IncrementalBackup(Cut cut, NodeRequests requests, ChainPosition parent, IEnumerable<string> changed)
    : BackupState(cut, requests)
{
    private readonly Increment _increment = new(cut.Layout, parent, [.. cut.Stores.Keys], changed);

    protected override async Task<byte[]?> ReadInTurnAsync(RegisterKey? after, CancellationToken cancellationToken)
    {
        if (after != _increment.After || Position is not null)
            return null;
        string[][] spans =
        [
            .. _increment.Spans.Select(span => span.First == span.Last ? [span.First.Value] : new[] { span.First.Value, span.Last.Value }),
        ];
        var pages = await AskAsync(new(Id, after?.Value, spans), cancellationToken);
        if (pages.Count < Cut.Stores.Count)
            return null;
        var page = _increment.Take(pages);
        if (page.Upto is null)
            Position = parent.After(Cut.CursorsOf(Sources), Cut.Generation, _increment.Open);
        return PageCodec.Encode(page);
    }
}
