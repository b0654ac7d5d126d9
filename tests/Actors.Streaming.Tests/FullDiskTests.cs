using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Streaming.Tests;

public sealed class FullDiskTests
{
    private const long MiB = 1 << 20,
        Disk = 100_000 * MiB;

    private long _free = Disk;

    [Fact]
    public async Task Events_are_refused_while_the_disk_is_almost_full()
    {
        await using var nodes = new NodeSet(nodes: 1);
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnce(options =>
                    {
                        nodes.Fill(options, node);
                        options.Acceptors = 1;
                    })
                    .AddWriteOnceStreams("events")
                    .Services.AddSingleton<DiskSpace>(_ => Volatile.Read(ref _free) is var free ? (Disk - free, free) : default)
        );
        var services = nodes.Services("n1");
        var stream = StreamCluster.StreamOf<int>(services, "events", StreamId.Create("explicit", "full"));
        await stream.OnNextAsync(1);

        Volatile.Write(ref _free, 1000 * MiB);
        await Eventually.IsAsync("an event is refused", () => IsRefusedAsync(() => stream.OnNextAsync(2)));
        // The way of a client's events.
        var appender = services.GetRequiredService<IGrainFactory>().GetGrain<IStreamAppender>("events");
        Assert.True(await IsRefusedAsync(() => appender.NextAsync(stream.StreamId)));

        Volatile.Write(ref _free, Disk);
        await Eventually.IsAsync("events are taken again", async () => !await IsRefusedAsync(() => stream.OnNextAsync(3)));
    }

    private static async Task<bool> IsRefusedAsync(Func<Task> call) =>
        await Record.ExceptionAsync(call) is { } failure && Assert.IsType<NoQuorumException>(failure).LacksRoom;
}
