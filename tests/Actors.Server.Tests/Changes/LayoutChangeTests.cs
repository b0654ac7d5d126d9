using System.Collections.Concurrent;
using Actors.Server.Clustering;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>From nodes that run the application to servers with guests and back, as in docs/nodes.md, while callers write and reminders
/// tick.</summary>
public sealed class LayoutChangeTests : IAsyncDisposable
{
    private const int Carts = 12;

    private static readonly string[] First = ["n1", "n2", "n3"],
        Second = ["n4", "n5", "n6"];

    private readonly Layout _layout = new();
    private readonly CancellationTokenSource _ended = new();
    private readonly string _run = $"{Guid.NewGuid():N}";
    private readonly int[] _confirmed = new int[Carts];
    private readonly ConcurrentQueue<Exception> _failures = [];
    private readonly ConcurrentDictionary<GrainId, ActivationId> _lastWriters = [];
    private Task _load = Task.CompletedTask;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => _layout.Get<IGrainFactory>("guest");

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        await _load;
        await _layout.DisposeAsync();
        _ended.Dispose();
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Nodes_restart_as_servers_and_again_with_the_application()
    {
        await StartAsync();

        foreach (var node in First)
            await RestartAsync(node, _layout.Server(node));
        await Eventually.IsAsync("only a backup is missing", async () =>
            (await _layout.StatusAsync("n1")).Problems is [{ Name: "backup-missing" }]
        );
        foreach (var node in First)
            await RestartAsync(node, _layout.ApplicationNode(node));

        await EndAsync("n1");

        async Task RestartAsync(string node, IHost host)
        {
            await _layout.Nodes.StopAsync(node);
            await _layout.Nodes.StartAsync(node, host);
            await GoesOnAsync();
        }
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Servers_take_the_place_of_the_nodes_and_these_come_back_at_other_addresses()
    {
        await StartAsync();

        await ExchangeAsync(First, Second, node => _layout.Server(node, "Join=true"));
        await Eventually.IsAsync("only a backup is missing", async () =>
            (await _layout.StatusAsync("n4")).Problems is [{ Name: "backup-missing" }]
        );
        await ExchangeAsync(Second, First, node => _layout.ApplicationNode(node, "Join=true"));

        await EndAsync("n1");
    }

    /// <summary>The removed nodes run until all are removed.</summary>
    private async Task ExchangeAsync(string[] old, string[] added, Func<string, IHost> build)
    {
        foreach (var node in added)
        {
            _layout.Nodes.Extend(node);
            _layout.Listed = [.. old, .. added.TakeWhile(other => other != node), node];
            var started = _layout.Nodes.StartAsync(node, build(node));
            await ChangeAsync(old[0], cluster => cluster.AddAsync(node, _layout.Nodes.Nodes[node], false, Token));
            await started;
        }
        foreach (var node in old)
        {
            await ChangeAsync(added[0], cluster => cluster.RemoveAsync(node, false, Token));
            await Eventually.IsAsync($"{node} says that its store may go", async () =>
                await _layout.ReadinessAsync(node) is { Status: HealthStatus.Healthy, Description: { } said }
                && said.EndsWith("its data directory may be deleted.", StringComparison.Ordinal)
            );
        }
        await GoesOnAsync();
        foreach (var node in old)
        {
            await _layout.Nodes.StopAsync(node);
            await _layout.Nodes.LoseDiskAsync(node, _layout.Nodes.DataOf(node));
        }
        await GoesOnAsync();
    }

    private async Task ChangeAsync(string node, Func<IClusterOperator, Task<string?>> change)
    {
        await ChangeSteps.UntilAcceptedAsync(() => change(_layout.Get<IClusterOperator>(node)));
        await Eventually.IsAsync("the change is settled", async () => (await _layout.StatusAsync(node)).Settled);
    }

    private async Task StartAsync()
    {
        _layout.EachSilo = silo => silo.AddIncomingGrainCallFilter(RequireRivalOfConflictAsync);
        await _layout.Nodes.StartAsync(node => _layout.ApplicationNode(node));
        foreach (var cart in Enumerable.Range(0, Carts))
            await _layout
                .Get<IGrainFactory>("n1")
                .GetGrain<IAlarmGrain>($"{_run}/{cart}")
                .SetAsync(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
        await _layout.StartGuestAsync("guest");
        _load = Task.WhenAll(Enumerable.Range(0, Carts).Select(cart => Task.Run(() => FillAsync(cart))));
        await GoesOnAsync();
    }

    /// <summary>A cart has one caller, so a conflict needs a write by another activation.</summary>
    private async Task RequireRivalOfConflictAsync(IIncomingGrainCallContext call)
    {
        var own = call.TargetContext.ActivationId;
        try
        {
            await call.Invoke();
            if (call.Grain is CartGrain)
                _lastWriters[call.TargetId] = own;
        }
        catch (InconsistentStateException conflict)
            when (call.Grain is CartGrain && _lastWriters.GetValueOrDefault(call.TargetId, own) == own)
        {
            throw new InvalidOperationException($"{call.TargetId} had a conflict, although no other activation had written.", conflict);
        }
    }

    private async Task FillAsync(int cart)
    {
        while (!_ended.IsCancellationRequested)
        {
            try
            {
                await Grains.GetGrain<ICartGrain>($"{cart}").AddAsync(1);
                _confirmed[cart]++;
            }
            catch (Exception exception)
            {
                _failures.Enqueue(exception);
            }
            await Task.Delay(50, CancellationToken.None);
        }
    }

    private Task GoesOnAsync()
    {
        var before = Progress();
        return Eventually.IsAsync("each cart is written and each alarm rings", () =>
            Task.FromResult(Progress().Zip(before).All(count => count.First > count.Second))
        );

        int[] Progress() => [.. _confirmed, .. Enumerable.Range(0, Carts).Select(cart => AlarmGrain.Rung($"{_run}/{cart}"))];
    }

    /// <summary>Orleans may reject a call to a silo that stops, and may activate a grain twice while silos come and go. The
    /// stale activation writes nothing, and ends with its conflict. No other call fails, and no confirmed write is lost.</summary>
    private async Task EndAsync(string node)
    {
        await _ended.CancelAsync();
        await _load;
        TestContext.Current.TestOutputHelper?.WriteLine($"{_confirmed.Sum()} calls, and these failures: {string.Join("\n", _failures)}");
        Exception[] unknown = [.. _failures.Where(failure => failure is not InconsistentStateException)];
        Assert.All(unknown, failure => Assert.True(failure is OrleansMessageRejectionException, $"{failure}"));
        Assert.InRange(_failures.Count - unknown.Length, 0, Carts);
        await _layout.Nodes.StopAsync("guest");
        foreach (var cart in Enumerable.Range(0, Carts))
            Assert.InRange(
                await _layout.Get<IGrainFactory>(node).GetGrain<ICartGrain>($"{cart}").AddAsync(0),
                _confirmed[cart],
                _confirmed[cart] + unknown.Length
            );
    }
}
