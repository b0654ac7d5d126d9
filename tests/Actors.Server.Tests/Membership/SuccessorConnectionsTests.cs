using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>Which connections Orleans closes when a silo is declared dead.</summary>
public sealed class SuccessorConnectionsTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_connection_that_was_opened_for_a_crashed_silo_and_reached_its_successor_stays_open()
    {
        await using var silos = await SiloSet.StartAsync();
        var (caller, successor) = (silos.Services("n1"), silos.AddressOf("n2"));
        // An earlier generation would count as dead already.
        var crashed = SiloAddress.New(successor.Endpoint, successor.Generation + 1);
        var (toSuccessor, toHanging) = (await ConnectAsync(caller, crashed), await ConnectAsync(caller, silos.AddressOf("n3")));

        await DeclareDeadAsync(caller, crashed);
        await DeclareDeadAsync(caller, silos.AddressOf("n3"));

        // Orleans closes connections in the order of the deaths.
        await Eventually.IsAsync("the connection to a dead silo is closed", () => Task.FromResult(!IsOpen(toHanging)));
        Assert.True(IsOpen(toSuccessor));
    }

    /// <summary>As Orleans does for a message to that silo.</summary>
    private static async Task<object> ConnectAsync(IServiceProvider caller, SiloAddress silo)
    {
        var manager = typeof(IClusterClient).Assembly.GetType("Orleans.Runtime.Messaging.ConnectionManager", throwOnError: true)!;
        var connecting = Call(manager.GetMethod("GetConnection")!.Invoke(caller.GetRequiredService(manager), [silo])!, "AsTask");
        await (Task)connecting;
        return Call(connecting, "get_Result");
    }

    private static bool IsOpen(object connection) => (bool)Call(connection, "get_IsValid");

    private static object Call(object target, string method) => target.GetType().GetMethod(method)!.Invoke(target, null)!;

    private static async Task DeclareDeadAsync(IServiceProvider caller, SiloAddress silo)
    {
        var (table, token) = (caller.GetRequiredService<IMembershipTable>(), TestContext.Current.CancellationToken);
        var entry = Member.New(SiloStatus.Dead);
        entry.SiloAddress = silo;
        await Eventually.IsAsync("the table has the row", async () =>
        {
            var read = await table.ReadRowAsync(silo, token);
            return read.Members is [var row]
                ? await table.UpdateRowAsync(entry, row.Item2, read.Version.Next(), token)
                : await table.InsertRowAsync(entry, read.Version.Next(), token);
        });
        var oracle = caller.GetRequiredService<ISiloStatusOracle>();
        await Eventually.IsAsync("the caller knows it", () => Task.FromResult(oracle.IsDeadSilo(silo)));
    }
}
