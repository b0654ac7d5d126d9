using System.IO.Compression;
using Actors.Log.Locks;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;

namespace Actors.Upgrade.Tests;

/// <summary>No release ends with format 4, but clusters have worked in it. Its stores were written by this program at commit 3773dbed, with
/// <c>write 0.4</c>.</summary>
public sealed class FormatFourTests
{
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Its_stores_open_whole_and_the_cluster_goes_on_to_the_latest_format_with_its_locks_and_reminders()
    {
        using var data = new TempDirectory();
        await ZipFile.ExtractToDirectoryAsync(Path.Combine(AppContext.BaseDirectory, "Formats", "4", "stores.zip"), data.Path);
        await using var application = await StoredApplication.StartAsync(new Release("0.4"), data.Path, silo =>
            silo.GetRequiredService<MembershipHost>().Formats = new FormatRange(FormatRange.First, 4)
        );
        var node = application.Services.GetRequiredService<MembershipHost>();
        await using var locks = new LockService(application.Services.GetRequiredService<IRegisters>(), HeldLocks.Service);
        await using HeldLock first = await locks.AcquireAsync("first"),
            second = await locks.AcquireAsync("second");
        var directory = application.Services.GetRequiredKeyedService<IGrainDirectory>(StoredThing.Directory);
        // A directory takes later rules only if it is written.
        await directory.Register(
            new GrainAddress
            {
                GrainId = GrainId.Create("cart", "bo"),
                ActivationId = ActivationId.NewId(),
                SiloAddress = application.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress,
            }
        );
        Assert.Equal(4, node.Configuration.Format);

        application.ExpectNoClients();
        node.Formats = FormatRange.Present;

        await Eventually.IsAsync("the latest rules are followed", async () =>
            await MachineRules.FindAsync(application.Services) == MachineRules.Latest
        );
        await application.FindAsync();
        foreach (var held in new[] { first, second })
            Assert.Equal((held.Token, false), ((await locks.Leases.FindAsync(held.Name))?.Token, held.Lost.IsCancellationRequested));
    }
}
