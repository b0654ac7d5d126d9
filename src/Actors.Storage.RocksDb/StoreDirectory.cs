using Actors.Protocol.Node;

namespace Actors.Storage.RocksDb;

/// <summary>The directory of a store, held by one process. It contains <c>lock</c>, <c>rocksdb/</c>, and <c>creating</c> while the database
/// is being created, until its meta record is on disk. If damage was found, there is also
/// <c>damaged</c>.</summary>
internal sealed class StoreDirectory : IDisposable
{
    private const string LockName = "lock",
        DatabaseName = "rocksdb",
        MarkerName = "creating",
        DamageName = "damaged";

    private readonly FileStream? _lock;

    private StoreDirectory(string path, FileStream? held) => (Path, _lock) = (path, held);

    internal string Path { get; }

    internal string Database => System.IO.Path.Combine(Path, DatabaseName);

    /// <summary>The file of the <see cref="DamageMark"/>.</summary>
    internal string Damage => System.IO.Path.Combine(Path, DamageName);

    private string Marker => System.IO.Path.Combine(Path, MarkerName);

    /// <summary>Whether the database may be created. Otherwise it must exist: if its CURRENT file is lost, RocksDB would make an empty
    /// database of the rest, and the node would forget all its promises.</summary>
    internal bool IsCreating => File.Exists(Marker);

    /// <summary>Whether a directory has the database of a store.</summary>
    internal static bool HasDatabase(string path) => Directory.Exists(System.IO.Path.Combine(path, DatabaseName));

    /// <summary>Whether an entry of a store's directory is a part of the store.</summary>
    internal static bool Owns(string name) => name is LockName or DatabaseName or MarkerName or DamageName;

    /// <exception cref="StoreException">The directory is in use, is no store, or is not accessible.</exception>
    internal static StoreDirectory Acquire(string path)
    {
        var full = System.IO.Path.GetFullPath(path);
        try
        {
            PrivateDirectory.Create(full);
            if (Leftovers.AllBut(full, DatabaseName).FirstOrDefault(entry => !Owns(entry.Name))?.Name is { } foreign)
                throw new StoreException(
                    HasDatabase(full)
                        ? $"'{full}' holds '{foreign}', which is not part of a store. If this node has used the directory, "
                            + $"move '{foreign}' out of it, and leave the rest as it is."
                        : $"'{full}' is not a register store: it holds '{foreign}'. {StoreAdvice.Own}"
                );
            var directory = new StoreDirectory(full, Lock(full));
            if (!Directory.Exists(directory.Database))
                directory.BeginCreation();
            return directory;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw StoreAdvice.Failure(
                $"The store at '{full}' is not accessible: {exception.Message}",
                StoreAdvice.For(exception),
                exception
            );
        }
    }

    /// <summary>Keeps nodes away from a directory, and changes nothing in it. So the directory may be read-only.</summary>
    /// <exception cref="StoreException">The directory is in use, or is not accessible.</exception>
    internal static StoreDirectory AcquireToRead(string path)
    {
        var full = System.IO.Path.GetFullPath(path);
        var file = System.IO.Path.Combine(full, LockName);
        try
        {
            // A running node has made the file. A copy of the directory may lack it.
            return new(full, File.Exists(file) ? new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.Read) : null);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StoreException(
                exception is IOException held && IsHeld(held)
                    ? $"The store at '{full}' is in use. Stop its node, wait until the process has ended, and run the command again."
                    : $"The store at '{full}' is not accessible: {exception.Message} Run the command as the user of the node.",
                exception
            );
        }
    }

    /// <summary>The total size of some files of the database; null if they cannot be read at this moment.</summary>
    internal long? SizeOf(Func<FileInfo, bool> counts)
    {
        try
        {
            return Leftovers.AllBut(Database).OfType<FileInfo>().Where(counts).Sum(file => file.Length);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // RocksDB has removed a file meanwhile, or the disk is gone.
            return null;
        }
    }

    internal void EndCreation()
    {
        if (!IsCreating)
            return;
        File.Delete(Marker);
        // RocksDB syncs the names within its directory, but not the name of that directory.
        DiskSync.Names(Path);
    }

    public void Dispose() => _lock?.Dispose();

    private void BeginCreation()
    {
        using var marker = new FileStream(Marker, FileMode.Create, FileAccess.Write);
        DiskSync.Content(marker);
        DiskSync.Names(Path);
    }

    private static FileStream Lock(string path)
    {
        var file = System.IO.Path.Combine(path, LockName);
        try
        {
            return new FileStream(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException exception) when (IsHeld(exception))
        {
            throw InUse(path, exception);
        }
    }

    /// <summary>Whether a file is refused because another handle excludes this one. The message differs between systems and languages.
    /// The codes are ERROR_SHARING_VIOLATION and ERROR_LOCK_VIOLATION of Windows, and EWOULDBLOCK of Linux and of macOS.</summary>
    internal static bool IsHeld(IOException exception) =>
        OperatingSystem.IsWindows()
            ? (uint)exception.HResult is 0x80070020 or 0x80070021
            : exception.HResult == (OperatingSystem.IsLinux() ? 11 : 35);

    internal static StoreException InUse(string path, Exception inner) =>
        new(
            $"The store at '{path}' is in use, by another process or by this one. "
                + "Stop that one, or give this node a directory of its own.",
            inner
        );
}

/// <summary>Directories that only their owner opens, so that no other user of the machine reads what is in them.</summary>
internal static class PrivateDirectory
{
    /// <summary>Creates a directory and those above it that are missing, durably. One that is there keeps its mode.</summary>
    public static void Create(string path)
    {
        var changed = new List<string>();
        for (var each = new DirectoryInfo(path); each is { Exists: false, Parent: { } parent }; each = parent)
            changed.Add(parent.FullName);
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(path);
        else
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        changed.ForEach(DiskSync.Names);
    }
}
