using Actors.Operations;

namespace Actors.Tool;

/// <summary>The files that a command line names. <c>-</c> stands for the standard input or output.</summary>
internal static class FileArguments
{
    public const string Standard = "-";

    /// <summary>Opens a file to read it.</summary>
    /// <exception cref="UsageException">That is not possible.</exception>
    public static Stream Open(Terminal terminal, string path)
    {
        try
        {
            return path == Standard ? terminal.OpenInput()
                : Directory.Exists(path) ? throw new IOException("The path is a directory. Name a file in it.")
                : File.OpenRead(path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"'{path}' cannot be read: {exception.Message}");
        }
    }

    /// <summary>Opens a file; without one, the standard input if it is redirected.</summary>
    /// <exception cref="UsageException">That is not possible.</exception>
    public static Stream OpenOrPiped(Terminal terminal, string? path, string missing) =>
        path is null && terminal.IsInputTerminal ? throw new UsageException(missing) : Open(terminal, path ?? Standard);

    /// <summary>For the begin of a message.</summary>
    public static string NameOf(string? path) => path is null or Standard ? "The standard input" : $"'{path}'";

    /// <summary>Writes a new file as a <see cref="WholeFile"/>, or the standard output.</summary>
    /// <exception cref="UsageException">The file exists.</exception>
    /// <exception cref="BackupException">It cannot be written.</exception>
    /// <exception cref="UnwritableException">The standard output cannot.</exception>
    public static Task<T> WriteAsync<T>(Terminal terminal, string path, Func<Stream, Task<T>> write) =>
        path == Standard ? write(terminal.TakeOutput()) : new WholeFile(New(path)).WriteAsync(write);

    /// <summary>The name of a file that is to be written.</summary>
    /// <exception cref="UsageException">There is one.</exception>
    public static string New(string path) =>
        File.Exists(path) ? throw new UsageException($"'{path}' exists. Choose another name, or delete it.") : path;
}
