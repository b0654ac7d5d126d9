using Actors.GrainState.Versions;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>The states that a revert has cleared, beside the sweep.</summary>
public sealed class RevertedStateTests
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [InlineData(false, "kept")]
    [InlineData(true, null)]
    public async Task An_undo_outlasts_the_sweep_but_no_erasure(bool compacts, string? undone)
    {
        using var directory = new TempDirectory();
        var (backup, undo) = (Path.Combine(directory.Path, "backup"), Path.Combine(directory.Path, "undo"));
        await using var nodes = new NodeSet(1);
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnceLocalhost(FreePorts.Consecutive(4), nodes.DataOf(node))
                    .Configure<WriteOnceOptions>(o => o.SweepInterval = TimeSpan.FromMilliseconds(500))
        );
        var services = nodes.Services("n1");
        var cluster = services.GetRequiredService<IClusterOperator>();
        var good = (await cluster.BackUpToFileAsync(backup, null, End)).TakenAt;
        foreach (var key in (string[])["erased", "kept"])
            await (await ActivateAsync(key)).WriteAsync(key);
        await cluster.RevertStatesAsync(
            new()
            {
                States = "swept",
                Backups = backup,
                To = good,
            },
            undo,
            new() { Force = true },
            End
        );

        var erased = await ActivateAsync("erased");
        await erased.ClearAsync();
        await Eventually.IsAsync("the sweep purges the erased state", async () =>
            await services.GetRequiredService<GrainLogs>().StateOf(erased.Id).FindAsync(0) is { Record: null }
        );
        if (compacts)
            Assert.Null((await cluster.CompactAsync(cancellationToken: End)).Problem);
        await cluster.UndoRevertAsync(undo, null, End);

        Assert.Equal((null, undone), (await erased.StoredAsync(), await (await ActivateAsync("kept")).StoredAsync()));

        async Task<SweptCluster.Activation> ActivateAsync(string key)
        {
            var activation = new SweptCluster.Activation(services.GetRequiredKeyedService<IGrainStorage>("Default"), "Default", key);
            await activation.ReadAsync();
            return activation;
        }
    }
}
