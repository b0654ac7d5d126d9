using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Register;
using Actors.Server.Diagnostics;
using Actors.Server.Http;
using Actors.Server.Node;
using Actors.Server.Operator;
using Actors.Server.Overload;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;
using Orleans.Serialization;
using Orleans.Storage;

namespace Actors.Server.Tests;

public sealed class OverloadTests
{
    private static readonly RegisterKey Key = new("orders/1");
    private static readonly Outcome Undecided = new(OutcomeKind.Undecided, null, 2, 0);

    private readonly FakeTimeProvider _time = new();
    private readonly ConcurrentQueue<(TimeSpan Timeout, TaskCompletionSource<Outcome> Answer)> _sent = new();
    private readonly AdmissionGate _gate;

    public OverloadTests() => _gate = new(_time);

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_call_that_waits_too_long_is_never_sent_and_callers_and_operators_learn_why()
    {
        var counts = new AdmissionCounts(Options.Create(new SiloOptions { SiloName = "n1" }), _time);
        var watch = new OverloadWatch(counts, () => new NoNodes(), _time);
        _gate.Waited = counts.OnWaited;
        var waiting = Full(isDefault: true).CallAsync(Key, null, default);
        Assert.Empty(await watch.FindProblemsAsync(default));

        _time.Advance(TimeSpan.FromSeconds(23));

        await using var services = new ServiceCollection().AddSerializer().BuildServiceProvider();
        var wire = services.GetRequiredService<Serializer>();
        var outcome = Sent(await waiting);
        var refusal = Sent(Assert.Throws<UnknownOutcomeException>(() => outcome.Winner(Key)));
        Assert.True(refusal.IsOverloaded);
        Assert.True(ProblemException.Of(refusal) is { Status: 503, Type: "overloaded" });
        Assert.Equal(AdmissionQueue.RunningMax, _sent.Count);
        Assert.Equal("overloaded", Assert.Single(await watch.FindProblemsAsync(default)).Kind);
        _time.Advance(TimeSpan.FromSeconds(61));
        Assert.Empty(await watch.FindProblemsAsync(default));

        T Sent<T>(T value) => wire.Deserialize<T>(wire.SerializeToArray(value))!;
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true, 10)]
    [InlineData(false, 7)]
    public async Task Only_a_configured_timeout_includes_the_wait(bool isDefault, int secondsLeft)
    {
        _ = Full(isDefault).CallAsync(Key, null, default);
        _time.Advance(TimeSpan.FromSeconds(3));
        _sent.First().Answer.SetResult(Undecided);
        await Eventually.IsAsync("the call is sent", () => Task.FromResult(_sent.Count > AdmissionQueue.RunningMax));
        Assert.Equal(secondsLeft, _sent.Last().Timeout.TotalSeconds);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Calls_that_wait_learn_of_a_lost_quorum_with_the_first_call()
    {
        var waiting = Full(isDefault: true).CallAsync(Key, null, default);
        _sent.First().Answer.SetResult(new(OutcomeKind.NoQuorum, null, 1, 0) { Missing = "n2, n3" });
        Assert.True(await waiting is { Kind: OutcomeKind.NoQuorum, Missing: "n2, n3" });
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_outage_of_some_keys_fails_no_call_that_waits()
    {
        var registers = Full(isDefault: true);
        var calls = Enumerable.Range(0, 3).Select(_ => registers.CallAsync(Key, null, default)).ToList();
        _time.Advance(TimeSpan.FromSeconds(1));
        await AnswerAsync(_sent.Last().Answer, Undecided);
        await AnswerAsync(_sent.Last().Answer, Undecided);
        await AnswerAsync(_sent.First().Answer, new(OutcomeKind.NoQuorum, null, 1, 0));
        Assert.False(calls[2].IsCompleted);

        Task AnswerAsync(TaskCompletionSource<Outcome> call, Outcome outcome)
        {
            var sent = _sent.Count;
            call.SetResult(outcome);
            return Eventually.IsAsync("the next call is sent", () => Task.FromResult(_sent.Count > sent));
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_caller_that_gives_up_leaves_the_line()
    {
        using var patience = new CancellationTokenSource();
        var waiting = Full(isDefault: true).CallAsync(Key, null, patience.Token);
        Assert.Equal(1, _gate.WaitingCalls);
        await patience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        await Eventually.IsAsync("no call waits", () => Task.FromResult(_gate.WaitingCalls == 0));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("n1")]
    [InlineData("web")]
    public async Task States_logs_and_maps_take_turns_at_a_full_gate_and_locks_pass_it(string silo)
    {
        await using var nodes = new NodeSet(1);
        await nodes.StartAsync(
            (builder, node) =>
                builder.UseWriteOnce(options =>
                {
                    nodes.Fill(options, node);
                    options.Acceptors = 1;
                })
        );
        if (silo == "web")
            await nodes.StartGuestAsync(silo);
        var (services, flood, waits) = (nodes.Services(silo), new AdmissionFlow(), 0);
        var gate = services.GetRequiredService<SiloRegisters>().Registers.Gate!;
        while (gate.TryEnter(new(gate, flood, 0, default))) { }
        gate.Waited = (_, _) => Interlocked.Increment(ref waits);

        await using var locks = new LockService(services.GetRequiredService<IRegisters>());
        await using var held = await locks.AcquireAsync("nightly");
        Assert.Equal(0, waits);

        var storage = services.GetRequiredKeyedService<IGrainStorage>("Default");
        await Task.WhenAll(
            Enumerable
                .Range(0, 50)
                .Select(key => storage.WriteStateAsync("count", GrainId.Create("cart", $"{key}"), new GrainState<int>(key)))
        );
        Assert.NotEqual(0, Interlocked.Exchange(ref waits, 0));

        await using var log = services.GetRequiredService<IRegisters>().Log<int>("orders");
        await Task.WhenAll(Enumerable.Range(0, 20).Select(entry => log.AppendAsync(entry)));
        Assert.NotEqual(0, Interlocked.Exchange(ref waits, 0));

        await using var map = new KeyValueMap(services.GetRequiredService<IRegisters>());
        await Task.WhenAll(Enumerable.Range(0, 20).Select(key => map.SetAsync($"{key}", [1])));
        Assert.NotEqual(0, waits);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_call_that_runs_out_of_time_after_its_wait_is_unknown_and_not_shed()
    {
        Full(isDefault: true);
        var lane = new AdmissionLane(_gate, new(TimeSpan.FromSeconds(10), IsDefault: false), "Log 'orders'");
        var (first, sent) = (new TaskCompletionSource(), new TaskCompletionSource());
        _ = lane.RunAsync(0, _ => first.Task, CallPriority.Normal);
        var second = lane.RunAsync(0, HangAsync, CallPriority.Normal);
        _time.Advance(TimeSpan.FromSeconds(3));
        first.SetResult();
        await sent.Task;
        _time.Advance(TimeSpan.FromSeconds(7));
        Assert.False((await Assert.ThrowsAsync<UnknownOutcomeException>(() => second)).IsOverloaded);

        Task HangAsync(CancellationToken deadline)
        {
            sent.SetResult();
            return Task.Delay(Timeout.Infinite, deadline);
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_late_answer_of_the_nodes_is_no_lost_quorum_in_the_status()
    {
        await using var nodes = new NodeSet(3);
        await nodes.StartAsync(
            (builder, node) =>
                builder
                    .UseWriteOnce(options => nodes.Fill(options, node))
                    .WithLongTimeouts()
                    .Services.AddSingleton<IClusterInspector, BusyNodes>()
        );
        var reports = nodes.Services("n1").GetRequiredService<NodeReports>();
        BusyNodes.LateRounds.Value = new(1);
        Assert.True((await reports.AskNodesAsync(default)).Decides);
        BusyNodes.LateRounds.Value = new(int.MaxValue);
        Assert.False((await reports.AskNodesAsync(default)).Decides);
    }

    [Theory]
    [InlineData(9, 1, 0.0, "the disk. Time spent in synced writes: n2 90 %.")]
    [InlineData(1, 8, 0.0, "the processor: the disks keep up, and n2 uses 80 %")]
    [InlineData(1, 1, 0.0, "other processes saturate the machine of web, which gets 10 %")]
    [InlineData(1, 1, 0.5, "do not answer in time: n3")]
    [InlineData(1, 1, null, "do not answer in time: n3")]
    public void The_bottleneck_is_named_with_its_node(int writing, int computing, double? idleCores, string cause)
    {
        var idle = new NodeFigures(default, null, [], 0, 0, 0, 0, [], 0, default, 0, 0, 0, 0, 0, null, 3);
        var later = idle with { Uptime = TimeSpan.FromSeconds(10) };
        var busy = later with { StoreWriteTime = TimeSpan.FromSeconds(writing), ProcessorTime = TimeSpan.FromSeconds(computing) };
        Assert.Contains(cause, Bottleneck.Between(Reports(idle, idle, idle), Reports(later, busy, null), ("web", 0.1), idleCores).Cause);

        static NodeReport[] Reports(params NodeFigures?[] nodes) => [.. nodes.Select((each, i) => new NodeReport($"n{i + 1}", null, each))];
    }

    [Theory]
    [InlineData("cpu  9000 10 800 1200 50 0 7 0 0 0", 12.5)]
    [InlineData("cpu  0 0 0 0 0 0 0 0 0 0", null)]
    [InlineData("", null)]
    public void The_idle_time_includes_waits_for_disks_and_may_be_unknown(string line, double? seconds) =>
        Assert.Equal(seconds, MachineIdleTime.Parse(line)?.TotalSeconds);

    /// <summary>Registers with as many unanswered calls as may run.</summary>
    private RegisterAdmission Full(bool isDefault)
    {
        var registers = new RegisterAdmission(_gate, new(TimeSpan.FromSeconds(10), isDefault), SendAsync, isKnown: _ => false);
        for (var i = 0; i < AdmissionQueue.RunningMax; i++)
            _ = registers.CallAsync(Key, null, default);
        return registers;
    }

    private Task<Outcome> SendAsync(RegisterKey key, Proposal? own, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var answer = new TaskCompletionSource<Outcome>();
        _sent.Enqueue((timeout, answer));
        return answer.Task;
    }

    /// <summary>In a late round, only n1 answers.</summary>
    private sealed class BusyNodes : IClusterInspector
    {
        public static readonly AsyncLocal<StrongBox<int>> LateRounds = new();

        public Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken)
        {
            var inTime = LateRounds.Value is not { } left || left.Value-- <= 0;
            return Task.FromResult<IReadOnlyList<NodeView>>([View("n1", true), View("n2", inTime), View("n3", inTime)]);

            // A missing view would be replaced by the node's answer on the cluster transport, which this fake does not delay.
            static NodeView View(string node, bool isInTime) => new(node, Answers: true, isInTime ? null : "Timeout.", null, null);
        }

        public Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }

    private sealed class NoNodes : IClusterFigures
    {
        public IReadOnlyList<string> Guests => [];

        public Task<IReadOnlyList<NodeReport>> AskAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyList<NodeReport>>([]);
    }
}
