using Actors.Operations;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

public sealed class SalvagedRestoreTests : IAsyncDisposable
{
    private const int States = 500;

    private readonly NodeSet _nodes = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    /// <summary>n1 misses the recent states, a block of old states is damaged on n2, and n3 is lost.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task States_that_only_a_damaged_store_has_are_read_and_written_after_the_restore()
    {
        await _nodes.StartAsync(node => Build(node, restores: false));
        await ChangeAsync("old", from: null, to: "first");
        using (var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n1"])))
            Assert.True((await node.CallAsync(NodeOperations.Sync, new(), Token)).InSync);
        await _nodes.StopAsync("n1");
        await ChangeAsync("recent", from: null, to: "first");
        await Task.WhenAll(_nodes.KillAsync("n2"), _nodes.KillAsync("n3"));
        DamageOldStates("n2");

        using var backup = new MemoryStream();
        var (_, losses) = await BackupFiles.RecoverAsync(backup, [_nodes.DataOf("n1"), _nodes.DataOf("n2")], null, Token);
        Assert.Contains("old", Assert.Single(losses.DamagedRanges).Last);
        await _nodes.RestoreAsync(backup, node => Build(node, restores: true));

        await ChangeAsync("recent", from: "first", to: "second");
        await ChangeAsync("old", from: "first", to: "second");
    }

    private void DamageOldStates(string node)
    {
        var store = Path.Combine(_nodes.DataOf(node), "registers");
        // The opening moves the write-ahead log to a table.
        RocksDbRegisterStore.Open(store, node, new() { Compress = false }).Dispose();
        var table = Files.With(store, "first old250").Single();
        Files.FlipBit(table, File.ReadAllBytes(table).AsSpan().IndexOf("first old250"u8));
    }

    private Task ChangeAsync(string group, string? from, string to) =>
        Parallel.ForAsync(0, States, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (number, _) =>
        {
            var key = $"{group}{number}";
            var state = new SweptCluster.Activation(_nodes.Services("n2").GetRequiredService<IGrainStorage>(), "Default", key);
            Assert.Equal(from is null ? null : $"{from} {key}", await state.ReadAsync());
            await state.WriteAsync($"{to} {key}");
        });

    private IHost Build(string node, bool restores) =>
        NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(options =>
                {
                    _nodes.Fill(options, node);
                    options.Restore = restores;
                })
            )
        );
}
