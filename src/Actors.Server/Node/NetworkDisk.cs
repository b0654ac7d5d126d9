namespace Actors.Server.Node;

/// <summary>Names the file system of a directory, such as <c>ext4</c>; null if it is unknown.</summary>
internal delegate string? FileSystemOf(string directory);

/// <summary>Recognizes file shares. A store relies on its file lock and on its syncs, and a share keeps both only with the right options
/// of mount and server, which a node cannot see.</summary>
internal static class NetworkDisk
{
    /// <summary>What a node needs instead.</summary>
    public const string Needed = "a local disk or a block volume";

    private const string WindowsShare = "a network drive";

    /// <summary>Not <see cref="DriveType.Network"/>, which on Linux includes the folders that a virtual machine has of its host.</summary>
    private static readonly string[] Shares =
    [
        .. "nfs nfs4 cifs smb smb2 smb3 smbfs afpfs webdav afs ceph lustre glusterfs fuse.glusterfs fuse.ceph-fuse".Split(' '),
        .. "fuse.sshfs fuse.s3fs fuse.gcsfuse fuse.rclone".Split(' '),
        WindowsShare,
    ];

    /// <summary>Why a directory is no place for a store; null if it is not known to be on a file share.</summary>
    public static string? ProblemOf(string directory, FileSystemOf? fileSystem) =>
        (fileSystem ?? FileSystemAt)(directory) is { } name && Shares.Contains(name)
            ? $"'{directory}' is on a network file system ({name}), where a store can lose confirmed writes, or be opened by two processes."
            : null;

    /// <inheritdoc cref="FileSystemOf"/>
    public static string? FileSystemAt(string directory)
    {
        var path = Path.GetFullPath(directory);
        try
        {
            if (!OperatingSystem.IsWindows())
                return new DriveInfo(path).DriveFormat;
            var isUnc = Uri.TryCreate(path, UriKind.Absolute, out var uri) && uri.IsUnc;
            return isUnc || new DriveInfo(path).DriveType == DriveType.Network ? WindowsShare : new DriveInfo(path).DriveFormat;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The store reports a disk that fails.
            return null;
        }
    }
}
