using System.Text;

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

    /// <summary>The files below a directory that have a text, also while a store uses them.</summary>
    public static string[] With(string directory, string text) =>
        [
            .. from file in Directory.EnumerateFiles(directory, "*", SearchOption.AllDirectories)
            where Path.GetFileName(file) is not ("lock" or "LOCK") && Read(file).AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0
            select file,
        ];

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

    /// <summary>Flips one bit of a file, also while a store uses the file.</summary>
    public static void FlipBit(string path, Index at)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        file.Position = at.GetOffset((int)file.Length);
        var value = file.ReadByte();
        file.Position--;
        file.WriteByte((byte)(value ^ 16));
    }

    private static byte[] Read(string file)
    {
        try
        {
            using var content = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            using var bytes = new MemoryStream();
            content.CopyTo(bytes);
            return bytes.ToArray();
        }
        catch (FileNotFoundException)
        {
            return [];
        }
    }
}
