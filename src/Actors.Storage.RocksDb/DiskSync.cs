using System.Runtime.InteropServices;

namespace Actors.Storage.RocksDb;

/// <summary>Brings files and their names to the disk, and notices if that fails. <see cref="FileStream.Flush(bool)"/> does not on
/// Unix.</summary>
internal static partial class DiskSync
{
    private const int Interrupted = 4,
        AccessDenied = 13,
        Invalid = 22;

    private static readonly int NotSupported = OperatingSystem.IsLinux() ? 95 : 45;

    /// <summary>Syncs the content of a file.</summary>
    /// <exception cref="IOException">It may not be on the disk, even if a second attempt succeeds.</exception>
    public static void Content(FileStream file)
    {
        file.Flush();
        // First, because the system reports a failure once.
        if (!OperatingSystem.IsWindows())
            Sync((int)file.SafeFileHandle.DangerousGetHandle(), file.Name);
        // On macOS, only this empties the cache of the drive.
        file.Flush(flushToDisk: true);
    }

    /// <summary>Syncs the names in a directory, after a file was created or renamed there. Windows has no such call.</summary>
    /// <exception cref="IOException">They may not be on the disk.</exception>
    public static void Names(string directory)
    {
        if (OperatingSystem.IsWindows())
            return;
        var opened = opendir(directory);
        if (opened == 0)
        {
            // A directory may take files from a user that cannot read it, and so cannot sync it.
            if (Marshal.GetLastPInvokeError() != AccessDenied)
                throw Failure(directory);
            return;
        }
        try
        {
            Sync(dirfd(opened), directory);
        }
        finally
        {
            _ = closedir(opened);
        }
    }

    private static void Sync(int descriptor, string path)
    {
        while (fsync(descriptor) != 0)
        {
            var error = Marshal.GetLastPInvokeError();
            // Some file systems have no such call, above all for directories.
            if (error == Invalid || error == NotSupported)
                return;
            if (error != Interrupted)
                throw Failure(path);
        }
    }

    private static IOException Failure(string path) => new($"The sync of '{path}' has failed: {Marshal.GetLastPInvokeErrorMessage()}.");

    [LibraryImport("libc", SetLastError = true)]
    private static partial int fsync(int descriptor);

    [LibraryImport("libc", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint opendir(string path);

    [LibraryImport("libc")]
    private static partial int dirfd(nint directory);

    [LibraryImport("libc")]
    private static partial int closedir(nint directory);
}
