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

    /// <summary>Whether its base is being written, or was given up.</summary>
    public bool IsUnfinished => _whole is null && Problem is null;

    public DateTimeOffset BeganAt => _files is [var first, ..] ? first.TakenAt : folder.NamedAt ?? default;

    /// <summary>The time of its last file, good or not, as far as that is known.</summary>
    public DateTimeOffset LastAt { get; private set; }

    /// <summary>Reads the beginning and the end of each file.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="verify">Checks the rest of a file; null to trust it.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    public static async Task<BackupChain> ReadAsync(ChainFolder folder, Func<string, Task>? verify, CancellationToken cancellationToken)
    {
        var (chain, numbers) = (new BackupChain(folder), folder.Numbers);
        var last = numbers is [] ? null : await TryReadAsync(folder.PathOf(numbers[^1]), cancellationToken);
        if (numbers is [] || (numbers[0] > 0 && last?.Position.IsProvisional == true))
            return chain;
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
            chain.Problem = $"{exception.Message} {BackupMoment.RestUpTo(good)}";
            var due = good is null ? chain.BeganAt : good.TakenAt + good.Link!.Every;
            chain.LastAt = last?.TakenAt > due && (good is null || last.Value.Chain == good.Link!.Chain) ? last.Value.TakenAt : due;
        }
        return chain;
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
        _files[0] = new(folder.PathOf(0), file.Header, file.Link, file.Bytes, null);
        (_whole, End) = (position, (End!.Value.Position.With(position), End.Value.Hash));
    }

    /// <summary>Takes the next file.</summary>
    public void Add(BackupFile file, ChainPosition position)
    {
        _files.Add(new(folder.PathOf(_files.Count), file.Header, file.Link, file.Bytes, _files.LastOrDefault()));
        (LastAt, End) = (file.Header.TakenAt, (_whole is null ? position : position.With(_whole), file.Hash));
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

    private static async Task<(DateTimeOffset TakenAt, Guid Chain, ChainPosition Position)?> TryReadAsync(
        string path,
        CancellationToken token
    )
    {
        try
        {
            using var file = await OpenAsync(path, token);
            return file.Link is { } link ? (file.Header.TakenAt, link.Chain, await file.SkipToEndAsync(token)) : null;
        }
        catch (BackupException)
        {
            return null;
        }
    }
}
