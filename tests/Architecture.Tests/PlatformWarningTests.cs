using System.Diagnostics;
using System.Text.RegularExpressions;
using Actors.Testing;

namespace Architecture.Tests;

/// <summary>What the package <c>Actors.Server</c> says when an application is published for a platform.</summary>
public sealed partial class PlatformWarningTests
{
    private static readonly string[] With = ["linux-x64", "linux-musl-arm64", "osx-arm64", "win-x64"],
        Without = ["freebsd-x64", "linux-arm", "win-arm64", "win-x86"];

    [Fact]
    public async Task Trimming_and_a_platform_without_RocksDB_get_a_warning_and_one_with_glibc_its_version()
    {
        using var directory = new TempDirectory();
        var project = Path.Combine(directory.Path, "application.proj");
        await File.WriteAllTextAsync(
            project,
            $"""
            <Project>
              <Import Project="{Path.Combine(Repository.Root, "src/Actors.Server/buildTransitive/Actors.Server.targets")}" />
              <ItemGroup><Each Include="{string.Join(';', [.. With, .. Without])}" /></ItemGroup>
              <Target Name="PrepareForPublish" />
              <Target Name="Publish" DependsOnTargets="PrepareForPublish" />
              <Target Name="All">
                <MSBuild Projects="application.proj" Targets="Publish" Properties="RuntimeIdentifier=%(Each.Identity)" />
                <MSBuild Projects="application.proj" Targets="Publish" Properties="RuntimeIdentifier=osx-x64;PublishTrimmed=true" />
                <MSBuild Projects="application.proj" Targets="Publish" Properties="RuntimeIdentifier=osx-x64;PublishAot=true" />
              </Target>
            </Project>
            """
        );
        string[] arguments = ["msbuild", project, "-t:All", "-m:1", "-nodeReuse:false", "-tl:off"];
        using var build = Programs.Start(new ProcessStartInfo("dotnet", arguments));
        var said = await build.StandardOutput.ReadToEndAsync();
        await build.WaitForExitAsync();
        Assert.True(build.ExitCode == 0, said);
        Assert.Equal(Without, Warned().Matches(said).Select(warning => warning.Groups[1].Value));
        Assert.Equal(2, said.Split('\n').Count(line => line.Contains("ACTORS002", StringComparison.Ordinal)));
        Assert.Single(said.Split('\n'), line => line.Contains("glibc 2.34", StringComparison.Ordinal));
    }

    [GeneratedRegex(@"ACTORS001: RocksDB has no library for ([\w-]+)")]
    private static partial Regex Warned();
}
