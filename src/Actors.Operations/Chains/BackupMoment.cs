using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Upgrades;

namespace Actors.Operations;

/// <summary>A moment that can be restored: a full backup, or an increment with the files before it.</summary>
/// <param name="path">Its own file.</param>
/// <param name="header">That of the file.</param>
/// <param name="link">That of the file; null for a single backup.</param>
/// <param name="bytes">The size of the file.</param>
/// <param name="parent">The moment that it continues; null for a full backup.</param>
internal sealed class BackupMoment(string path, BackupHeader header, ChainLink? link, long bytes, BackupMoment? parent) : IBackup
{
    private const int PageBytes = 256 * 1024;

    /// <inheritdoc cref="BackupMoment" path="/param[@name='path']"/>
    public string Path => path;

    /// <inheritdoc cref="RestoreRecord.MomentOf"/>
    public string Id { get; } = RestoreRecord.MomentOf(header.Id);

    /// <summary>Null for a single backup.</summary>
    public BackupChain? Chain { get; init; }

    /// <summary>Null for a single backup of release 0.5 or earlier.</summary>
    public Timeline? Timeline
    {
        get => Chain?.Timeline ?? field;
        private set;
    } = header.Timeline;

    /// <inheritdoc cref="BackupHeader.Epoch"/>
    public long Epoch { get; } = header.Epoch;

    /// <inheritdoc cref="BackupHeader.Sequences"/>
    public IReadOnlyDictionary<string, long>? Sequences { get; } = header.Sequences;

    /// <inheritdoc cref="ChainPosition.Cursors"/>
    public IReadOnlyDictionary<string, NoteCursor>? Cursors { get; init; }

    /// <inheritdoc cref="BackupHeader.TakenAt"/>
    public DateTimeOffset TakenAt { get; } = header.TakenAt;

    /// <inheritdoc cref="BackupHeader.Format"/>
    public int Format { get; } = header.Format;

    /// <inheritdoc cref="BackupHeader.Stores"/>
    public IReadOnlyList<Guid>? Stores { get; } = header.Stores;

    /// <inheritdoc cref="BackupMoment" path="/param[@name='link']"/>
    public ChainLink? Link => link;

    /// <inheritdoc cref="ChainLink.Number"/>
    public int Number => link?.Number ?? 0;

    /// <inheritdoc cref="BackupMoment" path="/param[@name='bytes']"/>
    public long Bytes { get; } = bytes;

    /// <inheritdoc cref="BackupMoment" path="/param[@name='parent']"/>
    public BackupMoment? Parent { get; } = parent;

    /// <summary>The size of all its files.</summary>
    public long? Size { get; } = bytes + (parent?.Size ?? 0);

    /// <summary>Reads the beginning of a single backup, or of a chain's full backup by itself.</summary>
    /// <exception cref="BackupException">The file is no such backup.</exception>
    public static async Task<BackupMoment> ReadSingleAsync(string path, CancellationToken cancellationToken)
    {
        var file = (await BackupFile.OpenAsync(path, cancellationToken)).RequireFull();
        var moment = new BackupMoment(path, file.Header, file.Link, new FileInfo(path).Length, null);
        moment.Timeline ??= await moment.FindTimelineAsync(cancellationToken);
        return moment;
    }

    /// <summary>The timeline in the registers of the moment's own file; null if the file lacks it, or is damaged there.</summary>
    public async Task<Timeline?> FindTimelineAsync(CancellationToken cancellationToken)
    {
        if (!EarlierFormats.HasLineages(Format))
            return null;
        try
        {
            using var file = await BackupFile.OpenAsync(path, cancellationToken);
            return await file.FindTimelineAsync(cancellationToken);
        }
        catch (BackupException)
        {
            return null;
        }
    }

    /// <summary>The time and the id.</summary>
    public override string ToString() => $"{Moments.Show(TakenAt)} (moment {Id})";

    /// <summary>Opens the full backup of this moment.</summary>
    /// <inheritdoc/>
    public async Task<IBackupPages> OpenAsync(CancellationToken cancellationToken)
    {
        var files = new List<(BackupMoment Moment, BackupFile File)>();
        foreach (var moment in Line())
            files.Add((moment, await BackupFile.OpenAsync(moment.Path, cancellationToken)));
        return files is [var single] ? single.File : new Folded(files);
    }

    /// <summary>Opens only its own file: see <see cref="ChainFold"/>.</summary>
    /// <exception cref="BackupException">It cannot be read.</exception>
    public async Task<IBackupPages> OpenOwnAsync(CancellationToken cancellationToken) =>
        await BackupFile.OpenAsync(path, cancellationToken);

    /// <inheritdoc/>
    public async Task<long> VerifyAsync(IProgress<BackupProgress>? progress, CancellationToken cancellationToken)
    {
        var registers = 0L;
        foreach (var moment in Line())
        {
            var own = await moment.ExplainAsync(
                BackupFiles.VerifyAsync(moment.Path, moment.Number == 0 ? progress : null, cancellationToken)
            );
            registers = Math.Max(registers, own.Registers);
        }
        return registers;
    }

    /// <summary>What is left of a chain whose next file is bad.</summary>
    public static string RestUpTo(BackupMoment? last) =>
        last is null ? "Nothing of this chain can be restored." : $"The last moment of this chain that can be restored is {last}.";

    private Stack<BackupMoment> Line()
    {
        var line = new Stack<BackupMoment>();
        for (var moment = this; moment is not null; moment = moment.Parent)
            line.Push(moment);
        return line;
    }

    private async Task<T> ExplainAsync<T>(Task<T> reading)
    {
        try
        {
            return await reading;
        }
        catch (BackupException exception) when (link is not null)
        {
            throw new BackupException($"{exception.Message} {RestUpTo(Parent)}", exception);
        }
    }

    private sealed class Folded(List<(BackupMoment Moment, BackupFile File)> files) : IBackupPages
    {
        private readonly ChainFold _fold = new(files.Count, PageBytes);

        public BackupHeader Header => files[^1].File.Header;

        public long Bytes { get; private set; } = files.Sum(each => each.File.Bytes);

        public async Task<StorePage> ReadAsync(CancellationToken cancellationToken)
        {
            while (true)
            {
                if (_fold.Next() is { } page)
                    return page;
                var (moment, file) = files[_fold.Needs];
                var before = file.Bytes;
                using (moment.Number == 0 ? null : file)
                    _fold.Give(await moment.ExplainAsync(file.ReadAsync(cancellationToken)));
                Bytes += file.Bytes - before;
            }
        }

        public void Dispose() => files[0].File.Dispose();
    }
}
