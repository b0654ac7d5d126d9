using System.Collections.Concurrent;
using System.Reflection;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node.Admitting;
using Actors.Server.Node;
using Actors.Server.Overload;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;
using Orleans.Serialization.Invocation;

namespace Actors.Server.Tests;

public sealed class CallLineTests
{
    /// <summary>So many states of 60 KB fit into 1 MiB.</summary>
    private const int Few = 17;

    private static readonly GrainType Cart = GrainType.Create("cart");

    private readonly FakeTimeProvider _time = new();
    private readonly ConcurrentQueue<int> _sent = new();
    private readonly TaskCompletionSource _disk = new(),
        _answer = new();
    private readonly StateAdmission _states;
    private readonly CallLine _line;

    public CallLineTests()
    {
        _states = new(() => new AdmissionGate(new FakeTimeProvider()), new(TimeSpan.FromSeconds(10), IsDefault: true));
        _line = new(Cart, TimeSpan.FromSeconds(30), new(), _states, new AdmissionCounts(Options.Create(new SiloOptions()), _time), _time);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Calls_that_never_end_block_no_later_call_and_all_keep_their_order()
    {
        for (var number = 0; number < 5000; number++)
            _ = CallAsync(number);
        await Eventually.IsAsync("all calls are sent", () => Task.FromResult(_sent.Count == 5000));
        Assert.Equal(Enumerable.Range(0, 5000), _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Behind_a_backlog_of_states_a_call_is_shed_unsent_and_fails_as_its_storage_would()
    {
        var held = HoldAsync();
        _time.Advance(TimeSpan.FromSeconds(27));
        Assert.True(
            (await Assert.ThrowsAsync<OrleansException>(() => held)).InnerException is UnknownOutcomeException { IsOverloaded: true }
        );
        Assert.Equal(Few, _sent.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_tick_of_a_reminder_waits_as_long_as_it_takes()
    {
        var service = SystemTargetGrainId.Create(GrainType.Create("sys.svc.reminders"), SiloAddress.Zero).GrainId;
        var (held, tick) = (HoldAsync(), CallAsync(-1, Stub.Of<IGrainContext>(_ => service)));
        _time.Advance(TimeSpan.FromMinutes(1));
        await Assert.ThrowsAsync<OrleansException>(() => held);
        _answer.SetResult();
        await tick;
        Assert.Contains(-1, _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Held_calls_learn_of_a_lost_quorum()
    {
        var held = HoldAsync();
        _disk.SetException(new NoQuorumException("Too few nodes answer."));
        await Eventually.IsAsync("the states know", () => Task.FromResult(_states.LaneOf(Cart).Flow.Outages > 0));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.IsType<NoQuorumException>((await Assert.ThrowsAsync<OrleansException>(() => held)).InnerException);
    }

    [Fact]
    public void Unanswered_ticks_slow_the_next_ones_down_and_never_stop_them()
    {
        var (pace, running) = (new CallPace(isTick: true), 0);
        for (var ms = 0; ms <= 10_000; ms += 50)
            while (running < 20_000 && pace.TryBegin(running, states: null, TimeSpan.FromMilliseconds(ms)))
                running++;
        Assert.InRange(running, 2700, 2800);
        Assert.False(pace.Passes(256, states: null));
    }

    /// <summary>Makes a backlog of states, and the first call that must wait for it.</summary>
    private Task HoldAsync()
    {
        for (var lane = _states.LaneOf(Cart); lane.Flow.Waiting.Calls < Few; )
            lane.RunAsync(60_000, _ => _disk.Task, finishesWork: false).Ignore();
        for (var number = 0; number < Few; number++)
            _ = CallAsync(number);
        return CallAsync(Few);
    }

    private Task CallAsync(int number, IGrainContext? source = null)
    {
        return _line.SendAsync(
            Stub.Of<IOutgoingGrainCallContext>(member =>
                member switch
                {
                    "get_SourceContext" => source,
                    "get_Request" => Stub.Of<IInvokable>(_ => CancellationToken.None),
                    _ => SendAsync(),
                }
            )
        );

        Task SendAsync()
        {
            _sent.Enqueue(number);
            return _answer.Task;
        }
    }

    public class Stub : DispatchProxy
    {
        private Func<string, object?> _answer = null!;

        public static T Of<T>(Func<string, object?> answer)
        {
            var stub = Create<T, Stub>();
            (stub as Stub)!._answer = answer;
            return stub;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _answer(targetMethod!.Name);
    }
}
