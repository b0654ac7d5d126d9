namespace Actors.Streaming.Orleans10;

/// <summary>
/// Removes an agent from the stored lists of streams, during one run. Orleans' agent forgets a stream that is idle, or whose last
/// subscription has ended, and stays in its list. Orleans clears a list only when it is empty, so each stream id would keep a row
/// permanently.
/// </summary>
/// <remarks>All of it runs in the turns of the agent.</remarks>
internal sealed class Departures(PullingAgent agent, TimeProvider time)
{
    private const int AtOnce = 64;

    private const ConfigureAwaitOptions Later =
        ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding;

    private readonly HashSet<QualifiedStreamId> _listed = [];
    private readonly TaskScheduler _turns = TaskScheduler.Current;

    /// <summary>The list of a stream may have the agent from now on.</summary>
    public void OnListed(QualifiedStreamId stream) => _listed.Add(stream);

    /// <summary>Leaves the list of a stream. Never fails: <see cref="DeadAgents"/> removes what is left.</summary>
    public Task LeaveAsync(QualifiedStreamId stream)
    {
        _listed.Remove(stream);
        return agent.Leaving.TryGetValue(stream, out var leaving) ? leaving : agent.Leaving[stream] = UnregisterAsync();

        async Task UnregisterAsync()
        {
            await agent.PubSub.UnregisterProducer(stream, agent.Id).ConfigureAwait(Later);
            agent.Leaving.Remove(stream);
        }
    }

    /// <summary>Has the agent forget a stream and leave its list, unless a subscription lacks an event. The stream's next event makes the
    /// agent look for its subscriptions again. Call it from any thread.</summary>
    public Task ReleaseAsync(QualifiedStreamId stream) =>
        Task.Factory.StartNew(() => TryForget(stream) ? LeaveAsync(stream) : Task.CompletedTask, default, default, _turns).Unwrap();

    /// <summary>Leaves the streams that the agent has forgotten, now and then, and at the end of its run.</summary>
    public async Task RunAsync(CancellationToken ended)
    {
        while (!ended.IsCancellationRequested)
        {
            await Task.Delay(agent.TidyingPeriod, time, ended).ConfigureAwait(Later);
            foreach (var some in _listed.Where(IsForgotten).ToList().Chunk(AtOnce))
                // Checked again in this turn: an agent that leaves a stream that it knows would miss new subscriptions.
                await Task.WhenAll(some.Where(IsForgotten).Select(LeaveAsync)).ConfigureAwait(true);
        }
    }

    private bool TryForget(QualifiedStreamId stream)
    {
        if (agent.Cache.Subscriptions.FindIdle(stream) is not { } idle)
            return false;
        // Orleans forgets a stream when a removal leaves it without subscriptions, also if it had none.
        foreach (var subscription in idle.DefaultIfEmpty())
            agent.RemoveSubscriber(stream, GuidId.GetGuidId(subscription));
        if (agent.Knows(stream))
            return false;
        agent.Cache.Subscriptions.OnForgotten(stream);
        return true;
    }

    private bool IsForgotten(QualifiedStreamId stream) => !agent.Knows(stream);
}
