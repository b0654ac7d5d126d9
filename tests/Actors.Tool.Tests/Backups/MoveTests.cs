using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Actors.Storage.RocksDb;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

namespace Actors.Tool.Tests;

/// <summary>From a stopped single node to a new cluster.</summary>
public sealed class MoveTests : FakeNodeTests, IDisposable
{
    private const string Waits = "GET cluster/restores/waits";

    private readonly TempDirectory _files = new();
    private readonly Guid _restore = Guid.NewGuid();
    private readonly List<string> _backups = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Old => Path.Combine(_files.Path, "old");

    private string Store => Path.Combine(Old, "registers");

    private string Mark => Path.Combine(Old, "moved");

    public void Dispose() => _files.Dispose();

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Three_nodes_begin_with_what_the_one_wrote_at_its_stop_and_log_no_error_and_the_one_starts_no_more()
    {
        var (log, large) = (new LogLines(), new string('x', 400_000));
        var nodes = ((string[])["n1", "n2", "n3"]).ToDictionary(node => node, _ => $"127.0.0.1:{FreePorts.Consecutive(3)}");
        Tool.Options = ["--node", nodes["n2"], "--connect-timeout", "60"];
        using (var single = Build(new(), silo => silo.UseWriteOnceLocalhost(FreePorts.Consecutive(3), Old)))
        {
            await single.StartAsync(Token);
            await Grains(single).GetGrain<ICartGrain>(1).AddAsync(large);
            await Grains(single).GetGrain<ICartGrain>(1).RemindAsync("expire");
            for (var count = 0; count < 7; count++)
                await Grains(single).GetGrain<ILazyCounterGrain>(1).AddAsync();
            await ExpectAsync(1, "is in use. Stop its node");
            await single.StopAsync(Token);
        }
        var before = Listing();

        var hosts = nodes.Keys.Select(node => Build(log, silo => silo.UseWriteOnce(options => Fill(options, node)))).ToList();
        try
        {
            var starting = Task.WhenAll(hosts.Take(2).Select(host => host.StartAsync(Token)));
            await Eventually.IsAsync(
                () => $"only n3 is missing: {Tool.Error}",
                async () => await Tool.RunAsync("move", Old, "--wait", "1s") == 3 && Tool.Error.Contains("not-ready: n3 does not answer.")
            );
            var moving = Tool.RunAsync("move", Old);
            starting = Task.WhenAll(starting, hosts[2].StartAsync(Token));
            Assert.True(await moving == 0, Tool.Error);
            await starting;

            Assert.Equal(8, await Grains(hosts[2]).GetGrain<ILazyCounterGrain>(1).AddAsync());
            Assert.Equal(large, await Grains(hosts[0]).GetGrain<ICartGrain>(1).ListAsync());
            Assert.Equal(0, await Tool.RunAsync("reminder", "list", "cart"));
            Assert.Contains("expire", Tool.Output, StringComparison.Ordinal);
            await ExpectAsync(1, "was restored here before");
            Assert.Equal(before, Listing().Where(entry => !entry.StartsWith(Mark, StringComparison.Ordinal)));
            Assert.DoesNotContain(log.All, line => line.Level >= LogLevel.Error);
            await Task.WhenAll(hosts.Select(host => host.StopAsync(Token)));
        }
        finally
        {
            hosts.ForEach(host => host.Dispose());
        }

        Assert.Contains("has moved to another cluster", $"{await Record.ExceptionAsync(RunSingleAsync)}", StringComparison.Ordinal);
        File.Delete(Mark);
        await RunSingleAsync();

        async Task RunSingleAsync()
        {
            using var single = Build(new(), silo => silo.UseWriteOnceLocalhost(FreePorts.Consecutive(3), Old));
            await single.StartAsync(Token);
            await single.StopAsync(Token);
        }

        void Fill(WriteOnceNodeOptions options, string node)
        {
            (options.Node, options.DataDirectory, options.Restore) = (node, Path.Combine(_files.Path, node), true);
            foreach (var (name, address) in nodes)
                options.Nodes[name] = address;
        }

        static IGrainFactory Grains(IHost host) => host.Services.GetRequiredService<IGrainFactory>();
    }

    [Fact]
    public async Task A_copy_that_differs_is_not_opened_and_only_the_same_data_continues_the_move()
    {
        Write("orders/1");
        Accept();
        Node.Answers[$"POST cluster/restores/{_restore}/verify"] = FakeNode.Problem(503, "no-backup", "n2: It differs.");
        await ExpectAsync(1, "n2: It differs.");
        Assert.DoesNotContain(Node.Asked, call => call.Contains("/end", StringComparison.Ordinal));

        Accept();
        var (exitCode, json) = await Tool.RunJsonAsync("move", Old);
        Assert.Equal((0, 1), (exitCode, json.GetProperty("registers").GetInt32()));
        Write("orders/2");
        await ExpectAsync(0);
        Assert.Equal([_backups[0], _backups[2]], _backups.Distinct());
    }

    [Fact]
    public async Task Only_a_complete_move_marks_the_directory()
    {
        Write("orders/1");
        Accept();
        Node.Answers[$"POST cluster/restores/{_restore}/verify"] = FakeNode.Problem(503, "no-backup", "n2: It differs.");
        await ExpectAsync(1);
        Assert.False(File.Exists(Mark));

        Accept();
        await ExpectAsync(0);
        Assert.True(File.Exists(Mark));
    }

