using System.Text.Json;
using Actors.Storage.RocksDb;

namespace Actors.Server.Settings;

/// <summary>Files of JSON that only their user can read, because settings can have passwords.</summary>
internal static class PrivateFile
{
    /// <summary>Whether the file system has refused something.</summary>
    public static bool IsRefusal(Exception exception) => exception is IOException or UnauthorizedAccessException;

    /// <summary>The content; null if the file is missing, damaged, or still open after <see cref="Create"/>.</summary>
    public static T? Read<T>(string path)
        where T : class
    {
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<T>(File.ReadAllBytes(path), ReflectedJson.Default) : null;
        }
        catch (Exception exception) when (IsRefusal(exception) || exception is JsonException)
        {
            return null;
        }
    }

    /// <summary>Writes a file, which is locked until it is closed or this process ends.</summary>
    public static FileStream Create<T>(string path, T content)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            Share = FileShare.None,
            BufferSize = 0,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var file = new FileStream(path, options);
        try
        {
            JsonSerializer.Serialize(file, content, ReflectedJson.Default);
            return file;
        }
        catch
        {
            file.Dispose();
            File.Delete(path);
            throw;
        }
    }

    /// <summary>Replaces the file as a whole: after a crash, it is the earlier one or this one.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">It may not be written.</exception>
    public static void Replace<T>(string path, T content)
    {
        // Several processes may run the same program.
        var unfinished = $"{path}.{Environment.ProcessId}-{Guid.NewGuid():N}";
        try
        {
            using (var file = Create(unfinished, content))
                DiskSync.Content(file);
            File.Move(unfinished, path, overwrite: true);
            DiskSync.Names(Path.GetDirectoryName(Path.GetFullPath(path))!);
        }
        catch when (File.Exists(unfinished))
        {
            File.Delete(unfinished);
            throw;
        }
    }
}
