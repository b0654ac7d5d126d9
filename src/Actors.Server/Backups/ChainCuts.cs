using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Server.Transport;

namespace Actors.Server.Backups;

/// <summary>Begins the backups of chains. The follower keeps the position of its chain, so any node can make the next cut.</summary>
/// <param name="backups">Makes the cuts.</param>
/// <param name="requests">Asks the nodes.</param>
/// <param name="own">This node's own part in backups.</param>
/// <param name="identify">Finds the id of this cluster's setup; throws <see cref="ClusteringException"/> if it cannot be backed up
/// now.</param>
internal sealed class ChainCuts(ClusterBackups backups, NodeRequests requests, BackupNode own, Func<Task<Guid>> identify)
{
    /// <summary>This node holds the changed keys of an increment in memory.</summary>
    private const int ChangesMax = 1_000_000;

    /// <summary>Is told what a follower reports.</summary>
    public Func<FollowerReport, Task> OnReport { get; init; } = _ => Task.CompletedTask;

    /// <exception cref="ClusteringException">There is no cut now; a later attempt may succeed.</exception>
    public async Task<BegunCut> BeginAsync(CutRequest request, CancellationToken cancellationToken)
    {
        var (cluster, layout) = (await identify(), own.Layout);
        var timeline = await own.AskAsync(timeline => timeline.ReadAsync(cancellationToken));
        var isOther = (request.Cluster ?? cluster) != cluster || (request.Timeline ?? timeline.Id) != timeline.Id;
        RequireDirectory(timeline, isOther, request.Timelines ?? []);
        if (isOther && request.Parent is not null)
            return new(
                cluster,
                NeedsBase: timeline.Parent is null
                    ? "The last backup belongs to another timeline."
                    : "The cluster was restored from a backup."
            );
        OnReport(request.Report ?? new()).Ignore();
        // This also keeps a node that hangs from prolonging the pause of the others.
        var advance = new AdvanceRequest(request.Chain, request.Parent?.Cursors, request.Ended);
        var (voters, problems) = await backups.AdvanceAsync(layout.Nodes, advance, cancellationToken);
        if (!layout.Covers(voters.Keys))
            throw BackupState.TooFew(problems);
        if (request.Parent is not { } parent)
        {
            var cut = await backups.CutAsync(request, voters.Keys, cut => cut.Stores.Count == voters.Count, cancellationToken);
            var start = new ChainPosition(cut.Layout.Epoch, cut.Generation, cut.CursorsOf(cut.Stores.Keys), [], IsProvisional: true);
            backups.Keep(new FullBackup(cut, requests));
            return Answer(cut) with { Start = start };
        }
        var (next, needsBase) = await ContinueAsync(request, parent, voters, cancellationToken);
        return Answer(next) with { NeedsBase = needsBase };

        BegunCut Answer(Cut? made) => new(cluster, made is null ? null : made.Header with { Timeline = timeline }, Clocks: made?.Clocks);
    }

    /// <summary>Keeps a wiped cluster and a drill out of the directory with the real backups.</summary>
    /// <param name="isOther">Whether the follower's last chain is of another timeline.</param>
    private static void RequireDirectory(Timeline own, bool isOther, IReadOnlyList<Timeline> there)
    {
        if (own.IsDrill && (isOther || there.Any(other => other.Id != own.Id)))
            throw new ClusteringException(
                "This cluster is a restore drill, and cannot continue the backups in the directory. Check the follower's --node. "
                    + "If the drill is to replace production, run 'actors promote'."
            );
        if (isOther && own.Parent is null && there.All(other => other.Cluster != own.Cluster))
            throw new ClusteringException(
                "The directory has the backups of another cluster. Restore them into this one, or give it a directory of its own."
            );
    }

    private async Task<(Cut? Cut, string? NeedsBase)> ContinueAsync(
        CutRequest request,
        ChainPosition parent,
        Dictionary<string, StorePlace> voters,
        CancellationToken cancellationToken
    )
    {
        var sources = voters.Where(voter => voter.Value.Cursor is not null).ToDictionary();
        string[] strangers = [.. voters.Keys.Except(sources.Keys)];
        var gap = strangers is [] ? null : WhyNoSource(parent, strangers);
        if (RefusalOf(own.Layout, sources) is { } refusal)
            return (null, own.Layout.Epoch == parent.Epoch ? gap ?? refusal : refusal);
        var cut = await backups.CutAsync(request, sources.Keys, cut => RefusalOf(cut.Layout, cut.Stores) is null, cancellationToken);
        HashSet<string>? changed = null;
        try
        {
            changed = RefusalOf(cut.Layout, cut.Stores) is { } late
                ? throw new ClusteringException(late)
                : await ReadNotesAsync(cut, parent, cancellationToken);
        }
        finally
        {
            if (changed is null)
                backups.Abandon(cut.Id);
        }
        if (changed is null)
            return (null, $"More than {ChangesMax:N0} states and registers have changed since the last backup.");
        var cursors = parent.Cursors.ExceptBy(strangers, cursor => cursor.Key).ToDictionary();
        backups.Keep(new IncrementalBackup(cut, requests, parent with { Cursors = cursors }, changed));
        return (cut, gap);

        string? RefusalOf(ClusterLayout layout, IReadOnlyDictionary<string, StorePlace> stores) =>
            parent.Refusal(layout, [.. stores.Keys], stores.Values.Max(store => (long?)store.Generation) ?? 0);
    }

    private static string WhyNoSource(ChainPosition parent, string[] nodes) =>
        nodes.Where(parent.Cursors.ContainsKey).ToArray() is [_, ..] dropped
            ? $"The change logs on {string.Join(", ", dropped)} do not reach back to the last backup: they have overflowed, a compaction "
                + "has erased them, or later files of the chain are lost."
            : $"The chain does not cover the store of {string.Join(", ", nodes)}: a node was missing during its full backup, or since.";

    /// <summary>What any source has changed between its cursor and the cut; null if that is too much.</summary>
    private async Task<HashSet<string>?> ReadNotesAsync(Cut cut, ChainPosition parent, CancellationToken cancellationToken)
    {
        var changed = new HashSet<string>();
        foreach (var (node, upto) in cut.CursorsOf(cut.Stores.Keys))
            for (var after = parent.Cursors[node]; after.Number < upto.Number; )
            {
                var body = JsonSerializer.SerializeToUtf8Bytes(new(after, upto.Number), WireJson.Default.NotesRequest);
                var (answers, problems) = await requests.AskAsync([node], Wire.ChainNotes, body, NodeRequests.AnswerMax, cancellationToken);
                var page = WireJson.Read(answers.GetValueOrDefault(node) ?? throw BackupState.TooFew(problems), WireJson.Default.NotePage);
                changed.UnionWith(page.Changed);
                after = page.Upto;
                if (changed.Count > ChangesMax)
                    return null;
            }
        return changed;
    }
}
