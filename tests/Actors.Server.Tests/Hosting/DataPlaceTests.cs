using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>Where a node keeps its stores: not in a second directory by accident, not in git, and not on a file share.</summary>
public sealed class DataPlaceTests : IDisposable
{
    private readonly TempDirectory _elsewhere = new();
    private readonly string _relative = $"data-{Guid.NewGuid():N}";
    private readonly int _port = FreePorts.Consecutive(WriteOnceNodeOptions.PortsPerNode);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Notes => Path.Combine(_elsewhere.Path, "notes");

    private string Former => Path.Combine(_elsewhere.Path, "former");

    public void Dispose()
    {
        _elsewhere.Dispose();
        if (Directory.Exists(_relative))
            Directory.Delete(_relative, recursive: true);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_start_in_another_directory_is_refused_until_that_directory_is_created()
    {
        StartedElsewhere();
        var refusal = await RefusalAsync("Production");
        Assert.Contains($"has its data in '{Former}'", refusal);
        Assert.Contains($"create the directory '{Path.GetFullPath(_relative)}'", refusal);
        Assert.False(Directory.Exists(_relative));

        Directory.CreateDirectory(_relative);
        await ProblemsAsync("Production");
        Assert.Equal(Path.GetFullPath(_relative), await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(Notes)), Token));
        Assert.Equal("*\n", await File.ReadAllTextAsync(Path.Combine(_relative, ".gitignore"), Token));
    }

    [Fact]
    public void Deleted_data_a_restore_and_another_application_begin_anew()
    {
        StartedElsewhere();
        new LocalDirectory(Notes).Claim("other", Options());
        new LocalDirectory(Notes).Claim("shop", Options(restores: true));
        Directory.Delete(Notes, recursive: true);

        StartedElsewhere();
        Directory.Delete(Former, recursive: true);
        new LocalDirectory(Notes).Claim("shop", Options());
    }

    [Fact]
    public void Notes_that_cannot_be_written_stop_no_start()
    {
        File.WriteAllText(Notes, "");
        new LocalDirectory(Notes).Claim("shop", Options());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_new_store_on_a_share_is_refused_and_an_existing_one_is_reported()
    {
        Assert.Contains("is on a network file system (nfs4)", await RefusalAsync("Production", "nfs4"));
        Assert.False(Directory.Exists(NodeDirectory.RegistersOf(_relative)));

        Assert.Contains("disk-on-network", await ProblemsAsync("Development", "cifs"));
        Assert.Contains("disk-on-network", await ProblemsAsync("Production", "nfs4"));
    }

    [Theory]
    [InlineData("ext4")]
    [InlineData("overlay")]
    [InlineData("9p")]
    [InlineData(null)]
    public void Other_file_systems_are_no_shares(string? name) => Assert.Null(NetworkDisk.ProblemOf(_relative, _ => name));

    [Fact]
    public void The_file_system_of_a_directory_is_known() => Assert.NotEmpty(NetworkDisk.FileSystemAt(_elsewhere.Path) ?? "");

    private WriteOnceNodeOptions Options(bool restores = false) =>
        new()
        {
            Node = "localhost",
            Nodes = { ["localhost"] = $"127.0.0.1:{_port}" },
            DataDirectory = _relative,
            Restore = restores,
        };

    /// <summary>Tests share the current directory, so this leaves what a start in another one would.</summary>
    private void StartedElsewhere()
    {
        new LocalDirectory(Notes).Claim("shop", Options());
        File.WriteAllText(Assert.Single(Directory.GetFiles(Notes)), Former);
        Directory.CreateDirectory(NodeDirectory.RegistersOf(Former));
    }

    private async Task<string> RefusalAsync(string environment, string fileSystem = "ext4") =>
        $"{await Record.ExceptionAsync(() => ProblemsAsync(environment, fileSystem))}";

    private async Task<string[]> ProblemsAsync(string environment, string fileSystem = "ext4")
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { EnvironmentName = environment, ApplicationName = "shop" });
        builder.Services.AddSingleton(new LocalDirectory(Notes)).AddSingleton<FileSystemOf>(_ => (string?)fileSystem);
        // The tests may run in a pod.
        builder.Services.AddSingleton<EnvironmentVariables>(_ => (string?)null);
        builder.UseOrleans(silo => silo.UseWriteOnceLocalhost(_port, _relative));
        var host = builder.Build();
        await using ((IAsyncDisposable)host)
        {
            await host.StartAsync(Token);
            var status = await host.Services.GetRequiredService<IClusterOperator>().GetStatusAsync(Token);
            await host.StopAsync(Token);
            return [.. status.Problems.Select(problem => problem.Name)];
        }
    }
}
