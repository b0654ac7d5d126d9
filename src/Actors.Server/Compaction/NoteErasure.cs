using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Compaction;

/// <summary>Deletes the notes of changes that name purged states, so that a compaction removes these ids from the files too.</summary>
/// <remarks>It looks the node up only when it runs: a guest has this service too, and must make no node.</remarks>
internal sealed class NoteErasure(IServiceProvider services, [OwnClock] TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private volatile string? _doing,
        _overtaken;

    /// <summary>What it waits for; null if nothing.</summary>
    public string? Doing => _doing;

    /// <summary>Names the readers for which the last run has waited in vain; null if there were none.</summary>
    public string? Overtaken => _overtaken;

    /// <param name="timeout">How long readers get to pass the last purge. One that does not must read everything again.</param>
    /// <exception cref="Protocol.Node.StoreException">Some of them may be left.</exception>
    public async Task RunAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var (node, began) = (services.GetRequiredService<RegisterHost>().Node, time.GetTimestamp());
        _overtaken = null;
        // A store that does not vote can still be compacted.
        if (node.Inspect(NodeKeys.OwnChanges).Chosen is null)
            return;
        var upto = await node.AskAcceptorsAsync(acceptors => acceptors.OpenNotes().LastPurge);
        try
        {
            while (await FindLateAsync(node, upto) is [_, ..] readers)
            {
                if (timeout - time.GetElapsedTime(began) is not { Ticks: > 0 } left)
                {
                    _overtaken = $"It has waited in vain for {readers}. A follower then takes a full backup, and a feed runs a backfill.";
                    break;
                }
                _doing = $"waits up to {left.TotalSeconds:N0} s for {readers}, which may be stopped, to read which states are gone";
                await Task.Delay(Pause, time, cancellationToken);
            }
        }
        finally
        {
            _doing = null;
        }
        while (!await node.AskAcceptorsAsync(acceptors => acceptors.OpenNotes().Erase(upto)))
            cancellationToken.ThrowIfCancellationRequested();
    }

    /// <summary>The readers that have not passed a note, for people; empty if there are none.</summary>
    private static Task<string> FindLateAsync(PaxosNode node, long upto) =>
        node.AskAcceptorsAsync(acceptors =>
            string.Join(" and ", from reader in acceptors.OpenNotes().Readers where reader.Value.Number < upto select NameOf(reader.Key))
        );

    private static string NameOf(string reader) =>
        reader.Split('/', 2) switch
        {
            ["backup", _] => "the follower of a continuous backup (option --follow of 'actors backup')",
            ["feed", var feed] => $"the feed '{feed}'",
            _ => reader,
        };
}
