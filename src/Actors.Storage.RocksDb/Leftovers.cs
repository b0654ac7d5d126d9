using System.IO.Enumeration;

namespace Actors.Storage.RocksDb;

/// <summary>What volumes, file managers, archivers, editors and tools that synchronize put into a directory on their own.</summary>
/// <remarks>Not every hidden name: <c>.rocksdb.icloud</c> stands for a store that is elsewhere, and <c>.git</c> shows that the directory
/// has another use.</remarks>
internal static class Leftovers
{
    /// <summary>macOS keeps the attributes of an entry in a file of this prefix, in archives and on foreign volumes.</summary>
    private const string Attributes = "._";

    private static readonly string[] Entries =
    [
        // Volumes and network storage.
        .. Split("lost+found|.snapshot|.snapshots|.zfs|@eaDir|#recycle|#snapshot|@Recycle|.nfs*|.fuse_hidden*|.smbdelete*|aquota.*"),
        // macOS.
        .. Split(".DS_Store|.localized|Icon\r|.Apple*|.LSOverride|.Spotlight-V*|.fseventsd|.Trashes|.TemporaryItems|.apdisk"),
        .. Split(".DocumentRevisions-V*|.VolumeIcon.icns|.metadata_never_index*|.com.apple.*"),
        // Windows, and the desktops of Linux.
        .. Split("Thumbs.db*|ehthumbs*.db|desktop.ini|$RECYCLE.BIN|System Volume Information|*Zone.Identifier|.directory|.hidden|.Trash*"),
        // Archivers, and what keeps or skips a directory in a repository or a backup.
        .. Split("__MACOSX|PaxHeader*|pax_global_header|.gitkeep|.keep|.gitignore|.nobackup|CACHEDIR.TAG"),
        // Syncthing, Dropbox, Resilio, Nextcloud, Google Drive, rsync.
        .. Split(".stfolder|.stignore|.stversions|.syncthing.*|~syncthing~*|.dropbox*|.sync|.sync_*.db*|.tmp.drive*|.rsync-filter"),
    ];

    /// <summary>Mostly of editors. A directory of such a name may be a store that was moved aside: <c>rocksdb~</c>.</summary>
    private static readonly string[] Files = Split($"{Attributes}*|*~|.*.sw?|.*.kate-swp|#*#|.#*|~$*|.~lock.*|.goutputstream-*");

    /// <summary>The entries of a directory that are no leftovers.</summary>
    /// <param name="directory">The directory.</param>
    /// <param name="stores">Names of stores. The attributes of one that is missing are no leftover: they show that it was lost.</param>
    public static IEnumerable<FileSystemInfo> AllBut(string directory, params string[] stores) =>
        new DirectoryInfo(directory)
            .EnumerateFileSystemInfos()
            .Where(entry =>
                !Is(entry) || stores.Any(store => entry.Name == Attributes + store && !Directory.Exists(Path.Combine(directory, store)))
            );

    private static bool Is(FileSystemInfo entry) => Matches(Entries, entry.Name) || (entry is FileInfo && Matches(Files, entry.Name));

    private static bool Matches(string[] patterns, string name) =>
        patterns.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name));

    private static string[] Split(string patterns) => patterns.Split('|');
}
