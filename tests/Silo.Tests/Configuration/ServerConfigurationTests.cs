using System.Text.RegularExpressions;
using Actors.Node.Configuration;
using Actors.Silo.Configuration;
using Microsoft.Extensions.Configuration;

namespace Actors.Silo.Tests;

/// <summary>The page on configuration has each option and setting of the two servers.</summary>
public sealed partial class ServerConfigurationTests
{
    [Fact]
    public void Each_option_and_setting_is_on_the_page()
    {
        RequireOptions("node", new NodeCommand());
        RequireOptions("silo", new SiloCommand());
        var settings = new AskedSettings();
        _ = SiloSettings.From(new ConfigurationBuilder().Add(settings).Build());
        Assert.All(settings.Keys, key => Assert.Contains($"`{key}", ConfigurationPage.Text, StringComparison.Ordinal));
    }

    private static void RequireOptions(string part, SettingsCommand command)
    {
        var options =
            from option in command.Root.Options
            let parts = Description().Match(option.Description ?? "")
            where parts.Success
            select (Name: $"{option.Name} {option.HelpName}".Trim(), Absent: option.HelpName is null ? "off" : "none", Parts: parts.Groups);
        ConfigurationPage.Require(
            part,
            ["option", "setting", "default", "meaning"],
            options.Select(option =>
                new[]
                {
                    $"`{option.Name}`",
                    $"`{option.Parts["key"]}`",
                    option.Parts["default"] is { Success: true, Value: var value } ? value : option.Absent,
                    option.Parts["meaning"].Value,
                }
            )
        );
    }

    /// <summary>How the help describes an option.</summary>
    [GeneratedRegex(@"^(?<meaning>.+?)( \[default: (?<default>.+)\])? \((?<key>[^ ]+)\)$")]
    private static partial Regex Description();
}
