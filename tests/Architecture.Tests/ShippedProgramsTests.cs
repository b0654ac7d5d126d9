using System.Diagnostics;
using Actors.Testing;

namespace Architecture.Tests;

/// <summary>What programs need to start on a user's machine.</summary>
public sealed class ShippedProgramsTests
{
    /// <summary><c>tests/platforms net11</c> runs them there.</summary>
    [Theory]
    [InlineData("src/Actors.Tool")]
    [InlineData("src/Actors.Node")]
    [InlineData("Silo")]
    [InlineData("Client")]
    public async Task A_program_accepts_a_later_runtime(string project)
    {
        string[] arguments = ["msbuild", Path.Combine(Repository.Root, project), "-getProperty:RollForward", "-nodeReuse:false"];
        using var build = Programs.Start(new ProcessStartInfo("dotnet", arguments));
        Assert.Equal("Major", (await build.StandardOutput.ReadToEndAsync()).Trim());
    }

    [Theory, InlineData("src/Actors.Node", true), InlineData("samples/Counter", false)]
    public async Task Only_a_server_has_its_runtime_tuned(string project, bool isTuned)
    {
        string[] arguments =
        [
            "msbuild",
            Path.Combine(Repository.Root, project),
            "-getItem:RuntimeHostConfigurationOption",
            "-nodeReuse:false",
        ];
        using var build = Programs.Start(new ProcessStartInfo("dotnet", arguments));
        var settings = await build.StandardOutput.ReadToEndAsync();
        Assert.Contains("System.Globalization.Invariant", settings, StringComparison.Ordinal);
        Assert.All(["Gen0MaxBudget", "SpinLimit", "CallCountThreshold"], setting => Assert.Equal(isTuned, settings.Contains(setting)));
    }

    /// <summary><c>AddSystemd()</c> of .NET 10 does nothing unless it can read "systemd" in /proc/PARENT/comm.</summary>
    [Fact]
    public void A_unit_that_waits_for_readiness_shows_the_parent_process_and_allows_the_notify_socket()
    {
        var units = Repository.Files("*.service").Select(File.ReadAllText).Where(unit => unit.Contains("Type=notify")).ToList();
        Assert.NotEmpty(units);
        Assert.All(units, unit => Assert.DoesNotMatch("(?m)^(ProtectProc=|RestrictAddressFamilies=(?!.*AF_UNIX))", unit));
    }
}
