using System.Text;

namespace Actors.Testing;

internal static class Files
{
    /// <summary>Copies a store as it is at one moment, also while the store runs: without the file that says who uses it.</summary>
    public static void Copy(string from, string to)
    {
        for (var attempt = 1; !TryCopy(from, to); attempt++)
        {
            Assert.True(attempt < 1000, $"The files of {from} keep changing.");
            Directory.Delete(to, recursive: true);
        }
    }

    /// <summary>The files below a directory that have a text, also while a store uses them.</summary>
    public static string[] With(string directory, string text) =>
        [.. Unlocked(directory).Where(file => Read(file).AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0)];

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

    /// <summary>False if a file came, went or grew meanwhile, as in a compaction.</summary>
    private static bool TryCopy(string from, string to)
    {
        Directory.CreateDirectory(to);
        try
        {
            var before = List();
            foreach (var (file, _) in before)
            {
                var target = Path.Combine(to, Path.GetRelativePath(from, file));
                Directory.CreateDirectory(Path.GetDirectoryName(target)!);
                File.Copy(file, target);
            }
            return before.SetEquals(List());
        }
        catch (FileNotFoundException)
        {
            return false;
        }

        HashSet<(string File, long Length)> List() => [.. Unlocked(from).Select(file => (file, new FileInfo(file).Length))];
    }

    private static IEnumerable<string> Unlocked(string directory) =>
        Directory
            .EnumerateFiles(directory, "*", SearchOption.AllDirectories)
            .Where(file => Path.GetFileName(file) is not ("lock" or "LOCK"));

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
