using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Actors.Protocol.Register;
using Actors.Upgrade.Tests.Stored;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Upgrade.Tests;

/// <summary>An operator tries a backup while its cluster goes on. The backup has the addresses of that cluster's silos.</summary>
public sealed class RestoreDrillTests
{
    [Fact(Explicit = true)]
    public async Task A_subscription_that_ends_in_the_restored_cluster_goes_on_in_the_old_one()
    {
        using TempDirectory oldData = new(),
            newData = new();
        var backup = Path.Combine(oldData.Path, "backup");
        await using var old = await StoredApplication.StartAsync(Release.Last, oldData.Path);
        var (stream, heard) = (StoredStreams.Open(old.Services, StoredStreams.Events, "drill"), new ConcurrentQueue<string>());
        var listener = StoredStreams.Listener(old.Services, "drill");
        await listener.SubscribeAsync(StoredStreams.Events);
        // With a second subscription, the agent does not look them all up again.
        await stream.SubscribeAsync((@event, _) => Task.Run(() => heard.Enqueue(@event)));
        await SendAsync("before");
        // Otherwise the restored cluster delivers the event again, and its own agent replaces the old one.
        await Eventually.IsAsync("the delivery is recorded", () => HasProgressAsync(old.Services.GetRequiredService<IRegisters>()));
        await old.BackUpAsync(backup);
        await using var restored = await StoredApplication.RestoreAsync(Release.Last, newData.Path, backup);

        await StoredStreams.Listener(restored.Services, "drill").UnsubscribeAsync();

        await SendAsync("after");

        async Task SendAsync(string @event)
        {
            await stream.OnNextAsync(@event);
            await Eventually.IsAsync($"both have '{@event}'", async () =>
                heard.Contains(@event) && (await listener.HeardAsync()).Any(each => each.Event == @event)
            );
        }
    }

    private static async Task<bool> HasProgressAsync(IRegisters registers)
    {
        var slots = await Task.WhenAll(
            from queue in Enumerable.Range(0, 3)
            from slot in Enumerable.Range(0, 16)
            select registers.ReadAsync(new SlotKey($"streams/default/{StoredStreams.Events}/{queue}/progress", slot).Key)
        );
        return slots.Any(slot => slot.Proposal is { } progress && (long)JsonNode.Parse(progress.Value.Bytes.Span)!["Delivered"]! > 0);
    }
}
