using Actors.Log;
using Microsoft.Extensions.DependencyInjection;
using static Actors.Testing.GrainCallFailures;

namespace Actors.GrainState.Tests;

/// <summary>A grain whose state outlives the node that it was on.</summary>
[Collection<WithSilos>]
public sealed class GrainStorageClusterTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task What_a_grain_has_stored_outlives_any_node()
    {
        await using var cluster = await SiloCluster.StartAsync(silo: silo => silo.AddWriteOnceGrainStorage("registers"));
        using var client = await cluster.ConnectAsync();
        var grains = client.Services.GetRequiredService<IClusterClient>();
        var (acknowledged, attempts) = (new int[5], new int[5]);
        var done = 0;
        Task<long> AddAsync(int number, int amount) =>
            grains.GetGrain<ISumGrain>($"{number}").AddAsync(amount).WaitAsync(TimeSpan.FromSeconds(5), Token);

        async Task IncrementAsync(int number)
        {
            for (var i = 0; i < 20; i++)
            {
                // A call that fails may have added too.
                var sum = await RepeatGrainCallAsync(() =>
                {
                    attempts[number]++;
                    return AddAsync(number, 1);
                });
                Assert.InRange(sum, ++acknowledged[number], attempts[number]);
                Interlocked.Increment(ref done);
            }
        }

        var increments = Task.WhenAll(Enumerable.Range(0, 5).Select(IncrementAsync));
        await Eventually.IsAsync(() => Volatile.Read(ref done) >= 25 || increments.IsFaulted);
        await cluster.StopAsync("n2", abruptly: true);
        await increments;
        for (var number = 0; number < 5; number++)
            Assert.InRange(await RepeatGrainCallAsync(() => AddAsync(number, 0)), acknowledged[number], attempts[number]);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task It_is_the_storage_of_states_that_name_none(bool byName)
    {
        await using var cluster = await SiloCluster.StartAsync(silo: silo =>
        {
            if (byName)
                silo.AddWriteOnceGrainStorage("Default");
            else
                silo.AddWriteOnceGrainStorageAsDefault();
        });
        using var client = await cluster.ConnectAsync();
        var grain = client.Services.GetRequiredService<IClusterClient>().GetGrain<INoteGrain>("note");
        await grain.WriteAsync(17);
        Assert.Equal((17, 18), await grain.ReadAsync());
        await using var log = cluster
            .Registers("n1")
            .Log<object>($"grains/Default/note/{Uri.EscapeDataString(grain.GetGrainId().ToString())}");
        Assert.Equal(1, await log.LengthAsync(Token));
    }
}
