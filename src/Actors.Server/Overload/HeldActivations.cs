using System.Collections.Concurrent;
using Actors.Protocol.Node.Admitting;
using Orleans.CodeGeneration;
using Orleans.GrainDirectory;

namespace Actors.Server.Overload;

/// <summary>In a burst, holds the calls that would activate grains of one type, until the <see cref="ActivationQueue"/> lets each
/// activation begin. A call to an active grain passes, and the held calls of one sender to one grain keep their order.</summary>
/// <param name="responseTimeout">The timeout of a method that declares none. It includes the wait.</param>
internal sealed class HeldActivations(ActivationQueue queue, IGrainLocator directory, TimeSpan responseTimeout, TimeProvider time)
{
    /// <summary>So many unanswered calls to grains with unknown addresses are a burst.</summary>
    public const int Burst = AdmissionQueue.RunningMax;

    private static readonly TimeSpan PlacementPoll = TimeSpan.FromMilliseconds(100),
        TimeoutMax = TimeSpan.FromDays(1);

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<GrainId, Hold> _held = new();

    /// <summary>The grains whose first call was not held, and is unanswered.</summary>
    private readonly HashSet<GrainId> _begun = [];
    private int _holds;

    public Task SendAsync(IOutgoingGrainCallContext call)
    {
        var grain = call.TargetId;
        if (!_held.ContainsKey(grain) && (directory.TryLookupInCache(grain, out _) || IsOneWay(call)))
            return call.Invoke();
        var timeout = call.Request.GetDefaultResponseTimeout() ?? responseTimeout;
        timeout = timeout > TimeSpan.Zero && timeout < TimeoutMax ? timeout : TimeoutMax;
        return TryHold(grain, call.SourceId ?? default, timeout, out var begins) is { } place ? SendLaterAsync(call, place, timeout)
            : begins ? BeginAsync(call)
            : call.Invoke();
    }

    /// <summary>No caller would learn that such a call was shed, so it waits only for earlier calls to its grain.</summary>
    private static bool IsOneWay(IOutgoingGrainCallContext call) =>
        call.Request is IRequest request && request.Options.HasFlag(InvokeMethodOptions.OneWay);

    /// <summary>Null if the call passes.</summary>
    private Place? TryHold(GrainId grain, GrainId sender, TimeSpan timeout, out bool begins)
    {
        lock (_lock)
        {
            begins = false;
            if (!_held.TryGetValue(grain, out var hold))
            {
                if (_begun.Contains(grain) || (begins = _begun.Count + _holds < Burst && _begun.Add(grain)))
                    return null;
                _held[grain] = hold = new(grain);
                _holds++;
            }
            var previous = hold.Last.GetValueOrDefault(sender)?.Task;
            if (hold.IsOpen && previous is null)
                return null;
            var place = hold.Last[sender] = new(hold, sender, previous ?? Task.CompletedTask, hold.IsOpen ? null : queue.NewTurn(timeout));
            if (place.Turn is { } turn)
                hold.Turns.Add(turn);
            return place;
        }
    }

    private async Task BeginAsync(IOutgoingGrainCallContext call)
    {
        try
        {
            await call.Invoke().ConfigureAwait(false);
        }
        finally
        {
            lock (_lock)
                _begun.Remove(call.TargetId);
        }
    }

    private async Task SendLaterAsync(IOutgoingGrainCallContext call, Place place, TimeSpan timeout)
    {
        var since = time.GetTimestamp();
        Task? answer = null;
        try
        {
            // No caller would learn of a one-way call's timeout. The timeouts of the earlier calls bound its wait.
            var waitMax = IsOneWay(call) ? Timeout.InfiniteTimeSpan : timeout;
            var ready = WaitAsync(place).WaitAsync(waitMax, time, call.Request.GetCancellationToken());
            // Orleans finds the calling grain by its scheduler.
            var cause = await ready.ConfigureAwait(call.SourceContext is not null);
            // As Orleans fails the calls of an activation that cannot read its state.
            if (cause is not null && !IsOneWay(call))
                throw new OrleansException(cause.Message, cause);
            answer = call.Invoke();
        }
        finally
        {
            _ = LeaveAsync(place, answer);
        }
        // Orleans' own timeout is no more exact than this, and has the better message.
        if (time.GetElapsedTime(since) is { TotalSeconds: > 1 } waited)
            answer = answer.WaitAsync(waited < timeout ? timeout - waited : TimeSpan.Zero, time);
        await answer.ConfigureAwait(false);
    }

