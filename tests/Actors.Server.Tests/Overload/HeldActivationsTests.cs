using System.Collections.Concurrent;
using System.Reflection;
using Actors.Infrastructure;
using Actors.Protocol.Node.Admitting;
using Actors.Server.Node;
using Actors.Server.Overload;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.CodeGeneration;
using Orleans.Configuration;
using Orleans.GrainDirectory;

namespace Actors.Server.Tests;

/// <summary>Each test begins in a burst of calls that never end, while the reads of their grain type wait for a disk.</summary>
public sealed class HeldActivationsTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _disk = new();
    private readonly ConcurrentQueue<string> _sent = new();
    private readonly ConcurrentBag<string> _active = [];
    private readonly HeldActivations _held;

    public HeldActivationsTests()
    {
        var time = new CallTime(TimeSpan.FromSeconds(10), IsDefault: true);
        var states = new AdmissionLane(new(new FakeTimeProvider()), time, "Carts");
        var counts = new AdmissionCounts(Options.Create(new SiloOptions()), _time);
        _held = new(new(states, time, counts, _time, _stopping.Token), Stub.Of<IGrainLocator>(Locate), TimeSpan.FromSeconds(30), _time);
        while (states.Flow.ReadBacklog < ActivationQueue.BacklogMax)
            states.RunAsync(0, _ => _disk.Task, CallPriority.Normal).Ignore();
        for (var i = 0; i < HeldActivations.Burst; i++)
            _ = CallAsync($"{i}");
        Assert.Equal(HeldActivations.Burst, _sent.Count);
        _sent.Clear();
    }

    public void Dispose() => _stopping.Dispose();

    [Fact]
    public void Only_a_call_that_would_activate_its_grain_and_expects_an_answer_is_held()
    {
        _active.Add("active");
        foreach (var grain in (string[])["inactive", "cached", "active", "unknown", "7"])
            _ = CallAsync(grain);
        _ = CallAsync("notified", options: InvokeMethodOptions.OneWay);
        Assert.Equal(["cached", "active", "unknown", "7", "notified"], _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Held_calls_keep_their_order_and_wait_for_no_answer()
    {
        string[] calls = [.. Enumerable.Range(0, 100).Select(number => $"ada.{number}")];
        foreach (var (index, call) in calls.Index())
            _ = CallAsync(call, options: index % 2 == 1 ? InvokeMethodOptions.OneWay : default);
        _disk.SetResult();
        await AdvanceUntilAsync("the first call is sent", () => !_sent.IsEmpty);
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Single(_sent);

        _active.Add("ada");
        await AdvanceUntilAsync("all calls are sent", () => _sent.Count == calls.Length);
        Assert.Equal(calls, _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_call_to_a_grain_that_has_become_active_releases_the_earlier_calls()
    {
        _ = CallAsync("ada.1");
        _active.Add("ada");
        _ = CallAsync("ada.2");
        await Eventually.IsAsync("both calls are sent", () => Task.FromResult(_sent.Count == 2));
        Assert.Equal(["ada.1", "ada.2"], _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_stop_releases_all_calls_but_the_cancelled_ones()
    {
        using var caller = new CancellationTokenSource();
        var cancelled = CallAsync("0th.cancelled", token: caller.Token);
        for (var i = 0; i < 1000; i++)
            _ = CallAsync($"{i}th");
        await caller.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        Assert.Empty(_sent);

        await _stopping.CancelAsync();
        await AdvanceUntilAsync("all calls are sent", () => _sent.Count >= 1000);
        Assert.DoesNotContain("0th.cancelled", _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Calls_that_have_waited_too_long_are_shed_unsent_and_a_later_call_to_their_grain_is_not()
    {
        Task[] calls = [CallAsync("ada.1"), CallAsync("ada.2")];
        _time.Advance(TimeSpan.FromSeconds(26));
        _ = CallAsync("ada.3");
        _time.Advance(TimeSpan.FromSeconds(2));
        foreach (var call in calls)
            Assert.True(
                (await Assert.ThrowsAsync<OrleansException>(() => call)).InnerException is UnknownOutcomeException { IsOverloaded: true }
            );
        _disk.SetResult();
        await AdvanceUntilAsync("a call is sent", () => !_sent.IsEmpty);
        Assert.Equal(["ada.3"], _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_one_way_call_is_sent_however_long_it_waits_for_an_earlier_call()
    {
        _ = CallAsync("ada.1");
        var oneWay = CallAsync("ada.2", options: InvokeMethodOptions.OneWay);
        _disk.SetResult();
        await AdvanceUntilAsync("the first call is sent", () => !_sent.IsEmpty);
        _time.Advance(TimeSpan.FromMinutes(1));
        _active.Add("ada");
        await AdvanceUntilAsync("the one-way call is sent or dropped", () => _sent.Count == 2 || oneWay.IsCompleted);
        Assert.Equal(["ada.1", "ada.2"], _sent);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_response_timeout_includes_the_wait()
    {
        var call = CallAsync("ada");
        _time.Advance(TimeSpan.FromSeconds(20));
        _disk.SetResult();
        await AdvanceUntilAsync("the call is sent", () => !_sent.IsEmpty);
        _time.Advance(TimeSpan.FromSeconds(10));
        await AdvanceUntilAsync("the call ends", () => call.IsCompleted);
        await Assert.ThrowsAsync<TimeoutException>(() => call);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Held_calls_learn_of_a_lost_quorum_with_the_reads()
    {
        var call = CallAsync("ada");
        _disk.SetException(new NoQuorumException("n2 and n3 are down."));
        await AdvanceUntilAsync("the call ends", () => call.IsCompleted);
        Assert.IsType<NoQuorumException>((await Assert.ThrowsAsync<OrleansException>(() => call)).InnerException);
    }

    private Task AdvanceUntilAsync(string what, Func<bool> condition) => Eventually.IsAsync(what, () =>
        {
            _time.Advance(TimeSpan.FromMilliseconds(20));
            return Task.FromResult(condition());
        });

    private object Locate(string member, object?[] arguments) =>
        (member, $"{((GrainId)arguments[0]!).Key}") switch
        {
            (nameof(IGrainLocator.TryLookupInCache), var key) => key == "cached",
            (_, "unknown") => throw new SiloUnavailableException(),
            (_, var key) => new ValueTask<GrainAddress?>(_active.Contains(key) ? new GrainAddress() : null),
        };

    /// <param name="call">The key of the grain, and optionally a dot and a name for the call.</param>
    private Task CallAsync(string call, InvokeMethodOptions options = default, CancellationToken token = default)
    {
        var request = Stub.Of<IRequest>(
            (member, _) =>
                member switch
                {
                    "get_Options" => options,
                    "GetCancellationToken" => token,
                    _ => null,
                }
        );
        return _held.SendAsync(
            Stub.Of<IOutgoingGrainCallContext>(
                (member, _) =>
                    member switch
                    {
                        "get_TargetId" => GrainId.Create("cart", call.Split('.')[0]),
                        "get_SourceContext" or "get_SourceId" => null,
                        "get_Request" => request,
                        _ => SendAsync(),
                    }
            )
        );

        Task SendAsync()
        {
            _sent.Enqueue(call);
            return new TaskCompletionSource().Task;
        }
    }

    public class Stub : DispatchProxy
    {
        private Func<string, object?[], object?> _answer = null!;

        public static T Of<T>(Func<string, object?[], object?> answer)
        {
            var stub = Create<T, Stub>();
            (stub as Stub)!._answer = answer;
            return stub;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _answer(targetMethod!.Name, args!);
    }
}
