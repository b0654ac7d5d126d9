using System.IO.Compression;
using Actors.Log.Locks;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests;

/// <summary>No release ends with format 4, but clusters have worked in it. Its stores were written by this program at commit 3773dbed, with
/// <c>write 0.4</c>.</summary>
public sealed class FormatFourTests
{
    [Fact(Timeout = 300_000)]
    public async Task Its_stores_open_whole_and_the_cluster_goes_on_to_the_latest_format_with_its_locks_and_reminders()
    {
        using var data = new TempDirectory();
        await ZipFile.ExtractToDirectoryAsync(Path.Combine(AppContext.BaseDirectory, "Formats", "4", "stores.zip"), data.Path);
        await using var application = await StoredApplication.StartAsync(new Release("0.4"), data.Path, silo =>
            silo.GetRequiredService<ClusterNode>().Formats = new FormatRange(FormatRange.First, 4)
        );
        var node = application.Services.GetRequiredService<ClusterNode>();
        await using var locks = new LockService(application.Services.GetRequiredService<IRegisters>());
        await using var held = await locks.AcquireAsync("kept");
        Assert.Equal(4, node.Configuration.Format);

        node.Formats = FormatRange.Present;

        await Eventually.IsAsync("the latest format has begun", () => Task.FromResult(node.Configuration.Format == node.Formats.Max));
        await application.FindAsync();
        Assert.Equal(held.Token, (await locks.Leases.FindAsync("kept"))?.Token);
    }
}
