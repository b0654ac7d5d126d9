using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests;

/// <summary>Reads from their logs which rules our machines follow.</summary>
internal static class MachineRules
{
    /// <summary>Those of format 10.</summary>
    public static (int Locks, int Reminders, int Directory) Latest => (2, 3, 3);

    /// <summary>The latest versions of their rules that the logs have taken.</summary>
    public static async Task<(int Locks, int Reminders, int Directory)> FindAsync(IServiceProvider client)
    {
        var directory = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(part => OfAsync(client, $"directory/default/{StoredThing.Directory}/{part}"))
        );
        return (await OfAsync(client, HeldLocks.Service), await OfRemindersAsync(client), directory.Max());
    }

    public static Task<int> OfRemindersAsync(IServiceProvider client) => OfAsync(client, "reminders/default");

    private static async Task<int> OfAsync(IServiceProvider client, string log)
    {
        var (registers, version) = (client.GetRequiredService<IRegisters>(), 1);
        for (
            var slot = new SlotKey(log, 0);
            (await registers.ReadAsync(slot.Key)).Winner(slot.Key) is { } winner;
            slot = new(log, slot.Slot + 1)
        )
            foreach (var entry in SlotBatch.Decode(winner.Value).Entries)
                if (VersionStep.Decode(entry.Payload.Span) is { Kind: VersionStepKind.Take } step)
                    version = Math.Max(version, step.Version);
        return version;
    }
}