    [Fact]
    public async Task Nodes_with_another_ClusterId_get_no_data_unless_the_command_names_that_id()
    {
        using (var single = Build(new(), silo => silo.UseWriteOnceLocalhost(FreePorts.Consecutive(3), Old).Configure<ClusterOptions>(Name)))
        {
            await single.StartAsync(Token);
            await single.StopAsync(Token);
        }
        Accept();
        Node.Status = ClusterNodesTests.StatusOf(Node) with { ClusterId = "default" };
        await ExpectAsync(1);
        Assert.Equal(["--cluster-id", "my shop"], await Pasted.ArgumentsAsync(Tool.Error, "--cluster-id "));
        await ExpectAsync(1, "'default'", "--new-cluster-id", "other");
        Assert.Empty(_backups);
        Assert.False(File.Exists(Mark));

        await ExpectAsync(0, "", "--new-cluster-id", "default");
        Node.Status = ClusterNodesTests.StatusOf(Node) with { ClusterId = "my shop" };
        await ExpectAsync(0);

        static void Name(ClusterOptions options) => options.ClusterId = "my shop";
    }

    [Fact]
    public async Task A_mark_that_cannot_be_written_fails_no_move()
    {
        Write("orders/1");
        Accept();
        Directory.CreateDirectory(Mark);
        await ExpectAsync(0);
        Assert.Contains("Do not start the single node again", Tool.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_command_waits_for_the_nodes_as_long_as_it_may()
    {
        Write("orders/1");
        Accept();
        Node.Answers[Waits] = context => context.Response.WriteAsJsonAsync((string[])["n3 does not answer."]);
        await ExpectAsync(3, "not-ready: n3 does not answer.", "--wait", "1s");
        Assert.Empty(_backups);

        Tool.Options = ["--node", $"127.0.0.1:{FreePorts.Consecutive(3)}"];
        await ExpectAsync(3, "not-ready: ", "--wait", "1s");
    }

    [Fact]
    public async Task A_directory_that_may_lack_data_is_refused_before_a_node_is_asked()
    {
        await ExpectAsync(1, "is not the data directory of a node");
        Write("orders/1", "n1", "n2", "n3");
        await ExpectAsync(1, "one of 3 nodes");
        Directory.Delete(Old, recursive: true);

        Write("orders/1");
        foreach (var near in (string[])[_files.Path, Store])
        {
            Assert.Equal(1, await Tool.RunAsync("move", near));
            Assert.Contains($"Do you mean '{Old}'?", Tool.Error, StringComparison.Ordinal);
        }
        Assert.Equal(2, await Tool.RunAsync("restore", Old));
        Assert.Contains("actors move", Tool.Error, StringComparison.Ordinal);
        // The opening also moves the write-ahead log to a table.
        using (RocksDbRegisterStore.Open(Store, "n1"))
            await ExpectAsync(1, "is in use");
        foreach (var table in Directory.GetFiles(Store, "*.sst", SearchOption.AllDirectories))
            await File.WriteAllBytesAsync(table, [.. new byte[16], .. (await File.ReadAllBytesAsync(table, Token))[16..]], Token);
        await ExpectAsync(1, "is damaged");
        Assert.Empty(Node.Asked);
    }

    private static IHost Build(LogLines log, Func<ISiloBuilder, ISiloBuilder> use)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(log);
        builder.UseOrleans(silo => use(silo).UseWriteOnceReminders());
        return builder.Build();
    }

    private async Task ExpectAsync(int exitCode, string error = "", params string[] options)
    {
        Assert.True(await Tool.RunAsync(["move", Old, .. options]) == exitCode, Tool.Error);
        Assert.Contains(error, Tool.Error, StringComparison.Ordinal);
    }

    /// <summary>The time of a directory also shows a file that has come and gone.</summary>
    private List<string> Listing() =>
        [
            .. new DirectoryInfo(Old)
                .EnumerateFileSystemInfos("*", SearchOption.AllDirectories)
                .Select(entry => $"{entry.FullName} {entry.LastWriteTimeUtc:O}")
                .Order(),
        ];

    private void Write(string key, params string[] nodes)
    {
        using var store = RocksDbRegisterStore.Open(Store, "n1");
        StoreOwner.Claim(store, "n1", nodes is [] ? new(["n1"], 1) : new(nodes, 3));
        var proposal = new Proposal(ProposalId.New(), new RegisterValue("shipped"u8.ToArray(), "text/plain"));
        store.Write([new(new RegisterKey(key), AcceptorState.Initial with { Chosen = proposal })], durable: true);
    }

    private void Accept()
    {
        Node.Answers[Waits] = context => context.Response.WriteAsync("[]");
        Node.Answers["POST cluster/restores"] = context =>
        {
            _backups.Add($"{context.Request.Query["backup"]}");
            return context.Response.WriteAsJsonAsync(new BegunRestore(_restore, IsWhole: false));
        };
        foreach (var step in (string[])["parts", "verify", "end"])
            Node.Answers[$"POST cluster/restores/{_restore}/{step}"] = _ => Task.CompletedTask;
    }
}

public interface ILazyCounterGrain : IGrainWithIntegerKey
{
    Task<int> AddAsync();
}

/// <summary>Writes only when it is deactivated.</summary>
public sealed class LazyCounterGrain : Grain<int>, ILazyCounterGrain
{
    public Task<int> AddAsync() => Task.FromResult(++State);

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) => WriteStateAsync();
}
