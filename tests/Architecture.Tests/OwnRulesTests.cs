using System.Text.RegularExpressions;

namespace Architecture.Tests;

/// <summary>A node that is down cannot object to new rules of a machine. So ours have only rules that all nodes know.</summary>
public sealed partial class OwnRulesTests
{
    private static readonly string Sources = Path.Combine(Repository.Root, "src");

    [Fact]
    public void No_machine_of_the_library_has_rules_that_only_running_processes_confirm() => Assert.Empty(FilesWith(LaterRules()));

    private static IEnumerable<string> FilesWith(Regex code) =>
        from file in Repository.Files("*.cs")
        where file.StartsWith(Sources, StringComparison.Ordinal)
        from match in code.Matches(File.ReadAllText(file))
        let name = Path.GetFileName(file)
        orderby name
        select name;

    [GeneratedRegex(@"^(?!\s*///).*\bLaterRules =", RegexOptions.Multiline)]
    private static partial Regex LaterRules();
}
