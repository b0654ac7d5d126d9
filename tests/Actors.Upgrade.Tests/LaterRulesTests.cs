using System.IO.Compression;
using Actors.Log.Locks;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;

namespace Actors.Upgrade.Tests;

/// <summary>Our machines take later rules while they are in use.</summary>
public sealed class LaterRulesTests
{
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_cluster_with_the_stores_of_0_4_goes_on_to_the_latest_format_with_its_locks_and_reminders()
    {
        var release = new Release("0.4");
        using var data = new TempDirectory();
        await ZipFile.ExtractToDirectoryAsync(release.Stores, data.Path);
        await using var application = await StoredApplication.StartAsync(release, data.Path, silo =>
            silo.GetRequiredService<MembershipHost>().Formats = new FormatRange(FormatRange.V3, FormatRange.V3)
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
        Assert.Equal(FormatRange.V3, node.Configuration.Format);

        application.ExpectNoClients();
        // The next format erases the log of the reminders.
        node.Formats = new FormatRange(FormatRange.V3, FormatRange.V15);

        await Eventually.IsAsync("the latest rules are followed", async () =>
            await MachineRules.FindAsync(application.Services) == MachineRules.Latest
        );
        await application.FindAsync();

        node.Formats = FormatRange.Present;

        var reminders = application.Services.GetRequiredService<WriteOnceReminderTable>().Store;
        await Eventually.IsAsync("the reminders are converted", () => reminders.IsCopiedAsync(CancellationToken.None).AsTask());
        await application.FindAsync();
        foreach (var held in new[] { first, second })
            Assert.Equal((held.Token, false), ((await locks.Leases.FindAsync(held.Name))?.Token, held.Lost.IsCancellationRequested));
    }
}
