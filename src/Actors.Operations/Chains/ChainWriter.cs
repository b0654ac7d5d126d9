using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <summary>Writes the files of chains. Each call throws <see cref="BackupException"/> or <see cref="UnreachableException"/> if there is no
/// new file.</summary>
/// <param name="options">Those of the follower.</param>
/// <param name="events">Told what happens.</param>
/// <param name="time">The clock.</param>
internal sealed class ChainWriter(ContinuousBackupOptions options, IProgress<BackupEvent>? events, TimeProvider time)
    : IProgress<BackupProgress>
{
    /// <summary>A restore holds one page of each increment in memory.</summary>
    private const int PageBytes = 8 * 1024;

    /// <summary>Writes the beginning of a base, so that increments can follow it.</summary>
    public async Task<BackupChain> BeginAsync(string directory, Guid id, BegunCut cut, string reason, CancellationToken cancellationToken)
    {
        var chain = new BackupChain(ChainFolder.Create(directory, cut.Header!.TakenAt));
        var link = new ChainLink(id, cut.Cluster, 0, options.Every, Start: cut.Start, Reason: reason);
        try
        {
            await using var file = new WholeFile(chain.Folder.PathOf(0)).Open();
            chain.Begin(await BackupFile.CreateAsync(file, cut.Header, cancellationToken, link));
        }
        catch
        {
            chain.Folder.Delete();
            throw;
        }
        events?.Report(new(BackupEventKind.Begun, $"A full backup begins in {chain.Folder.Path}. {reason}"));
        return chain;
    }

    /// <summary>Writes the rest of a base, and reads it back: it is about to replace an older chain.</summary>
    public async Task<(BackupFile File, ChainPosition Position)> FinishAsync(
        IBackupNode node,
        string path,
        CancellationToken cancellationToken
    )
    {
        var job = new BackupJob(node, this, time) { BytesPerSecond = options.BytesPerSecond };
        var (written, position) = await new WholeFile(path) { Resumes = true }.WriteAsync(async stream =>
        {
            var copied = await job.CopyAsync(await job.GoOnAsync(stream, cancellationToken) ?? throw Dropped(), cancellationToken);
            var end = await EndAsync(node, copied.File, cancellationToken);
            stream.Position = 0;
            await BackupFiles.VerifyAsync(stream, progress: null, cancellationToken);
            return (copied, end);
        });
        await job.EndAsync(written.File.Header.Id, cancellationToken);
        return (written.File, position);
    }

    /// <summary>Adds an increment to a chain.</summary>
    public async Task AppendAsync(IBackupNode node, BackupChain chain, BackupHeader header, CancellationToken cancellationToken)
    {
        var first = chain.Files[0].Link!;
        var link = new ChainLink(first.Chain, first.Cluster, chain.Files.Count, options.Every, chain.End!.Value.Hash);
        var (written, position) = await new WholeFile(chain.Folder.PathOf(link.Number)).WriteAsync(async stream =>
        {
            var file = await BackupFile.CreateAsync(stream, header, cancellationToken, link);
            StorePage? page = null;
            do
            {
                page = PageCodec.Decode(await node.ReadBackupAsync(header.Id, page?.Upto?.Value, cancellationToken) ?? throw Dropped());
                foreach (var part in Split(page))
                    await file.WriteAsync(PageCodec.Encode(part), cancellationToken);
            } while (page.Upto is not null);
            return (file, await EndAsync(node, file, cancellationToken));
        });
        chain.Add(written, position);
        await new BackupJob(node, null, time).EndAsync(header.Id, cancellationToken);
        Tell(chain.Files[^1]);
    }

    /// <summary>Reports a new file.</summary>
    public void Tell(BackupMoment file) =>
        events?.Report(
            new(
                file.Number == 0 ? BackupEventKind.Full : BackupEventKind.Increment,
                $"{file.Path}: {Moments.Show(file.TakenAt)}, {Amounts.OfBytes(file.Bytes)}, moment {file.Id}."
            )
            {
                File = file.Path,
                Moment = file.Id,
                TakenAt = file.TakenAt,
                Bytes = file.Bytes,
            }
        );

    void IProgress<BackupProgress>.Report(BackupProgress value) => events?.Report(new(BackupEventKind.Progress, $"Full backup: {value}"));

    private static async Task<ChainPosition> EndAsync(IBackupNode node, BackupFile file, CancellationToken cancellationToken)
    {
        var position = await node.FindPositionAsync(file.Header.Id, cancellationToken) ?? throw Dropped();
        await file.WriteEndAsync(position, cancellationToken);
        return position;
    }

    private static IEnumerable<StorePage> Split(StorePage page)
    {
        var (rows, first, bytes) = (page.Registers.ToArray(), 0, 0);
        for (var next = 1; next < rows.Length; next++)
            if ((bytes += PageCodec.SizeOf(rows[next - 1])) + PageCodec.SizeOf(rows[next]) > PageBytes)
            {
                yield return new(rows[first..next], rows[next - 1].Key);
                (first, bytes) = (next, 0);
            }
        yield return new(rows[first..], page.Upto);
    }

    private static BackupException Dropped() => new("The cluster has dropped the backup that was being read, as when a node restarts.");
}
