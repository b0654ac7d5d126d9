using Actors.Server.Health;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class RolloutTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(15);

    private readonly FakeTimeProvider _time = new();
    private readonly Rollout _rollout;
    private Task _sync = new TaskCompletionSource().Task;
    private bool _isNeeded = true;
    private int _syncs;

    public RolloutTests() => _rollout = new(() => Task.FromResult(_isNeeded), SyncAsync, _time);

    [Fact]
    public void A_started_node_waits_for_one_shared_sync_up_to_the_limit_of_each_caller()
    {
        Assert.False(_rollout.HasCaughtUp(Limit));
        Assert.True(_rollout.HasCaughtUp(TimeSpan.Zero));
        Assert.False(_rollout.HasCaughtUp(Limit));
        _time.Advance(Limit);
        Assert.Equal((true, 1), (_rollout.HasCaughtUp(Limit), _syncs));
    }

    [Fact]
    public async Task A_later_failure_of_a_peer_delays_the_stop_but_leaves_the_node_ready()
    {
        _sync = Task.CompletedTask;
        Assert.True(_rollout.HasCaughtUp(TimeSpan.MaxValue));
        _sync = new TaskCompletionSource().Task;
        Assert.False(await StopAsync(Limit, notBefore: Limit));
        Assert.True(_rollout.HasCaughtUp(TimeSpan.MaxValue));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_node_stops_after_the_delay_if_all_are_in_sync_or_its_vote_does_not_help(bool isInSync)
    {
        (_sync, _isNeeded) = isInSync ? (Task.CompletedTask, true) : (_sync, false);
        Assert.True(await StopAsync(TimeSpan.MaxValue, notBefore: Rollout.StopDelay));
    }

    private async Task<bool> StopAsync(TimeSpan limit, TimeSpan notBefore)
    {
        var (began, stopping) = (_time.GetTimestamp(), _rollout.WaitToStopAsync(limit, TestContext.Current.CancellationToken));
        await Eventually.IsAsync("the wait ends", () =>
        {
            if (!stopping.IsCompleted)
                _time.Advance(TimeSpan.FromSeconds(1));
            return Task.FromResult(stopping.IsCompleted);
        });
        Assert.True(_time.GetElapsedTime(began) >= notBefore);
        return await stopping;
    }

    private Task SyncAsync(CancellationToken cancellationToken)
    {
        _syncs++;
        return _sync.WaitAsync(cancellationToken);
    }
}
