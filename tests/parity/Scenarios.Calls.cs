using System.Runtime.CompilerServices;

namespace Parity;

internal sealed partial class Scenarios
{
    public Task<string> OrderOfGenericCalls() => OrderAtBusyGrainAsync<IPlainWorker>(kinds: 2);

    public Task<string> OrderOfDifferentMethods() => OrderAtBusyGrainAsync<IStoringWorker>(kinds: 4);

    /// <summary>The calls are sent once the grains are placed: until then, Orleans itself keeps no order.</summary>
    public async Task<string> OrderDuringActivation()
    {
        var receivers = Grains<IStoringWorker>(Burst);
        var activations = Task.WhenAll(receivers.Select(receiver => receiver.PingAsync()));
        await Counters.ReachedAsync($"{nameof(OrderDuringActivation)} is placed", Burst);
        var order = await OrderAsync(receivers, calls: 10, kinds: 4);
        await activations;
        return order;
    }

    public async Task<string> SlowCalls() => await TallyAsync(await ActiveAsync<IStoringWorker>(Crowd), worker => worker.MeetAsync(Crowd));

    public Task<string> SlowFirstCalls() => TallyAsync(Grains<IStoringWorker>(Burst), worker => worker.MeetAsync(Burst));

    public async Task<string> NestedCalls() =>
        await TallyAsync((await ActiveAsync<IStoringWorker>(Crowd)).Chunk(5), async chain =>
            $"of depth {await chain[0].DescendAsync(chain.Length, Crowd / chain.Length)}"
        );

    /// <summary>In <c>OnActivateAsync</c>, each grain calls a second one. The second grains meet in their own activation.</summary>
    public Task<string> NestedActivations() => TallyAsync(Grains<IStoringWorker>(Burst).Chunk(2), pair => pair[0].PingAsync());

    /// <summary>During a burst, two callers call one new grain. The first caller blocks until the second one has its answer.</summary>
    public async Task<string> BlockedCaller()
    {
        var workers = Grains<IStoringWorker>(1 + Burst);
        var burst = TallyAsync(workers[1..], worker => worker.WaitAsync(CancellationToken.None));
        var first = Grains<IPlainWorker>(1)[0].CallAndBlockAsync(workers[0]);
        await Counters.ReachedAsync($"{nameof(BlockedCaller)} waits", 1 + Burst);
        var second = await TallyAsync(workers[..1], worker => worker.PingAsync());
        Counters.Add($"{nameof(BlockedCaller)} may end");
        await first;
        return $"{second} beside {await burst}";
    }

    public Task<string> CallChainReentrancy() => TallyAsync(Grains<IStoringWorker>(200).Chunk(2), async pair =>
        {
            var user = $"{Guid.NewGuid()}";
            RequestContext.Set("user", user);
            return await pair[0].CallBackAsync(pair[1], hops: 4) == user ? "with their context" : "with another context";
        });

    /// <summary>Each grain has a running call and a queued one. A grain answers again only if the cancellation has reached it.</summary>
    public async Task<string> Cancellation()
    {
        using var cancellation = new CancellationTokenSource();
        var workers = await ActiveAsync<IStoringWorker>(200);
        var calls = TallyAsync(workers.Concat(workers), worker => worker.WaitAsync(cancellation.Token));
        await Counters.ReachedAsync($"{nameof(Cancellation)} waits", workers.Length);
        await cancellation.CancelAsync();
        return $"{await calls}, then {await TallyAsync(workers, worker => worker.PingAsync())}";
    }

    public async Task<string> ResponseTimeouts()
    {
        var calls = await TallyAsync(await ActiveAsync<IStoringWorker>(100), worker => worker.OverrunAsync());
        Counters.Add($"{nameof(ResponseTimeouts)} may end");
        return calls;
    }

    public async Task<string> Timers()
    {
        const int Parties = 200,
            Ticks = 3;
        var owners = (await ActiveAsync<IStoringWorker>(2 * Parties)).Chunk(2).Select(pair => pair[0]).ToArray();
        await Task.WhenAll(owners.Select(owner => owner.StartTimerAsync(Parties, Ticks)));
        await Counters.ReachedAsync(nameof(Timers), Parties * Ticks);
        return await TallyAsync(owners, async owner => $"with ticks {string.Join(' ', await owner.ArrivalsAsync())}");
    }

    /// <summary>The receiver is busy until all calls are sent.</summary>
    private async Task<string> OrderAtBusyGrainAsync<T>(int kinds, [CallerMemberName] string group = "")
        where T : IWorker
    {
        var receiver = grains.GetGrain<T>(0, group);
        var busy = receiver.WaitAsync(CancellationToken.None);
        await Counters.ReachedAsync($"{group} waits");
        var order = await OrderAsync([receiver], calls: 6000, kinds);
        await busy;
        return order;
    }

    private Task<string> OrderAsync(IWorker[] receivers, int calls, int kinds) => TallyAsync(receivers, async receiver =>
        {
            await grains.GetGrain<IPlainWorker>(receiver.GetPrimaryKeyLong(out _), "senders").SendAsync(receiver, calls, kinds);
            var arrivals = await receiver.ArrivalsAsync();
            return $"with {arrivals.Length} calls {(arrivals.SequenceEqual(arrivals.Order()) ? "in order" : "out of order")}";
        });
}
