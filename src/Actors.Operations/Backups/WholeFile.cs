using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>A new file that only its owner reads, and that has its name only once it is whole and on the disk. Until then it is
/// <c>NAME.part</c>.</summary>
internal sealed class WholeFile(string path)
{
    /// <summary>What the name of an unfinished file ends with.</summary>
    public const string Ending = ".part";

    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Whether what an interrupted run has written stays, and is given to the next run.</summary>
    public bool Resumes { get; init; }

    private string Unfinished => path + Ending;

    /// <summary>Writes it. A path that cannot be written is refused before <paramref name="write"/> runs.</summary>
    /// <param name="write">Writes the content.</param>
    /// <param name="isWhole">Whether a result stands for a file that is to be kept; null if each does.</param>
    /// <exception cref="BackupException">The name is taken, the disk is full, or does not take the file for another reason.</exception>
    public async Task<T> WriteAsync<T>(Func<FileStream, Task<T>> write, Func<T, bool>? isWhole = null)
    {
        try
        {
            var file = Open();
            var (present, stays) = (Unfinished, false);
            try
            {
                T written;
                await using (file)
                {
                    stays = Resumes;
                    written = await write(file);
                    // After a failed sync the file reads well, but is not on the disk. So no run may go on with it.
                    stays = false;
                    if (isWhole?.Invoke(written) == false)
                        return written;
                    DiskSync.Content(file);
                }
                File.Move(Unfinished, path);
                present = path;
                DiskSync.Names(Path.GetDirectoryName(file.Name)!);
                stays = true;
                return written;
            }
            finally
            {
                if (!stays || (present == Unfinished && new FileInfo(present) is { Exists: true, Length: 0 }))
                    File.Delete(present);
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(
                $"'{path}' cannot be written: {exception.Message.TrimEnd('.')}. Fix that, and run the command again.",
                exception
            );
        }
    }

    /// <summary>Opens the unfinished file.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    public FileStream Open()
    {
        if (Problem() is { } problem)
            throw new IOException(problem);
        // No run has left a link, and the data would go to where it points.
        if (new FileInfo(Unfinished).LinkTarget is not null)
            File.Delete(Unfinished);
        var options = new FileStreamOptions
        {
            Mode = Resumes ? FileMode.OpenOrCreate : FileMode.Create,
            Access = FileAccess.ReadWrite,
            // Two runs would mix their parts.
            Share = FileShare.None,
        };
        if (OperatingSystem.IsWindows())
            return new FileStream(Unfinished, options);
        options.UnixCreateMode = OwnerOnly;
        var file = new FileStream(Unfinished, options);
        try
        {
            // An earlier version may have left it.
            File.SetUnixFileMode(file.SafeFileHandle, OwnerOnly);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // Some file systems, such as FAT and SMB, give all files one mode.
        }
        return file;
    }

    private string? Problem() =>
        path.Length == 0 ? "The name is empty"
        : Directory.Exists(path) || Path.EndsInDirectorySeparator(path) ? "The path names a directory, not a file in it"
        : Path.Exists(path) ? "The file exists"
        : Path.GetDirectoryName(Path.GetFullPath(path)) is var directory && !Directory.Exists(directory)
            ? $"There is no directory '{directory}'"
        : null;
}