    /// <summary>Waits until any call to the grain has its turn or finds the grain active, then for the sender's previous call.</summary>
    /// <returns>The error of a call that is refused.</returns>
    private async Task<RegisterException?> WaitAsync(Place place)
    {
        RegisterException? refusal = null;
        if (place.Turn is { } turn)
        {
            if (await IsInactiveAsync(place.Hold.Grain).ConfigureAwait(false))
                queue.Add(turn);
            else
                Open(place.Hold, isPlaced: true);
            refusal = await turn.Source.Task.ConfigureAwait(false);
            if (turn.IsGranted)
                Open(place.Hold, isPlaced: false);
        }
        await place.Previous.ConfigureAwait(false);
        return refusal;
    }

    private void Open(Hold hold, bool isPlaced)
    {
        lock (_lock)
        {
            if (hold.IsOpen)
                return;
            (hold.IsOpen, hold.IsPlaced) = (true, isPlaced);
            foreach (var turn in hold.Turns)
                queue.Skip(turn);
        }
    }

    /// <summary>Lets the sender's next call to the grain go.</summary>
    /// <param name="answer">Null if the call was not sent.</param>
    private async Task LeaveAsync(Place place, Task? answer)
    {
        var hold = place.Hold;
        try
        {
            if (place.Turn is { } turn)
                queue.Leave(turn);
            await place.Previous.ConfigureAwait(false);
            if (answer is not null && !hold.IsPlaced)
                await AwaitPlacementAsync(hold, answer).ConfigureAwait(false);
        }
        finally
        {
            lock (_lock)
            {
                if (place.Turn is { } turn)
                    hold.Turns.Remove(turn);
                if (hold.Last[place.Sender] == place)
                    hold.Last.Remove(place.Sender);
                if (hold.Last.Count == 0 && _held.TryRemove(hold.Grain, out _))
                    _holds--;
            }
            place.SetResult();
        }
    }

    /// <summary>Orleans reorders the calls that it gets while it places their grain. It knows the address just before it sends the first
    /// call, so one more pause follows.</summary>
    private async Task AwaitPlacementAsync(Hold hold, Task answer)
    {
        var hasAddress = false;
        while (await PauseAsync().ConfigureAwait(false) != answer && !hasAddress)
            hasAddress = !await IsInactiveAsync(hold.Grain).ConfigureAwait(false);
        // A one-way call or a cancelled one ends before its grain is placed, so an answer alone proves nothing.
        if (hasAddress || directory.TryLookupInCache(hold.Grain, out _))
            hold.IsPlaced = true;

        Task<Task> PauseAsync() => Task.WhenAny(answer, Task.Delay(PlacementPoll, time));
    }

    private async ValueTask<bool> IsInactiveAsync(GrainId grain)
    {
        try
        {
            return await directory.Lookup(grain).ConfigureAwait(false) is null;
        }
        catch (Exception)
        {
            // Orleans asks again when it gets the call, and reports the failure.
            return false;
        }
    }

    /// <summary>The held calls to one grain.</summary>
    private sealed class Hold(GrainId grain)
    {
        public GrainId Grain => grain;

        /// <summary>Each call has its own turn, because each has its own deadline.</summary>
        public HashSet<ActivationQueue.Turn> Turns { get; } = [];

        /// <summary>The last call of each sender. A grain sends on its own scheduler, so no other sender may wait for that grain.</summary>
        public Dictionary<GrainId, Place> Last { get; } = [];

        /// <summary>Whether the calls need no turn any more.</summary>
        public bool IsOpen { get; set; }

        public bool IsPlaced { get; set; }
    }

    /// <summary>A call's place among its sender's calls to a grain. It completes when the next call may go.</summary>
    private sealed class Place(Hold hold, GrainId sender, Task previous, ActivationQueue.Turn? turn)
        : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public Hold Hold => hold;

        public GrainId Sender => sender;

        public Task Previous => previous;

        public ActivationQueue.Turn? Turn => turn;
    }
}
