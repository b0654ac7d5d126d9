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

    private volatile string? _doing;

    /// <summary>What it waits for; null if nothing.</summary>
    public string? Doing => _doing;

    /// <param name="timeout">How long readers get to pass the last purge. One that does not must read everything again.</param>
    /// <exception cref="Protocol.Node.StoreException">Some of them may be left.</exception>
    public async Task RunAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var (node, began) = (services.GetRequiredService<RegisterHost>().Node, time.GetTimestamp());
        // A store that does not vote can still be compacted.
        if (node.Inspect(NodeKeys.OwnChanges).Chosen is null)
            return;
        var upto = await node.AskAcceptorsAsync(acceptors => acceptors.OpenNotes().LastPurge);
        try
        {
            while (await FindLateAsync(node, upto) is { } reader && timeout - time.GetElapsedTime(began) is { Ticks: > 0 } left)
            {
                _doing = $"waits up to {left.TotalSeconds:N0} s until {reader} has read which states are gone";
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

    private static Task<string?> FindLateAsync(PaxosNode node, long upto) =>
        node.AskAcceptorsAsync<string?>(acceptors =>
            acceptors.OpenNotes().Readers.FirstOrDefault(reader => reader.Value.Number < upto).Key
        );
}
