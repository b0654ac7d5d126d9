using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <summary>A chain as its folder has it, up to the first file that is missing, bad or foreign.</summary>
internal sealed class BackupChain(ChainFolder folder)
{
    private readonly List<BackupMoment> _files = [];
    private ChainPosition? _whole;

    public ChainFolder Folder => folder;

    /// <summary>Its good files. The base is the first, also while it is being written.</summary>
    public IReadOnlyList<BackupMoment> Files => _files;

    /// <summary>What can be restored: nothing before the base is whole.</summary>
    public IReadOnlyList<BackupMoment> Moments => _whole is null ? [] : _files;

    /// <summary>What the next increment continues; null without a base.</summary>
    public (ChainPosition Position, string Hash)? End { get; private set; }

    /// <summary>Names the first bad file; null if there is none.</summary>
    public string? Problem { get; private set; }

    /// <summary>Whether the <see cref="Problem"/> is only that this user may not read the file.</summary>
    public bool IsDenied { get; private set; }

    /// <summary>Whether its base is being written, or was given up.</summary>
    public bool IsUnfinished => _whole is null && Problem is null;

    public DateTimeOffset BeganAt => _files is [var first, ..] ? first.TakenAt : folder.NamedAt ?? default;

    /// <summary>The last file whose ends can be read, also beyond a bad file; null if there is none.</summary>
    public BackupMoment? Last { get; private set; }

    /// <summary>The timeline that the chain's files show; null if a chain of 0.6 is too short or too damaged for that.</summary>
    public Timeline? OwnTimeline { get; private set; }

    /// <summary>The same, or else what <see cref="BackupCatalog"/> assumes. Null only without <see cref="Last"/>.</summary>
    public Timeline? Timeline
    {
        get => OwnTimeline ?? field;
        set;
    }

    /// <summary>Whether this process has read all checksums of the chain, or has written its files, and has found no fault.</summary>
    public bool IsIntact
    {
        get => field && Problem is null;
        set;
    }

    /// <summary>Reads the beginning and the end of each file.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="verify">Checks the rest of a file; null to trust it.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    public static async Task<BackupChain> ReadAsync(ChainFolder folder, Func<string, Task>? verify, CancellationToken cancellationToken)
    {
        var (chain, numbers) = (new BackupChain(folder) { IsIntact = verify is not null }, folder.Numbers);
        var last = numbers is [] ? null : await TryReadAsync(folder.PathOf(numbers[^1]), cancellationToken);
        if (numbers is [] || (numbers[0] > 0 && last?.Position.IsProvisional == true))
            return new(folder);
        try
        {
            while (chain._files.Count <= numbers[^1])
                await chain.ReadNextAsync(verify, cancellationToken);
        }
        catch (BackupException) when (numbers.Except(folder.Numbers).Any())
        {
            // A follower is deleting it.
            return await ReadAsync(folder, verify, cancellationToken);
        }
        catch (BackupException exception)
        {
            var good = chain.Moments.LastOrDefault();
            if (last is var (file, position) && (good is null || file.Link!.Chain == good.Link!.Chain))
                chain.NoteLast(file, position, parent: null);
            var upto = chain.Last?.Number == numbers[^1] ? $", up to {chain.Last}" : "";
            var lost = Amounts.Of(numbers[^1] + 1 - chain.Moments.Count, "moment");
            chain.IsDenied = FileRights.AreMissing(exception);
            chain.Problem = chain.IsDenied
                ? FileRights.Explain(exception)
                : $"{exception.Message} {BackupMoment.RestUpTo(good)} Lost: {lost}{upto}.";
        }
        await chain.IdentifyAsync(cancellationToken);
        return chain;
    }

    /// <summary>Finds the timeline of a chain that nodes of 0.6 have cut. A new cluster may draw its identity after the base.</summary>
    public async Task IdentifyAsync(CancellationToken cancellationToken)
    {
        foreach (var moment in Moments.TakeWhile(_ => OwnTimeline is null))
            OwnTimeline = await moment.FindTimelineAsync(cancellationToken);
    }

    /// <summary>Reads an unfinished chain. Only its follower may: another reader would keep it from locking the base.</summary>
    /// <returns>Whether it can be continued.</returns>
    public async Task<bool> TryResumeAsync(CancellationToken cancellationToken)
    {
        try
        {
            Begin(await OpenAsync(folder.PathOf(0) + WholeFile.Ending, cancellationToken));
            for (var last = folder.Numbers.LastOrDefault(); _files.Count <= last; )
                await ReadNextAsync(verify: null, cancellationToken);
            return true;
        }
        catch (BackupException)
        {
            return false;
        }
    }

    /// <summary>Takes a base of which only the beginning is read or written.</summary>
    public void Begin(BackupFile file) => Add(file, file.Link?.Start ?? throw Foreign(0));

    /// <summary>The base is whole.</summary>
    public void Complete(BackupFile file, ChainPosition position)
    {
        _files[0] = new(folder.PathOf(0), file.Header, file.Link, file.Bytes, null) { Chain = this, Cursors = _files[0].Cursors };
        Last = _files[^1];
        (_whole, End) = (position, (End!.Value.Position.With(position), End.Value.Hash));
    }

    /// <summary>Takes the next file.</summary>
    public void Add(BackupFile file, ChainPosition position)
    {
        _files.Add(NoteLast(file, position, _files.LastOrDefault()));
        End = (_whole is null ? position : position.With(_whole), file.Hash);
    }

    private BackupMoment NoteLast(BackupFile file, ChainPosition position, BackupMoment? parent)
    {
        OwnTimeline = file.Header.Timeline ?? OwnTimeline;
        return Last = new(folder.PathOf(file.Link!.Number), file.Header, file.Link, file.Bytes, parent)
        {
            Chain = this,
            Cursors = position.Cursors,
        };
    }

    private async Task ReadNextAsync(Func<string, Task>? verify, CancellationToken cancellationToken)
    {
        var (number, path) = (_files.Count, folder.PathOf(_files.Count));
        using var file = await OpenAsync(path, cancellationToken);
        if (file.Link is not { } link || link.Number != number || link.Parent != End?.Hash)
            throw Foreign(number);
        await (verify?.Invoke(path) ?? Task.CompletedTask);
        if (number > 0)
            Add(file, await file.SkipToEndAsync(cancellationToken));
        else
        {
            Begin(file);
            Complete(file, await file.SkipToEndAsync(cancellationToken));
        }
    }

    private BackupException Foreign(int number) =>
        new(
            $"'{folder.PathOf(number)}' "
                + (
                    number == 0
                        ? "is not the full backup of a chain."
                        : $"does not continue '{folder.PathOf(number - 1)}': one of them is foreign."
                )
        );

    /// <summary>Opening a named pipe, which has no length, would wait without end.</summary>
    private static Task<BackupFile> OpenAsync(string path, CancellationToken cancellationToken) =>
        new FileInfo(path) is var file && file is { Exists: true, Length: > 0 }
            ? BackupFile.OpenAsync(path, cancellationToken)
            : throw new BackupException($"'{path}' is {(file.Exists ? "empty" : "missing")}.");

    private static async Task<(BackupFile File, ChainPosition Position)?> TryReadAsync(string path, CancellationToken token)
    {
        try
        {
            using var file = await OpenAsync(path, token);
            return file.Link is not null ? (file, await file.SkipToEndAsync(token)) : null;
        }
        catch (BackupException)
        {
            return null;
        }
    }
}
