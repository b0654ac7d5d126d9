using System.Text.RegularExpressions;

namespace Architecture.Tests;

/// <summary>The README of a package is shown on the package's page, without the repository around it.</summary>
public sealed partial class PackageReadmeTests
{
    private static IEnumerable<string> Readmes =>
        Directory.GetDirectories(Path.Combine(Repository.Root, "src")).SelectMany(project => Directory.GetFiles(project, "README.md"));

    [Fact]
    public void Links_lead_to_the_web_or_stay_on_the_page()
    {
        var links = Find(LinkTarget());
        Assert.NotEmpty(links);
        Assert.All(links, link => Assert.Matches("^(https://|#)", link.Text));
    }

    [Fact]
    public void Pages_of_the_manual_that_are_named_exist() =>
        Assert.All(Find(ManualPage()), page => Assert.True(File.Exists(Path.Combine(Repository.Root, page.Text))));

    private static List<(string Readme, string Text)> Find(Regex pattern) =>
        [.. from readme in Readmes from match in pattern.Matches(File.ReadAllText(readme)) select (readme, match.Value)];

    /// <summary>Of an inline link or image, a reference definition, or HTML.</summary>
    [GeneratedRegex("""(?<=\]\(|^\[[^\]]+\]: |\b(href|src)=")[^\s)"]+""", RegexOptions.Multiline)]
    private static partial Regex LinkTarget();

    [GeneratedRegex(@"(?<=`)docs/[\w/-]+\.md")]
    private static partial Regex ManualPage();
}
