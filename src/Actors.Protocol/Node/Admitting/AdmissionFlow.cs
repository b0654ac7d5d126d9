namespace Actors.Protocol.Node.Admitting;

/// <summary>Calls that wait in one line, such as those for the states of one grain type.</summary>
internal sealed class AdmissionFlow
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(2),
        BurstMax = TimeSpan.FromSeconds(5);

    private readonly LinkedList<AdmissionCall> _final = [],
        _started = [],
        _fresh = [];
    private long _period;
    private int _admitted,
        _admittedBefore,
        _burstCalls;
    private TimeSpan _backloggedAt,
        _answeredUpTo,
        _noQuorumAt;
    private TimeSpan? _shedAt;
    private uint _freshTurns;

    /// <summary>The call whose turn is next: see <see cref="CallPriority"/>.</summary>
    public AdmissionCall? Next =>
        (_final.First ?? _started.First)?.Value
        ?? (_freshTurns % 4 != 0 && _fresh.Last?.Value is { Priority: CallPriority.Participant } newest ? newest : _fresh.First?.Value);

    public Load Waiting { get; private set; }

    public Load Running { get; set; }

    /// <summary>The moving average of its values' sizes. A read counts with it, because its own size is unknown until it ends.</summary>
    public int UsualBytes { get; private set; }

    /// <summary>How often the waiting calls have failed together for lack of a quorum.</summary>
    public int Outages { get; private set; }

    /// <summary>The reads that further activations would queue behind. Those of participants also count while they run: a full window of
    /// them can take longer than the locks of their transactions last.</summary>
    public int ReadBacklog { get; private set; }

    /// <summary>How long the latest admitted read has waited; zero without a backlog.</summary>
    public TimeSpan ReadWait
    {
        get => ReadBacklog > 0 ? field : default;
        private set;
    }

    /// <summary>Whether a <see cref="CallPriority.Participant"/> has been admitted.</summary>
    public bool HasParticipants { get; private set; }

    /// <summary>Lets a call wait. False if the call is shed.</summary>
    /// <param name="isFull">Whether the flow has no room for another call.</param>
    public bool TryAdd(AdmissionCall call, bool isFull, TimeSpan now)
    {
        var line = call.Priority switch
        {
            CallPriority.Final => _final,
            CallPriority.Started => _started,
            _ => _fresh,
        };
        if (isFull || (call.Priority == CallPriority.Normal && ShedsEarly(call, now)))
        {
            _shedAt = now;
            return false;
        }
        // A backlog that does not grow, as that of callers in a loop, must not make a later burst look like lasting overload.
        var isSteady = Waiting.Calls <= (_fresh.First?.Value.CallsAhead ?? 0);
        (call.Place, call.CallsAhead) = (line.AddLast(call), Waiting.Calls);
        if (isSteady)
            (_backloggedAt, _burstCalls) = (now, 0);
        Waiting = Waiting.With(call.Bytes);
        ReadBacklog += call.Bytes == 0 ? 1 : 0;
        if (now - _backloggedAt < BurstMax)
            _burstCalls = Math.Max(_burstCalls, Waiting.Calls);
        return true;
    }

    /// <summary>Takes a call out of the line. False if the call does not wait.</summary>
    public bool Remove(AdmissionCall call)
    {
        if (call.Place is not { } place)
            return false;
        place.List!.Remove(place);
        (call.Place, Waiting) = (null, Waiting.Without(call.Bytes));
        ReadBacklog -= call.Bytes == 0 ? 1 : 0;
        return true;
    }

    /// <summary>A call that has waited for too long, and must be shed; null if there is none.</summary>
    /// <param name="margin">The time that a call needs before it expires.</param>
    public AdmissionCall? FindLate(TimeSpan now, TimeSpan margin = default)
    {
        var late = LateOf(_final) ?? LateOf(_started) ?? LateOf(_fresh);
        if (late is not null)
            _shedAt = now;
        return late;

        AdmissionCall? LateOf(LinkedList<AdmissionCall> line) =>
            line.First?.Value is { } first && first.ExpiresAt <= now + margin ? first : null;
    }

    /// <summary>A call was shed on its way to this flow. Otherwise the flow would take the next calls for a new burst, and grow long
    /// again.</summary>
    public void OnLastingOverload(TimeSpan now) => _shedAt = now;

    public void OnAdmitted(AdmissionCall call, TimeSpan now)
    {
        Turn(now);
        _admitted++;
        call.AdmittedAt = now;
        if (call is { Bytes: 0, Priority: CallPriority.Normal })
            ReadWait = now - call.ArrivedAt;
        if (call.Priority == CallPriority.Participant)
            (HasParticipants, ReadBacklog) = (true, ReadBacklog + 1);
        if (call.Priority < CallPriority.Started)
            _freshTurns++;
    }

    public void OnEnded(AdmissionCall call)
    {
        if (call.Priority == CallPriority.Participant)
            ReadBacklog--;
        if (call.IsAnswered && call.AdmittedAt > _answeredUpTo)
            _answeredUpTo = call.AdmittedAt;
    }

    /// <summary>A call has found no quorum. Returns whether the calls that wait would find none either: it is the first such call of its
    /// window, and no later call was answered. With more nodes than acceptors, an outage affects only some keys.</summary>
    public bool OnNoQuorum(AdmissionCall call, TimeSpan now)
    {
        call.IsAnswered = false;
        if (call.AdmittedAt < _noQuorumAt)
            return false;
        _noQuorumAt = now;
        if (_answeredUpTo > call.AdmittedAt)
            return false;
        Outages++;
        return true;
    }

    /// <summary>Any thread may call this: a lost sample does no harm.</summary>
    public void OnSize(int bytes)
    {
        if (bytes > 0)
            UsualBytes = UsualBytes == 0 ? bytes : UsualBytes + ((bytes - UsualBytes) / 16);
    }

    /// <summary>A burst may use its whole time. Under lasting overload, a long line would only delay every call and the recovery, so the
    /// line is kept to the work of 2 to 4 s.</summary>
    private bool ShedsEarly(AdmissionCall call, TimeSpan now)
    {
        Turn(now);
        var (moved, age) = (_admitted + _admittedBefore, now - _backloggedAt);
        if (Waiting.Calls <= moved || !(now - _fresh.First?.Value.ArrivedAt > Period / 2))
            return false;
        var keepsGrowing = Waiting.Calls > 1.25 * _burstCalls;
        var wouldExpire = Waiting.Calls > moved * ((call.ExpiresAt - now) / Period);
        // A line that stands still waits for nodes that restart. Its speed tells nothing, nor does that of a young line, whose
        // callers may still take the processor.
        return now - _shedAt < 2 * Period || (moved > 0 && age > 2 * BurstMax && (keepsGrowing || wouldExpire));
    }

    private void Turn(TimeSpan now)
    {
        var period = now.Ticks / Period.Ticks;
        if (period != _period)
            (_admittedBefore, _admitted, _period) = (period == _period + 1 ? _admitted : 0, 0, period);
    }
}

/// <summary>Some calls, and their bytes.</summary>
internal readonly record struct Load(int Calls, long Bytes)
{
    public Load With(int bytes) => new(Calls + 1, Bytes + bytes);

    public Load Without(int bytes) => new(Calls - 1, Bytes - bytes);
}
