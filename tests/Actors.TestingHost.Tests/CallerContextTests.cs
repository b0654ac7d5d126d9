using System.Diagnostics;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.TestingHost;

namespace Actors.Testing.Tests;

/// <summary>A call's trace, request context and log scopes end with that call, whatever background work the call has begun.</summary>
public sealed class CallerContextTests
{
    private static readonly LoggerExternalScopeProvider Scopes = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Any loop, timer or callback that has inherited the context would keep its values alive.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Nothing_keeps_the_context_of_the_first_caller_in_a_silo_or_a_client()
    {
        var builder = new InProcessTestClusterBuilder(3).UseWriteOnceInMemory();
        builder.Options.ConfigureFileLogging = false;
        await using var cluster = builder.Build();
        await cluster.DeployAsync(Token);
        foreach (var (host, services) in new[] { ("silo", cluster.Silos[0].ServiceProvider), ("client", cluster.Client.ServiceProvider) })
        {
            var registers = services.GetRequiredService<IRegisters>();
            await using var locks = new LockService(registers);
            await using var map = new KeyValueMap(registers);
            HeldLock held = null!;
            await IsForgottenAsync($"the {host}'s lock", async () => held = await locks.AcquireAsync(host, cancellationToken: Token));
            await IsForgottenAsync($"the {host}'s map", () => map.SetAsync(host, [1], TimeSpan.FromDays(1), cancellationToken: Token));
            await held.DisposeAsync();
        }
    }

    private static async Task IsForgottenAsync(string what, Func<Task> call)
    {
        var values = await Task.Run(() => CallAsync(call));
        await Eventually.IsAsync($"the context of {what} is collected", () =>
        {
            GC.Collect();
            return Task.FromResult(!values.Any(value => value.IsAlive));
        });
    }

    private static async Task<WeakReference[]> CallAsync(Func<Task> call)
    {
        var (tenant, state) = (Guid.NewGuid().ToString(), new object());
        using var activity = new Activity("request").Start();
        using var scope = Scopes.Push(state);
        RequestContext.Set("tenant", tenant);

        await call();

        Assert.Same(activity, Activity.Current);
        Assert.Same(tenant, RequestContext.Get("tenant"));
        return [new(activity), new(tenant), new(state)];
    }
}
