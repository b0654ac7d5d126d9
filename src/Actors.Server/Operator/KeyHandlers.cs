using System.Text.Json;
using Actors.Log;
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
        handlers.OnHttp(RegisterOperations.FindLock, (asked, silo, http) =>
            LockHandlers.FindAsync(
                http,
                Locks(silo).Of(asked.Service is { Length: > 0 } service ? service : ShownLocks.Default),
                asked.Name
            )
        );
        handlers.On(RegisterOperations.FindLeader, async (singleton, silo) =>
            await Locks(silo).FindLeaderAsync(singleton.Name, silo.Ended) is { } leader ? new LeaderStatus(leader.Node, leader.Token) : null
        );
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

    private static IRegisters Registers(SiloCall silo) => silo.Get<SiloRegisters>().Registers;

    private static ApplicationMap Map(SiloCall silo) => silo.Get<ApplicationMap>();

    private static ShownLocks Locks(SiloCall silo)
    {
        // Refuses a silo without registers.
        _ = Registers(silo);
        return silo.Get<ShownLocks>();
    }
}
