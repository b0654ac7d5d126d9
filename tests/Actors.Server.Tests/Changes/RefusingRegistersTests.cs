using Actors.Protocol.Node;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>A node whose membership store votes while its store of registers refuses. <see cref="ScrubberTests"/> has a damaged
/// store.</summary>
public sealed class RefusingRegistersTests : IAsyncDisposable
{
    private const long Disk = 100L << 30;

    private readonly NodeSet _nodes = new();
    private volatile string? _full;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_stale_store_stops_a_change_of_nodes()
    {
        await StartAsync();
        var stale = _nodes.Services("n2").GetRequiredService<RegisterHost>().Node;

        Assert.NotNull(await stale.HearAsync([default, new StoreMark(stale.Incarnation, 1_000_000_000), default]));

        await ChangesAreRefusedAsync("another node has seen");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_full_disk_stops_a_change_of_nodes_until_there_is_room()
    {
        await StartAsync();

        _full = "n2";
        await ChangesAreRefusedAsync("disk-almost-full");

        _full = null;
        await Eventually.IsAsync("n2 votes", async () => await ReplaceAsync() == "n2 votes: its stores are not lost.");
    }

    private Task StartAsync() =>
        _nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(options => _nodes.Fill(options, node))
                    .WithLongTimeouts()
                    .Services.AddSingleton<DiskSpace>(_ => node == _full ? (Disk, 0) : (0, Disk))
        );

    private async Task ChangesAreRefusedAsync(string reason)
    {
        await Eventually.IsAsync("the refusal names the reason", async () => (await ReplaceAsync())!.Contains(reason));
        var changes = _nodes.Services("n1").GetRequiredService<IClusterOperator>();
        Assert.Contains("n2 does not vote.", await changes.SetZonesAsync(_nodes.Nodes.Keys.ToDictionary(node => node), Token));
    }

    private Task<string?> ReplaceAsync() =>
        _nodes.Services("n1").GetRequiredService<IClusterOperator>().ReplaceAsync("n2", cancellationToken: Token);
}
