using System.Text.RegularExpressions;

namespace Architecture.Tests;

/// <summary>The manual and the code tell the start of a silo in the same steps.</summary>
public sealed partial class StartStepsTests
{
    [Fact]
    public void The_design_and_the_code_give_each_step_the_same_number_name_and_place()
    {
        var section = Read("docs/contributing/design.md").Split("## Starts and store identity")[1].Split("\n#")[0];
        var listed = StepsOf(InDesign(), section);
        Assert.NotEmpty(listed);
        var code = Read("src/Actors.Server/Node/Start/NodeStart.cs") + Read("src/Actors.Server/Hosting/SiloStart.cs");
        Assert.Equal(listed, StepsOf(InCode(), code));
    }

    private static List<(int Number, string Name)> StepsOf(Regex step, string text) =>
        [.. step.Matches(text).Select(found => (int.Parse(found.Groups[1].Value), found.Groups[2].Value))];

    private static string Read(string file) => File.ReadAllText(Path.Combine(Repository.Root, file));

    [GeneratedRegex(@"^(\d+)\. \*(\w+)\.\*", RegexOptions.Multiline)]
    private static partial Regex InDesign();

    [GeneratedRegex(@"// (\d+)\. (\w+)\.")]
    private static partial Regex InCode();
}
