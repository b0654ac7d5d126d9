using Actors.GrainState.Versions;
using Actors.Protocol.Log;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;

namespace Actors.Operations;

/// <summary>Writes a backup of what is left of a cluster that has lost a majority of its nodes for good.</summary>
/// <param name="directories">The data directories of the nodes that are left.</param>
/// <param name="progress">Told how far it is; null if it does not matter.</param>
/// <param name="time">The clock.</param>
internal sealed class RecoverJob(IReadOnlyList<string> directories, IProgress<BackupProgress>? progress, TimeProvider time)
{
    private const int PageRegistersMax = 4096;

    /// <summary>Writes it.</summary>
    /// <param name="backup">Gets the backup.</param>
    /// <param name="cancellationToken">Interrupts it.</param>
    /// <exception cref="BackupException">The directories cannot be used.</exception>
    public async Task<Recovery> WriteAsync(Stream backup, CancellationToken cancellationToken)
    {
        using var left = new StoresLeft(directories);
        var (owner, now) = (left.Owner, time.GetUtcNow());
        var header = new BackupHeader(
            Guid.NewGuid(),
            now,
            owner.Nodes,
            owner.Acceptors,
            owner.Epoch,
            owner.Format,
            RecoveryLosses.KeyAt(now).Value
        );
        var written = new Written(await BackupFile.CreateAsync(backup, header, cancellationToken));
        var (lost, states) = (new LostSlots(left.FloorOf), new IncompleteStateFilter());
        foreach (var page in left.Read())
        foreach (var part in states.Take(lost.Close(page.Registers)).Chunk(PageRegistersMax))
        {
            await WriteAsync(new StorePage(part, part[^1].Key));
            progress?.Report(written.Progress(page.Total));
        }
        string[] gone = [.. owner.Nodes.Except(left.Nodes)];
        var losses = new RecoveryLosses
        {
            At = now,
            From = left.Nodes,
            Lost = gone,
            LostRegisters = Shares.OnlyOn(owner.ToLayout(), gone),
            WithoutStates = left.WithoutStates,
            Damaged = left.Damaged,
            DamagedRanges = left.DamagedRanges,
            LostSlots = lost.Entries,
        };
        // All logs have ended, so it does not matter that this register is not in the order of the keys.
        await WriteAsync(new StorePage([losses.ToRegister()], null));
        return new Recovery(written.Summary, losses);

        async Task WriteAsync(StorePage page)
        {
            await written.File.WriteAsync(PageCodec.Encode(page), cancellationToken);
            written = written.And(page);
        }
    }
}
