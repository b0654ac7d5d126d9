namespace Actors.Testing;

internal static class Files
{
    /// <summary>Copies a store, as a backup would: without the file that says who uses it.</summary>
    public static void Copy(string from, string to)
    {
        foreach (
            var file in Directory
                .EnumerateFiles(from, "*", SearchOption.AllDirectories)
                .Where(file => Path.GetFileName(file) is not ("lock" or "LOCK"))
        )
        {
            var target = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }
    }

    /// <summary>Makes a file or a directory appear at a second path. Windows allows links only to administrators, so it copies.</summary>
    public static void Link(FileSystemInfo entry, string path)
    {
        if (!OperatingSystem.IsWindows())
            File.CreateSymbolicLink(path, entry.FullName);
        else if (entry is FileInfo file)
            file.CopyTo(path);
        else
            Copy(entry.FullName, path);
    }
}
