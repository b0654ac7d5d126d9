using System.Xml.Linq;
using NuGet.Versioning;

namespace Architecture.Tests;

/// <summary>What must follow when a release is made.</summary>
public sealed class NextVersionTests
{
    [Fact]
    public void The_next_version_is_later_than_all_releases()
    {
        var releases = Directory.GetDirectories(Path.Combine(Repository.Root, "tests", "Actors.Upgrade.Tests", "Releases"));
        Assert.All(releases, release => Assert.True(NuGetVersion.Parse(Path.GetFileName(release)) < NuGetVersion.Parse(Next)));
    }

    /// <summary>So a copy of a sample, outside this tree, restores with the latest packages that <c>dotnet pack</c> has made.</summary>
    [Fact]
    public void The_samples_ask_for_any_commit_of_the_next_version()
    {
        var asked = Directory
            .EnumerateFiles(Path.Combine(Repository.Root, "samples"), "*.csproj", SearchOption.AllDirectories)
            .SelectMany(file => XDocument.Load(file).Descendants("PackageReference"))
            .Where(package => package.Attribute("Include")!.Value.StartsWith("Actors.", StringComparison.Ordinal));
        Assert.Equal([Next.Replace("-dev", "-*")], asked.Select(package => package.Attribute("Version")!.Value).Distinct());
    }

    private static string Next =>
        XDocument.Load(Path.Combine(Repository.Root, "Directory.Build.props")).Descendants("NextVersion").Single().Value;
}
