using Actors.Protocol.Node.Admitting;

namespace Actors.Protocol.Node.Tests;

/// <summary>Open-loop callers before a disk that writes 1 MB a second, in steps of a millisecond.</summary>
public sealed class AdmissionQueueTests
{
    private const int BytesPerMs = 1000,
        Large = 16_000;

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(15);

    private readonly AdmissionFlow _flood = new(),
        _other = new();
    private readonly Queue<(AdmissionCall Call, TimeSpan At)> _disk = new();
    private readonly List<(AdmissionCall Call, TimeSpan At)> _done = [],
        _shed = [];
    private AdmissionQueue _queue = new(1L << 30);
    private TimeSpan _now,
        _diskFreeAt;

    [Fact]
    public void A_burst_waits_in_order_while_the_disk_works_at_full_speed()
    {
        var calls = Enumerable.Range(0, 14_000).Select(_ => Offer(_flood, BytesPerMs)).ToList();
        Run(seconds: 14);
        Assert.Equal(calls, _done.Select(each => each.Call));
        Assert.InRange(_done.Max(each => each.At - each.Call.AdmittedAt).TotalSeconds, 0, 1);
    }

    [Fact]
    public void A_burst_that_takes_seconds_to_arrive_is_not_judged_by_a_slow_start()
    {
        Run(seconds: 8, everyMs: 100, () => Offer(_flood, 100 * Large));
        Assert.Empty(_shed);
    }

    [Fact]
    public void A_burst_beside_a_steady_backlog_may_use_its_whole_time()
    {
        for (var i = 0; i < 150; i++)
            Offer(_flood, Large);
        Run(seconds: 20, everyMs: Large / BytesPerMs, () => Offer(_flood, Large));
        for (var i = 0; i < 500; i++)
            Offer(_flood, Large);
        Run(seconds: 15, everyMs: Large / BytesPerMs, () => Offer(_flood, Large));
        Assert.Empty(_shed);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(8)]
    public void Lasting_overload_keeps_the_goodput_sheds_at_once_and_leaves_a_short_line(int times)
    {
        Run(seconds: 60, everyMs: Large / BytesPerMs / times, () => Offer(_flood, Large));
        Assert.InRange(_done.Count, 0.99 * 60_000 * BytesPerMs / Large, double.MaxValue);
        Assert.InRange(_done.Max(each => each.At - each.Call.ArrivedAt).TotalSeconds, 0, 16);
        Assert.All(_shed.Where(each => each.At.TotalSeconds > 50), each => Assert.Equal(each.Call.ArrivedAt, each.At));
        Run(seconds: 5);
        Assert.Equal((default, default), (_queue.Waiting, _queue.Running));
    }

    [Fact]
    public void A_flood_of_large_values_does_not_starve_another_flow()
    {
        Run(seconds: 30, everyMs: 10, () =>
        {
            Offer(_flood, 60_000);
            Offer(_other, 1000);
        });
        Assert.DoesNotContain(_shed, each => each.Call.Flow == _other);
        Assert.InRange(_done.Where(each => each.Call.Flow == _other).Max(each => each.At - each.Call.ArrivedAt).TotalSeconds, 0, 1);
    }

    [Fact]
    public void Started_work_goes_first_also_while_new_calls_are_shed()
    {
        Run(seconds: 20, everyMs: 2, () => Offer(_flood, Large));
        var (fresh, started) = (Offer(_flood, Large), Offer(_flood, Large, CallPriority.Started));
        Run(seconds: 1);
        Assert.Contains(_shed, each => each.Call == fresh);
        Assert.Contains(_done, each => each.Call == started);
    }

    [Fact]
    public void A_full_queue_refuses_only_the_flow_that_fills_it()
    {
        _queue = new(100 * Large);
        for (var i = 0; i < 1000; i++)
            Offer(_flood, Large);
        Assert.Equal(100, _queue.Waiting.Calls);
        Offer(_other, Large);
        Assert.NotNull(Offer(_other, Large).Place);
    }

    [Fact]
    public void The_last_write_of_a_grain_overtakes_a_full_queue_of_started_work()
    {
        _queue = new(500 * Large);
        for (var i = 0; i < 1000; i++)
            Offer(_flood, Large, CallPriority.Started);
        var last = Offer(_flood, Large, CallPriority.Final);
        Run(seconds: 1);
        Assert.Contains(_done, each => each.Call == last);
    }

    [Fact]
    public void The_next_participant_of_a_transaction_overtakes_a_burst_whose_oldest_calls_still_advance()
    {
        var burst = Enumerable.Range(0, 3000).Select(_ => Offer(_flood, Large, CallPriority.Participant)).ToList();
        Run(seconds: 12);
        var next = Offer(_flood, Large, CallPriority.Participant);
        Run(seconds: 1);
        Assert.Subset(_done.Select(each => each.Call).ToHashSet(), burst.Take(150).Append(next).ToHashSet());
    }

    private AdmissionCall Offer(AdmissionFlow flow, int bytes, CallPriority priority = default)
    {
        var call = new AdmissionCall(flow, bytes, WaitMax, priority);
        if (_queue.TryAdmit(call, _now))
            Write(call);
        else if (!_queue.TryEnqueue(call, _now))
            _shed.Add((call, _now));
        return call;
    }

    private void Write(AdmissionCall call) =>
        _disk.Enqueue((call, _diskFreeAt = (_diskFreeAt > _now ? _diskFreeAt : _now) + Given.Ms(call.Bytes / BytesPerMs)));

    private void Run(int seconds, int everyMs = 1, Action? offer = null)
    {
        for (var ms = 0; ms < seconds * 1000; ms++)
        {
            if (ms % everyMs == 0)
                offer?.Invoke();
            _now += Given.Ms(1);
            while (_disk.TryPeek(out var first) && first.At <= _now)
            {
                _done.Add(_disk.Dequeue());
                _queue.Leave(first.Call, _now);
            }
            while (_queue.ShedNext(_now) is { } late)
                _shed.Add((late, _now));
            while (_queue.AdmitNext(_now) is { } next)
                Write(next);
        }
    }
}
