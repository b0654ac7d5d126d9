using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests;

/// <summary>A deployment that lacks its configuration does not become many clusters of one.</summary>
public sealed class LocalhostValidatorTests
{
    private const string Pod = "KUBERNETES_SERVICE_HOST=kubernetes",
        Container = "DOTNET_RUNNING_IN_CONTAINER=true",
        Sdk = $"{Container} DOTNET_SDK_VERSION=10.0.100";

    [Theory]
    [InlineData("Production", Pod, "in Kubernetes")]
    [InlineData("Production", $"{Pod} {Sdk}", "in Kubernetes")]
    [InlineData("Staging", Container, "in a container")]
    [InlineData("Production", "WEBSITE_INSTANCE_ID=a", "in Azure App Service")]
    [InlineData("Production", "SYSTEMD_EXEC_PID=own", "as a service of systemd")]
    public void A_deployed_process_is_refused(string environment, string variables, string place)
    {
        var refusal = Assert.Throws<OrleansConfigurationException>(() => NodeOf(environment, variables)).Message;
        Assert.Contains($"runs {place}, in the environment '{environment}'", refusal);
        Assert.Contains("Acceptors = 1", refusal);
    }

    [Theory]
    [InlineData("Development", Pod)]
    [InlineData("Production", $"{Pod} DOTNET_WATCH=1")]
    [InlineData("Production", Sdk)]
    [InlineData("Production", "SYSTEMD_EXEC_PID=0 INVOCATION_ID=a")]
    public void The_process_of_a_developer_starts(string environment, string variables) =>
        Assert.Equal("localhost", NodeOf(environment, variables));

    [Fact]
    public void A_Windows_service_is_refused() =>
        Assert.Contains(
            "runs as a Windows service",
            Assert
                .Throws<OrleansConfigurationException>(() =>
                    NodeOf("Production", "A=b", silo => silo.Services.AddSingleton<IHostLifetime, WindowsServiceLifetime>())
                )
                .Message
        );

    [Fact]
    public void A_deployed_process_starts_if_it_is_told_that_it_is_alone() =>
        Assert.Equal("localhost", NodeOf("Production", Pod, silo => silo.UseWriteOnce(options => options.Acceptors = 1)));

    [Fact]
    public void A_deployed_process_starts_with_its_nodes()
    {
        using var data = new TempDirectory();
        Assert.Equal("n1", NodeOf("Production", Pod, silo => silo.UseWriteOnce(Fill)));

        void Fill(WriteOnceNodeOptions options)
        {
            (options.Node, options.DataDirectory) = ("n1", data.Path);
            foreach (var number in new[] { 1, 2, 3 })
                options.Nodes[$"n{number}"] = $"127.0.0.1:71{number}0";
        }
    }

    [Fact]
    public void A_test_on_a_disk_in_memory_starts_in_a_pod()
    {
        var builder = Microsoft.AspNetCore.Builder.WebApplication.CreateSlimBuilder();
        builder.Environment.EnvironmentName = "Testing";
        builder.UseOrleans(silo => silo.UseWriteOnceLocalhost().Services.AddSingleton(Variables(Pod)));
        builder.WebHost.UseWriteOnceInMemory();
        using var app = builder.Build();
        Assert.Equal("n1", app.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value.Node);
    }

    private static string NodeOf(string environment, string variables, Action<ISiloBuilder>? configure = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { EnvironmentName = environment });
        builder.Services.AddSingleton(Variables(variables));
        builder.UseOrleans(silo =>
        {
            silo.UseWriteOnceLocalhost();
            configure?.Invoke(silo);
        });
        using var host = builder.Build();
        return host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value.Node;
    }

    private static EnvironmentVariables Variables(string variables)
    {
        var all = variables.Replace("own", $"{Environment.ProcessId}").Split(' ').Select(variable => variable.Split('='));
        return name => all.SingleOrDefault(variable => variable[0] == name)?[1];
    }

    private sealed class WindowsServiceLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
