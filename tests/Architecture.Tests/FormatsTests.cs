using System.Text.RegularExpressions;

namespace Architecture.Tests;

/// <summary>No node serves in an earlier format, so only the folders <c>Upgrades</c> know those formats.</summary>
public sealed partial class FormatsTests
{
    [Fact]
    public void Only_the_upgrades_know_the_number_of_an_earlier_format()
    {
        var source = Path.Combine(Repository.Root, "src") + Path.DirectorySeparatorChar;
        var found =
            from file in Repository.Files("*.cs").Concat(Repository.Files("*.razor"))
            where file.StartsWith(source, StringComparison.Ordinal) && !file.Split(Path.DirectorySeparatorChar).Contains("Upgrades")
            from line in File.ReadLines(file)
            where NamesEarlierFormat(line)
            select $"{Path.GetFileName(file)}: {line.Trim()}";
        Assert.Empty(found);
    }

    [Theory]
    [InlineData("if (layout.Format >= 15)", true)]
    [InlineData("layout is { Format: < 10 }", true)]
    [InlineData("int format = 3,", true)]
    [InlineData("public const int V14 = 14;", true)]
    [InlineData("Feeds need format 14.", true)]
    [InlineData("int format = FormatRange.V16,", false)]
    [InlineData("layout.Format >= 17", false)]
    public void An_earlier_format_is_found_in_code_and_in_text(string line, bool isFound) =>
        Assert.Equal(isFound, NamesEarlierFormat(line));

    /// <summary>The formats of clusters begin with 3. Stores, files and records count their own formats from 1.</summary>
    private static bool NamesEarlierFormat(string line) =>
        Number().Matches(line).Any(found => int.Parse(found.Groups[1].Value) is >= 3 and < 16);

    [GeneratedRegex(@"(?:[Ff]ormats?\)?:?(?: is)? (?:[<>=!]=? )?|\bV)(\d+)\b")]
    private static partial Regex Number();
}
