using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Architecture.Tests;

/// <summary>What operations.md says of a silo that was declared dead.</summary>
public sealed partial class RestartTests
{
    [Fact]
    public void An_application_keeps_the_handler_of_Orleans_which_aborts_the_process()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.UseOrleans(silo => silo.UseWriteOnce(options => options.Node = "n1"));
        using var host = builder.Build();
        Assert.Equal("Orleans.Runtime.FatalErrorHandler", host.Services.GetRequiredService<IFatalErrorHandler>().GetType().FullName);
        Assert.Contains("Orleans aborts the application's process", Read("docs/operations.md"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_unit_of_systemd_starts_it_again_however_often() =>
        Assert.Equal(
            ["StartLimitIntervalSec=0", "Restart=always", "RestartPreventExitStatus=2"],
            Restarts().Matches(Read("deploy/systemd/actors.service")).Select(line => line.Value)
        );

    /// <summary>These kinds have no other policy than to restart.</summary>
    [Theory]
    [InlineData("nodes/set/nodes.yaml", "StatefulSet")]
    [InlineData("application/pods/guests.yaml", "Deployment")]
    public void Kubernetes_starts_it_again(string manifest, string kind) =>
        Assert.Contains($"\nkind: {kind}\n", Read($"deploy/kubernetes/{manifest}"), StringComparison.Ordinal);

    private static string Read(string file) => File.ReadAllText(Path.Combine(Repository.Root, file)).ReplaceLineEndings("\n");

    [GeneratedRegex("^(StartLimit\\w+|Restart|RestartPreventExitStatus)=.*", RegexOptions.Multiline)]
    private static partial Regex Restarts();
}
