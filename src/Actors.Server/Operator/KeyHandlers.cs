using System.Text.Json;
using Actors.Log;
using Actors.Log.Locks;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Http;
using Actors.Server.Maps;
using Actors.Server.Node;
using Actors.Server.Singletons;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>The handlers of <see cref="RegisterOperations"/> and <see cref="MapOperations"/>. Most are those of the HTTP API.</summary>
internal static class KeyHandlers
{
    /// <summary>Operators also write the keys that the application owns.</summary>
    private static readonly KeySpace Keys = new();

    public static void Add(Handlers handlers)
    {
        handlers.OnHttp(RegisterOperations.Inspect, (key, silo, http) =>
            RegisterHandlers.InspectAsync(http, silo.Get<SiloRegisters>().Inspector, RegisterHandlers.KeyOf(key.Name))
        );
        handlers.OnHttp(RegisterOperations.Read, (key, silo, http) =>
            RegisterHandlers.ReadAsync(http, Registers(silo), RegisterHandlers.KeyOf(key.Name), silo.Time, stopping: default)
        );
        handlers.OnHttp(RegisterOperations.Propose, (key, silo, http) =>
            RegisterHandlers.ProposeAsync(http, Registers(silo), Keys, RegisterHandlers.KeyOf(key.Name))
        );
        handlers.OnHttp(RegisterOperations.ReadLog, ReadLogAsync);
        handlers.OnHttp(RegisterOperations.FindLock, FindLockAsync);
        handlers.On(RegisterOperations.FindLeader, FindLeaderAsync);
        // The command line asks for all items at once.
        handlers.OnHttp(MapOperations.List, (_, silo, http) =>
            Map(silo).UseAsync(map => MapHandlers.ListAsync(http, map, int.MaxValue, silo.Time, stopping: default))
        );
        handlers.OnHttp(MapOperations.Set, (key, silo, http) => Map(silo).UseAsync(map => MapHandlers.SetAsync(http, map, key.Name)));
        handlers.OnHttp(MapOperations.Remove, (key, silo, http) => Map(silo).UseAsync(map => MapHandlers.RemoveAsync(http, map, key.Name)));
    }

    private static async Task ReadLogAsync(RegisterOperations.Slots slots, SiloCall silo, HttpContext http)
    {
        await using var log = Registers(silo).Log<JsonElement>(slots.Name, time: silo.Time);
        var from = slots.From < 0 ? Math.Max(0, await log.LengthAsync(silo.Ended) + slots.From) : slots.From;
        http.Response.ContentType = OperationAnswers.Lines;
        await foreach (var slot in slots.Follow ? log.TailAsync(from, silo.Ended) : log.ReadAsync(from, cancellationToken: silo.Ended))
            await http.WriteLineAsync(slot);
    }

    private static async Task FindLockAsync(RegisterOperations.ServiceLock asked, SiloCall silo, HttpContext http)
    {
        await using var locks = Locks(silo, asked.Service is { Length: > 0 } service ? service : "locks");
        await LockHandlers.FindAsync(http, locks, asked.Name);
    }

    private static async Task<LeaderStatus?> FindLeaderAsync(Named singleton, SiloCall silo)
    {
        await using var locks = Locks(silo, LeaderElection.LocksNameOf(singleton.Name));
        return await locks.Leases.FindAsync(singleton.Name, silo.Ended) is { } grant && !HasDied(silo, LockService.OwnerOf(grant.Owner))
            ? new(LockService.OwnerOf(grant.Owner), grant.Token)
            : null;
    }

    /// <summary>The grant of a leader that was killed stays until another silo asks for it. An Orleans client has no row.</summary>
    private static bool HasDied(SiloCall silo, string owner) =>
        silo.Get<IClusterMembershipService>().CurrentSnapshot.Members.Values.Where(member => member.Name == owner).ToList()
            is [_, ..] starts
        && starts.TrueForAll(start => start.Status == SiloStatus.Dead);

    private static IRegisters Registers(SiloCall silo) => silo.Get<SiloRegisters>().Registers;

    private static ApplicationMap Map(SiloCall silo) => silo.Get<ApplicationMap>();

    private static LockService Locks(SiloCall silo, string service) => new(Registers(silo), service, LockOptions.OnlyShown, silo.Time);
}
