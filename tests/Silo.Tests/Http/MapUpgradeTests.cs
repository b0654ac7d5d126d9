using System.Net;
using System.Text.Json;
using Actors.Log.Machines;

namespace Actors.Silo.Tests;

/// <summary>The map while a machine with other rules uses its log.</summary>
public sealed class MapUpgradeTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watch_that_cannot_go_on_yet_says_why()
    {
        var registers = new MemoryRegisters();
        await using var other = new ReplicatedStateMachine<int, JsonElement, int>(registers, "kv", 0, static (state, _) => (state, 0));
        await other.ExecuteAsync(JsonSerializer.SerializeToElement(1), Token);
        await using var server = await StubServer.StartAsync(registers);
        using var watch = new HttpRequestMessage(HttpMethod.Get, "/kv")
        {
            Headers = { { "Accept", "text/event-stream" }, { "Last-Event-ID", "0" } },
        };
        using var answer = await server.Client.SendAsync(watch, HttpCompletionOption.ResponseHeadersRead, Token);
        await answer.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, "version-pending");
    }
}
