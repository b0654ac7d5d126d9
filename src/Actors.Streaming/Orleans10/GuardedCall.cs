using Actors.Streaming.Failures;
using Actors.Streaming.Queues;
using Microsoft.Extensions.Logging;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>A call of an agent to a grain, which may kill the grain's silo. It follows the queue's <see cref="CrashRecord"/>.</summary>
/// <param name="context">The call.</param>
/// <param name="agent">The caller. All methods run in its turns.</param>
/// <param name="calls">Sends the call, and has what the calls of a silo share.</param>
internal sealed partial class GuardedCall(IOutgoingGrainCallContext context, PullingAgent agent, AgentCalls calls, TimeProvider time)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    private readonly EventCache _cache = agent.Cache;
    private readonly CrashGuard _guard = agent.Guard;
    private readonly AgentRequest _request = new(context);
    private bool _wasHeld;
    private TimeSpan _tried;

    private Guid Subscription => _request.Subscription;

    /// <summary>Orleans dead-letters an event when its time is over. Pauses, turns and deaths are not the subscriber's time, so a call
    /// that has met one of them makes its own retries.</summary>
    public async Task RunAsync()
    {
        while (true)
        {
            if (_guard.Record.IsCareful && _request.FindEvents() is { Count: > 1 } events && events.Exists(NeedsTurn))
            {
                await SendSinglyAsync(events).ConfigureAwait(true);
                return;
            }
            try
            {
                if (await TryAsync().ConfigureAwait(true))
                    return;
                _wasHeld = true;
            }
            catch (Exception exception) when (_wasHeld && _tried < agent.DeliveryMax && !_cache.Ended.IsCancellationRequested)
            {
                var pause = agent.Backoff.Next(_cache.Troubles.OnFailed(Subscription, context.TargetId, exception).Attempts - 1);
                await Task.Delay(pause, time, _cache.Ended).ConfigureAwait(true);
                _tried += pause;
            }
        }
    }

    /// <summary>Otherwise one event would condemn its whole batch.</summary>
    private async Task SendSinglyAsync(List<EventBatch> events)
    {
        var batch = _request.Batch!;
        foreach (var each in events)
        {
            // In a group, the subscriber imports the request context of each batch.
            _request.Batch = batch is IBatchContainerBatch ? new BatchContainerBatch([each]) : each;
            try
            {
                await RunAsync().ConfigureAwait(true);
            }
            catch (Exception exception)
            {
                AcceptedEvents.NoteRefused(exception, each.SequenceToken);
                throw;
            }
            if (context.Result is not null)
                return;
            _request.GoOnBehind(each.SequenceToken);
        }
        _request.Batch = EventBatch.StandIn(batch.StreamId, batch.SequenceToken);
        await RunAsync().ConfigureAwait(true);
    }

    /// <returns>False if the call is still to be made.</returns>
    private async Task<bool> TryAsync()
    {
        _cache.Ended.ThrowIfCancellationRequested();
        if (_guard.Record.IsCareful && _request.FindEvents() is { Count: <= 1 } events && NeedsTurn(events.FirstOrDefault()))
        {
            _wasHeld = true;
            return await TryCarefullyAsync(events.FirstOrDefault()).ConfigureAwait(true);
        }
        if (calls.Turns.TryBeginOrdinary() is { } closed)
        {
            await closed.WaitAsync(_cache.Ended).ConfigureAwait(true);
            return false;
        }
        try
        {
            return await TrySendAsync(ranAlone: false).ConfigureAwait(true);
        }
        finally
        {
            calls.Turns.EndOrdinary();
        }
    }

    private bool NeedsTurn(EventBatch? single) =>
        _guard.Record is { IsCareful: true } record && (_guard.Calm < record.CarefulFor || record.DeathsOf(Identify(single)) > 0);

    private async Task<bool> TryCarefullyAsync(EventBatch? single)
    {
        if (_guard.Calm is { Ticks: < 0 } calm)
            await Task.Delay(-calm + TimeSpan.FromMilliseconds(1), time, _cache.Ended).ConfigureAwait(true);
        else if (_guard.Record.Condemns(Identify(single)))
            await DeadLetterAsync(single!).ConfigureAwait(true);
        else if (await TryTakeTurnAsync().ConfigureAwait(true))
            try
            {
                return NeedsTurn(single) && _guard.Calm.Ticks >= 0 && await TrySendAloneAsync(single).ConfigureAwait(true);
            }
            finally
            {
                calls.Turns.EndTurn();
            }
        return false;
    }

    /// <summary>Gives up when the queue is no longer careful, because each subscriber that hangs keeps the turn until its
    /// timeout.</summary>
    private async Task<bool> TryTakeTurnAsync()
    {
        var rest = _guard.Record.CarefulFor - _guard.Calm;
        using var over = new CancellationTokenSource(rest > LookEvery ? rest : LookEvery, time);
        using var link = _cache.Ended.Register(over.Cancel);
        var turn = calls.Turns.TakeTurnAsync(over.Token);
        await turn.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return turn.IsCompletedSuccessfully;
    }

    private async Task<bool> TrySendAloneAsync(EventBatch? single)
    {
        var call = Identify(single);
        if (_guard.Record.DeathsOf(call) > 0)
        {
            LogSuspect(calls.Logger, agent.Provider, Describe(single));
            // The next death condemns the call, so not even the healthy queues of this silo may deliver beside it.
            await calls.Turns.CloseAsync(_cache.Ended).ConfigureAwait(true);
        }
        var isAccepted = false;
        try
        {
            await _guard.ChangeAsync(record => record with { Running = call }, _cache.Ended).ConfigureAwait(true);
            var isAnswered = await TrySendAsync(ranAlone: true).ConfigureAwait(true);
            // With a result, the subscriber has not looked at the events, but asks for others.
            isAccepted = isAnswered && (single is null || context.Result is null);
            return isAnswered;
        }
        finally
        {
            // Within the turn, or this call would get the blame for the next one.
            await _guard
                .ChangeAsync(record => isAccepted ? record.AfterSuccess(call) : record with { Running = null }, _cache.Ended)
                .ConfigureAwait(true);
        }
    }

    /// <returns>False if it has failed, and a silo has died meanwhile. The type of an exception proves no death.</returns>
    private async Task<bool> TrySendAsync(bool ranAlone)
    {
        var (before, began) = (calls.Membership.CurrentSnapshot, time.GetTimestamp());
        try
        {
            _request.Fill();
            await calls.SendAsync(context, agent.Provider).WaitAsync(_cache.Ended).ConfigureAwait(true);
            return true;
        }
        catch (Exception) when (!_cache.Ended.IsCancellationRequested)
        {
            if (FindDead(before, calls.Membership.CurrentSnapshot) is not { } dead)
            {
                _tried += time.GetElapsedTime(began);
                throw;
            }
            await _guard.OnDeathAsync(dead, _cache.End, ranAlone, _cache.Ended).ConfigureAwait(true);
            return false;
        }
    }

    private static SiloAddress? FindDead(ClusterMembershipSnapshot before, ClusterMembershipSnapshot now) =>
        before
            .Members.Values.Where(member => member.Status == SiloStatus.Active && now.GetSiloStatus(member.SiloAddress) == SiloStatus.Dead)
            .Max(static member => member.SiloAddress);

    /// <summary>The subscriber then gets only the token, and Orleans goes on as after a delivery.</summary>
    private async Task DeadLetterAsync(EventBatch single)
    {
        var cause = new FailureCause(context.TargetId, $"A silo died {CrashRecord.DeathsAloneMax} times while this event ran alone.");
        await agent.Failures.AddOfferedAsync(Subscription, single, cause, _cache.Ended).ConfigureAwait(true);
        LogCondemned(calls.Logger, agent.Provider, Describe(single));
        _request.Batch = EventBatch.StandIn(single.StreamId, _request.Batch!.SequenceToken);
    }

    private SubscriberCall Identify(EventBatch? single) => new(Subscription, single?.Position ?? 0, single?.First);

    private string Describe(EventBatch? single) =>
        single is null
            ? $"the activation of subscriber {context.TargetId}"
            : $"the event with sequence number {single.Position} of stream {single.StreamId} for subscriber {context.TargetId}";

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream provider '{Provider}': a silo has died while {Call} ran alone. The queue now tries again. If a silo dies "
            + "again, look for a stack overflow or a lack of memory in its output."
    )]
    private static partial void LogSuspect(ILogger logger, string provider, string call);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream provider '{Provider}': {Call} is now a dead letter, because silos died while it ran alone. Correct the "
            + "subscriber before you send the event again: 'actors stream failures' and IStreamFailures have it."
    )]
    private static partial void LogCondemned(ILogger logger, string provider, string call);
}
