using System.Xml.Linq;

namespace Architecture.Tests;

/// <summary><c>tests/slow</c> leaves out the product's tier, so <c>dotnet test</c> must run all of that tier.</summary>
public sealed class TiersTests
{
    private static readonly string[] Marked =
    [
        .. Repository
            .Files("*.cs")
            .Where(file => File.ReadAllText(file).Contains("Trait(\"Tier\", \"Product\")", StringComparison.Ordinal)),
    ];

    [Fact]
    public void The_solution_builds_exactly_the_projects_with_tests_of_the_tier()
    {
        var listed = XDocument.Load(Path.Combine(Repository.Root, "Directory.Solution.targets")).Descendants("Product").Single();
        Assert.Equal(
            listed.Attribute("Include")!.Value.Split(';').Select(name => $"{name}.Tests").Order(),
            Marked.Select(file => Path.GetRelativePath(Repository.Root, file).Split(Path.DirectorySeparatorChar)[1]).Distinct().Order()
        );
    }

    [Fact]
    public void No_test_of_the_tier_is_explicit() =>
        Assert.Empty(
            from marked in Marked
            let scope = Path.GetFileName(marked) == "Tier.cs" ? Path.GetDirectoryName(marked)! : marked
            from file in Repository.Files("*.cs")
            where file.StartsWith(scope, StringComparison.Ordinal)
            where File.ReadAllText(file).Contains("Explicit = true", StringComparison.Ordinal)
            select file
        );
}
