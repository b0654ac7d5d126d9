using System.Text.RegularExpressions;

namespace Architecture.Tests;

/// <summary>A node that is down cannot object to new rules of a machine. So ours wait for a format, which waits for every node.</summary>
public sealed partial class OwnRulesTests
{
    private static readonly string Sources = Path.Combine(Repository.Root, "src");

    [Fact]
    public void No_machine_of_the_library_has_rules_that_wait_for_no_format() => Assert.Empty(FilesWith(LaterRules()));

    /// <summary>0.4 knows exactly the rules of the first format, and 0.5 also those of the second.</summary>
    [Fact]
    public void No_rules_are_added_to_a_format_that_a_release_reads()
    {
        Assert.Equal(["DirectoryMachine.cs", "KeyValueMachine.cs", "ReminderMachine.cs"], FilesWith(FirstFormat()));
        Assert.Equal(["DirectoryMachine.cs", "LockMachine.cs", "ReminderMachine.cs"], FilesWith(SecondFormat()));
    }

    private static IEnumerable<string> FilesWith(Regex code) =>
        from file in Repository.Files("*.cs")
        where file.StartsWith(Sources, StringComparison.Ordinal)
        from match in code.Matches(File.ReadAllText(file))
        let name = Path.GetFileName(file)
        orderby name
        select name;

    [GeneratedRegex(@"^(?!\s*///).*\bLaterRules =", RegexOptions.Multiline)]
    private static partial Regex LaterRules();

    [GeneratedRegex(@"\(\s*Format: (3|FormatRange\.V3),")]
    private static partial Regex FirstFormat();

    [GeneratedRegex(@"\(\s*Format: ([4-9]|10|FormatRange\.V10),")]
    private static partial Regex SecondFormat();
}
