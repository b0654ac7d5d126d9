namespace Actors.Testing;

/// <summary>What users of a release rely on, a line for each thing. Every later build has all of it, and may have more.</summary>
internal static class Released
{
    /// <summary>Demands of the present build what each release had. What it has itself is left in the folder <c>present</c>, where
    /// <c>keep-release</c> finds it.</summary>
    /// <param name="file">The name of the list in <c>Releases/NAME/lists</c> of the upgrade tests.</param>
    /// <param name="present">What the present build has.</param>
    public static void Require(string file, IEnumerable<string> present)
    {
        SortedSet<string> lines = new(present, StringComparer.Ordinal);
        File.WriteAllLines(Path.Combine(Folder("present").FullName, file), lines);
        var missing = Missing(file, lines);
        Assert.True(missing.Count == 0, $"A release had this, and every later build has it too:\n{string.Join('\n', missing)}");
    }

    /// <summary>The lines with a prefix that a release had and the present build lacks, each after the name of its release.</summary>
    public static List<string> Missing(string file, IReadOnlyCollection<string> present, string prefix = "")
    {
        var lists = Folder("Releases").GetFiles(file, SearchOption.AllDirectories);
        Assert.NotEmpty(lists);
        return
        [
            .. from list in lists
            from line in File.ReadLines(list.FullName).Except(present)
            where line.StartsWith(prefix, StringComparison.Ordinal)
            select $"{list.Directory!.Parent!.Name}: {line}",
        ];
    }

    private static DirectoryInfo Folder(string name) => Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, name));
}
