using Actors.Log.KeyValues;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Orleans.TestingHost;

namespace Actors.Testing.Tests;

public sealed class FakeClockTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Three_silos_work_while_the_clock_stands_and_a_state_expires_when_it_moves()
    {
        var (clock, life) = (new FakeTimeProvider(), TimeSpan.FromDays(2));
        var builder = new InProcessTestClusterBuilder(3)
            .UseWriteOnceInMemory()
            .ConfigureHost(host => host.Services.AddSingleton<TimeProvider>(clock))
            .ConfigureSilo((_, silo) => silo.AddWriteOnceGrainStorageAsDefault(o => o.ExpireAfter = life).UseWriteOnceReminders());
        builder.Options.ConfigureFileLogging = false;
        await using var cluster = builder.Build();
        await cluster.DeployAsync(Token);
        var (silo, written) = (cluster.Silos[0].ServiceProvider, clock.GetUtcNow());
        Assert.Equal(1, await cluster.Client.GetGrain<ITally>("tally").AddAsync(1));
        await using (var map = new KeyValueMap(cluster.Client.ServiceProvider.GetRequiredService<IRegisters>()))
            await map.SetAsync("key", "value"u8.ToArray(), cancellationToken: Token);

        await Eventually.IsAsync("the state has expired", async () =>
        {
            clock.Advance(TimeSpan.FromHours(4));
            return (await silo.GetRequiredService<IGrainStates>().CountAsync("tally", cancellationToken: Token)).States == 0;
        });

        Assert.True(clock.GetUtcNow() - written >= life);
        await cluster.KillSiloAsync(cluster.Silos[2], Token);
        Assert.True((await silo.GetRequiredService<IRegisters>().WriteOnce<int>("later").TryInitializeAsync(1, Token)).Won);
    }
}
