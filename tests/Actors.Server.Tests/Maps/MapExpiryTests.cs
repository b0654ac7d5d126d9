using System.Text.Json;
using Actors.Log;
using Actors.Log.KeyValues;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests.Maps;

/// <summary>The nodes end the items of maps that no process uses.</summary>
public sealed class MapExpiryTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Items_expire_after_their_writer_has_gone_also_after_a_restart_without_one_node()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)));
        await Task.WhenAll(SetAsync("kv", "first", seconds: 1), SetAsync("sessions", "first", seconds: 1));
        await Task.WhenAll(WaitForEndAsync("kv", "first"), WaitForEndAsync("sessions", "first"));

        await SetAsync("sessions", "second", seconds: 3);
        await nodes.StopAsync();
        await Task.WhenAll(StartAsync("n1"), StartAsync("n2"));
        await WaitForEndAsync("sessions", "second");

        Task StartAsync(string node) =>
            nodes.StartAsync(node, NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseWriteOnce(o => nodes.Fill(o, node)))));

        async Task SetAsync(string name, string key, int seconds)
        {
            await using var map = new KeyValueMap(nodes.Services("n1").GetRequiredService<IRegisters>(), name);
            await map.SetAsync(key, [], TimeSpan.FromSeconds(seconds), cancellationToken: Token);
        }

        // A map would end the item itself, so this reads the log.
        async Task WaitForEndAsync(string name, string key)
        {
            await using var log = nodes.Services("n2").GetRequiredService<IRegisters>().Log<JsonElement>(name);
            await foreach (var slot in log.TailAsync(0, Token))
                if (slot.Entries.Any(command => command.TryGetProperty("expired", out var ended) && ended.TryGetProperty(key, out _)))
                    return;
        }
    }
}
