using System.Text;
using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>
/// The file <c>retention</c>, in which a follower publishes its <see cref="Retention"/> for <c>copy-backups</c> and <c>backup list</c>.
/// <list type="bullet">
/// <item><c>chain NAME TIMELINE</c>: a chain of the directory.</item>
/// <item><c>anchor NAME</c>: the oldest chain that the window needs.</item>
/// <item><c>expired TIMELINE NAME</c>: the timeline's chains with earlier names have expired.</item>
/// <item><c>kept NAME REASON</c>: a chain that stays beyond the window.</item>
/// </list>
/// </summary>
internal static class RetentionFile
{
    private const string Name = "retention";

    private const string ToDelete = " To delete it: actors backup delete ";

    /// <param name="retention">Null if nothing is deleted.</param>
    public static void Write(BackupCatalog catalog, Timeline own, Retention? retention)
    {
        var (path, text) = (Path.Combine(catalog.Path, Name), string.Concat(LinesOf(catalog, own, retention).Select(line => $"{line}\n")));
        if (File.Exists(path) && File.ReadAllText(path) == text)
            return;
        // On a full volume, no verdict is better than an old one.
        File.Delete(path);
        using (var file = new WholeFile(path).Open())
        {
            file.Write(Encoding.UTF8.GetBytes(text));
            DiskSync.Content(file);
        }
        File.Move(path + WholeFile.Ending, path);
        DiskSync.Names(catalog.Path);
    }

    /// <summary>A sentence for each chain that the directory's follower last kept beyond its window.</summary>
    public static IReadOnlyList<string> ReadKept(BackupCatalog catalog)
    {
        try
        {
            return
            [
                .. from line in File.ReadAllLines(Path.Combine(catalog.Path, Name))
                let words = line.Split(' ', 3)
                where words is ["kept", _, _]
                join chain in catalog.Chains on words[1] equals chain.Folder.Name
                select Describe(catalog, chain, words[2]),
            ];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // A fetched copy has no follower.
            return [];
        }
    }

    /// <summary>Says why a chain stays, and how to delete it.</summary>
    public static string Describe(BackupCatalog catalog, BackupChain chain, string reason) =>
        $"{chain.Folder.Name} stays beyond --keep, because {reason}.{ToDelete}"
        + $"{ShellText.Quote(Path.GetFullPath(chain.Folder.Path))}{(catalog.IsLastOfItsLine(chain) ? " --force" : "")}";

    /// <summary>Such a description for a text that goes on after it.</summary>
    public static string WithoutCommand(string description) => description.Split(ToDelete)[0];

    private static IEnumerable<string> LinesOf(BackupCatalog catalog, Timeline own, Retention? retention)
    {
        foreach (var chain in catalog.Chains.Where(chain => chain.Timeline is not null))
            yield return $"chain {chain.Folder.Name} {chain.Timeline!.Id}";
        foreach (var (chain, reason) in retention?.Kept ?? [])
            yield return $"kept {chain.Folder.Name} {reason}";
        if (retention?.Anchor?.Chain is not { } anchor)
            yield break;
        yield return $"anchor {anchor.Folder.Name}";
        foreach (var timeline in Retention.Expiring(catalog, own))
        {
            // Only the copy may show that an ancestor has lived on after the restore.
            var before = own.LeftAt(timeline) is { } left && left < anchor.BeganAt ? left : anchor.BeganAt;
            yield return $"expired {timeline} {ChainFolder.NameAt(before)}";
        }
    }
}
