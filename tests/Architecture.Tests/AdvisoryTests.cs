using System.Diagnostics;
using System.IO.Compression;
using Actors.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Architecture.Tests;

/// <summary>Restores a project with this repository's settings, while a server on loopback reports an advisory for its package.</summary>
public sealed class AdvisoryTests
{
    [Theory]
    [InlineData("Debug", false), InlineData("Release", false), InlineData("Release", true)]
    public async Task An_advisory_fails_only_CI(string configuration, bool isCi)
    {
        using var directory = new TempDirectory();
        await using var server = await StartAuditSourceAsync();
        WriteProject(directory.Path, server.Urls.Single());
        string[] arguments =
        [
            "restore",
            $"-p:Configuration={configuration}",
            $"-p:CI={isCi}",
            "--packages",
            "packages",
            "-nodeReuse:false",
        ];
        var start = new ProcessStartInfo("dotnet", arguments) { WorkingDirectory = directory.Path };
        start.Environment["NUGET_HTTP_CACHE_PATH"] = Path.Combine(directory.Path, "cache");

        using var restore = Programs.Start(start);
        var said = await restore.StandardOutput.ReadToEndAsync();
        await restore.WaitForExitAsync();

        Assert.Contains(isCi ? "error NU1901" : "warning NU1901", said, StringComparison.Ordinal);
        Assert.Equal(isCi, restore.ExitCode != 0);
    }

    private static async Task<WebApplication> StartAuditSourceAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var server = builder.Build();
        Answer("/index.json", """{"version":"3.0.0","resources":[{"@id":"HOST/files.json","@type":"VulnerabilityInfo/6.7.0"}]}""");
        Answer("/files.json", """[{"@name":"base","@id":"HOST/base.json","@updated":"2026-01-01T00:00:00Z"}]""");
        Answer("/base.json", """{"advised":[{"severity":0,"url":"HOST/advisory","versions":"[1.0.0]"}]}""");
        await server.StartAsync();
        return server;

        void Answer(string path, string json) =>
            server.MapGet(path, (HttpRequest request) => json.Replace("HOST", $"http://{request.Host}"));
    }

    private static void WriteProject(string directory, string auditSource)
    {
        using (var package = ZipFile.Open(Path.Combine(directory, "Advised.1.0.0.nupkg"), ZipArchiveMode.Create))
        using (var manifest = new StreamWriter(package.CreateEntry("Advised.nuspec").Open()))
            manifest.Write("<package><metadata><id>Advised</id><version>1.0.0</version></metadata></package>");
        File.WriteAllText(
            Path.Combine(directory, "nuget.config"),
            $"""
            <configuration>
              <packageSources><clear /><add key="folder" value="." /></packageSources>
              <auditSources><clear /><add key="audit" value="{auditSource}/index.json" allowInsecureConnections="true" /></auditSources>
            </configuration>
            """
        );
        File.WriteAllText(
            Path.Combine(directory, "Directory.Build.props"),
            $"""<Project><Import Project="{Path.Combine(Repository.Root, "Directory.Build.props")}" /></Project>"""
        );
        File.WriteAllText(
            Path.Combine(directory, "Library.csproj"),
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><NuGetAudit>true</NuGetAudit></PropertyGroup>
              <ItemGroup><PackageReference Include="Advised" Version="1.0.0" /></ItemGroup>
            </Project>
            """
        );
    }
}
