using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>Which node the tool asks.</summary>
public sealed class ClusterNodesTests : IAsyncLifetime
{
    private readonly ToolLine _tool = new();
    private FakeNode _n1 = null!,
        _n2 = null!;

    public async ValueTask InitializeAsync()
    {
        (_n1, _n2) = (await FakeNode.StartAsync(), await FakeNode.StartAsync());
        _n1.Status = _n2.Status = StatusOf(_n1, _n2);
    }

    [Fact]
    public async Task The_base_port_of_a_node_is_enough()
    {
        Assert.Equal(0, await _tool.RunAsync("status", "--node", _n1.Address));
        Assert.Contains(_n1.Asked, asked => asked.StartsWith("GET cluster ", StringComparison.Ordinal) && asked.Contains('@'));
        Assert.Empty(_n2.Asked);
    }

    /// <summary>As the log of a node shows it.</summary>
    [Fact]
    public async Task The_port_of_the_cluster_transport_is_good_too() =>
        Assert.Equal(0, await _tool.RunAsync("status", "--node", $"127.0.0.1:{_n1.Port}"));

    [Fact]
    public async Task Nodes_come_from_the_environment()
    {
        _tool.Environment["ACTORS_NODE"] = $"127.0.0.1:1,{_n2.Address}";
        Assert.Equal(0, await _tool.RunAsync("status"));
        Assert.NotEmpty(_n2.Asked);
    }

    /// <summary>The node dies after it has told of the others.</summary>
    [Fact]
    public async Task A_command_goes_on_at_another_node()
    {
        _n1.Answers["POST cluster/remove/n3"] = Accepted;
        var told = 0;
        _n1.Answers["GET cluster"] = async context =>
        {
            if (told++ > 0)
                context.Abort();
            else
                await context.Response.WriteAsJsonAsync(StatusOf(_n1, _n2) with { Settled = false }, JsonSerializerOptions.Web);
        };
        Assert.Equal(0, await _tool.RunAsync("remove", "n3", "--node", _n1.Address));
        Assert.Contains(_n2.Asked, asked => asked.StartsWith("GET cluster ", StringComparison.Ordinal));
    }

    /// <summary>A node that hangs takes connections, and says nothing.</summary>
    [Fact]
    public async Task A_node_that_hangs_is_passed_over()
    {
        _n1.Answers["GET "] = context => Task.Delay(Timeout.Infinite, context.RequestAborted);
        Assert.Equal(0, await _tool.RunAsync("status", "--connect-timeout", "60", "--node", _n1.Address, "--node", _n2.Address));
        Assert.Equal(3, await _tool.RunAsync("status", "--connect-timeout", "0.2", "--node", _n1.Address));
        Assert.Contains($"127.0.0.1:{_n1.Port} does not answer within 0.2 s.", _tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_node_is_a_clear_failure()
    {
        Assert.Equal(3, await _tool.RunAsync("status", "--node", "127.0.0.1:1"));
        Assert.Contains("127.0.0.1:3", _tool.Error, StringComparison.Ordinal);
        Assert.Contains("--node HOST:PORT,HOST:PORT", _tool.Error, StringComparison.Ordinal);
        Assert.Equal(2, await _tool.RunAsync("status", "--node", "nonsense"));
    }

    [Fact]
    public async Task A_follower_whose_only_node_is_down_asks_for_the_list()
    {
        using var backups = new TempDirectory();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var follower = _tool.App.RunAsync(
            ["backup", backups.Path, "--follow", "--node", $"127.0.0.1:{FreePorts.Cluster(1).Split(':')[1]}"],
            stop.Token
        );
        await Eventually.IsAsync(() => _tool.Error.Contains("will try again", StringComparison.Ordinal));
        await stop.CancelAsync();
        await follower;
        Assert.Contains("--node HOST:PORT,HOST:PORT", _tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_is_cut_off_does_not_speak_for_the_cluster()
    {
        _n1.Status = StatusOf(_n1, _n2) with { Decides = false };
        Assert.Equal(0, await _tool.RunAsync("status", "--node", _n1.Address));
        _n2.Status = StatusOf(_n1, _n2) with { Decides = false };
        Assert.Equal(3, await _tool.RunAsync("status", "--node", _n1.Address));
        Assert.StartsWith("Storage calls fail", _tool.Output, StringComparison.Ordinal);
    }

    /// <summary>Only the upgraded node knows of the problem.</summary>
    [Theory]
    [InlineData("0.9.1", "0.10.0-dev+abc", "node-unreachable")]
    [InlineData("0.9.0", "0.9.1", null)]
    public async Task During_an_upgrade_a_check_asks_the_latest_release(string asked, string other, string? problem)
    {
        var status = StatusOf(_n1, _n2);
        status = status with { Nodes = [status.Nodes[0] with { Version = asked }, status.Nodes[1] with { Version = other }] };
        var unreachable = new ClusterProblem
        {
            Name = "node-unreachable",
            Subject = "n1",
            Since = default,
            Silos = [],
            Detail = "",
            Remedy = "",
        };
        _n1.Status = status with { Version = asked };
        _n2.Status = status with { Version = other, Problems = [unreachable] };

        var (exitCode, json) = await _tool.RunJsonAsync("status", "--check", "--node", _n1.Address);

        var names = json.GetProperty("problems").EnumerateArray().Select(found => found.GetProperty("name").GetString());
        Assert.Equal((problem is null ? 0 : 1, problem), (exitCode, names.SingleOrDefault()));
    }

    /// <summary>A port with TLS ends a connection without it.</summary>
    [Fact]
    public async Task A_cluster_with_TLS_is_told_from_one_that_is_down()
    {
        using var port = new TcpListener(IPAddress.Loopback, 0);
        port.Start();
        var end = Task.Run(async () =>
        {
            while (true)
                (await port.AcceptTcpClientAsync(TestContext.Current.CancellationToken)).Close();
        });
        Assert.Equal(3, await _tool.RunAsync("status", "--node", $"127.0.0.1:{((IPEndPoint)port.LocalEndpoint).Port - 2}"));
        Assert.Contains("--tls-ca", _tool.Error, StringComparison.Ordinal);
        port.Stop();
        await Assert.ThrowsAnyAsync<Exception>(() => end);
    }

    public async ValueTask DisposeAsync()
    {
        await _n1.DisposeAsync();
        await _n2.DisposeAsync();
    }

    internal static Task Accepted(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status202Accepted;
        return Task.CompletedTask;
    }

    internal static ClusterStatus StatusOf(params FakeNode[] nodes) =>
        new()
        {
            Problems = [],
            Settled = true,
            Decides = true,
            Format = 3,
            Nodes =
            [
                .. nodes.Select(
                    (node, i) =>
                        new NodeStatus
                        {
                            Name = $"n{i + 1}",
                            Address = node.Address,
                            Answers = true,
                        }
                ),
            ],
        };
}
