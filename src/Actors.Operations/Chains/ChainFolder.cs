using System.Globalization;
using System.Text.RegularExpressions;
using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>The folder of a chain, <c>chain-DATE-TIME</c>. Its files are <c>full</c>, <c>increment-000001</c> and so on; no other file is
/// touched.</summary>
internal sealed partial record ChainFolder(string Path)
{
    private const string TimeForm = "yyyy-MM-dd-HHmmss";

    public string Name => System.IO.Path.GetFileName(Path);

    /// <summary>The time in its name; null if that has none.</summary>
    public DateTimeOffset? NamedAt =>
        DateTimeOffset.TryParseExact(
            FolderName().Match(Name).Groups[1].Value,
            TimeForm,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var at
        )
            ? at
            : null;

    /// <summary>The numbers of its whole files, in order.</summary>
    public IReadOnlyList<int> Numbers => [.. Names.Select(NumberOf).OfType<int>().Order()];

    /// <summary>The paths in it that no follower has written.</summary>
    public IEnumerable<string> Strangers => Names.Where(name => !IsOwn(name)).Select(PathOf);

    private IEnumerable<string> Names
    {
        get
        {
            try
            {
                return Directory.GetFileSystemEntries(Path).Select(path => System.IO.Path.GetFileName(path));
            }
            catch (DirectoryNotFoundException)
            {
                return [];
            }
        }
    }

    /// <summary>The folders of chains in a directory.</summary>
    public static IEnumerable<ChainFolder> In(string directory) =>
        Directory.GetDirectories(directory).Select(path => new ChainFolder(path)).Where(folder => folder.NamedAt is not null);

    /// <summary>The name of a chain that begins at a time.</summary>
    public static string NameAt(DateTimeOffset at) => $"chain-{at.UtcDateTime.ToString(TimeForm, CultureInfo.InvariantCulture)}";

    /// <summary>Creates the folder of a new chain.</summary>
    public static ChainFolder Create(string directory, DateTimeOffset at)
    {
        var stem = System.IO.Path.Combine(directory, NameAt(at));
        var path = stem;
        for (var next = 2; System.IO.Path.Exists(path); next++)
            path = $"{stem}-{next}";
        PrivateDirectory.Create(path);
        return new(path);
    }

    public string PathOf(int number) =>
        PathOf(number == 0 ? "full" : string.Create(CultureInfo.InvariantCulture, $"increment-{number:D6}"));

    /// <summary>Deletes it from the end, so that an interruption leaves a shorter chain and no broken one.</summary>
    public void Delete()
    {
        foreach (var name in Names.Where(IsOwn).OrderDescending(StringComparer.Ordinal))
            File.Delete(PathOf(name));
        if (Directory.Exists(Path) && !Names.Any())
            Directory.Delete(Path);
    }

    private string PathOf(string name) => System.IO.Path.Combine(Path, name);

    private static bool IsOwn(string name) =>
        NumberOf(name.EndsWith(WholeFile.Ending, StringComparison.Ordinal) ? name[..^WholeFile.Ending.Length] : name) is not null;

    private static int? NumberOf(string name) =>
        name is "full" ? 0
        : IncrementName().Match(name) is { Success: true } increment
            ? int.Parse(increment.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
        : null;

    [GeneratedRegex(@"^chain-([0-9-]{17})(-[0-9]+)?\z")]
    private static partial Regex FolderName();

    [GeneratedRegex(@"^increment-(?!000000)([0-9]{6})\z")]
    private static partial Regex IncrementName();
}
