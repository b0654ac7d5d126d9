namespace Actors.Protocol.Log;

/// <summary>
/// Lets callers that append in a loop share each slot. Left alone, they fall into two groups: one has the slot under way while the other
/// waits, so each entry takes the time of two slots. So after a slot, a writer waits for as many new entries as it has just answered.
/// </summary>
/// <remarks>If entries come independently of answers, that only delays them. Then a wait ends by its time, or more entries come behind it,
/// and the writer tries ever more rarely. Safety does not depend on any of this. Times count from any fixed moment.</remarks>
internal sealed class Gathering
{
    /// <summary>A wait lasts up to twice as long as the slot before it has taken, and never longer than this.</summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromMilliseconds(5);

    /// <summary>The most slots between two tries.</summary>
    private const int RestMax = 512;

    private TimeSpan _sentAt,
        _until;
    private int _expected,
        _rest,
        _restLeft;
    private bool _hasWaited,
        _wereAllBack;

    /// <summary>A slot has ended the wait of some entries.</summary>
    /// <param name="answered">How many.</param>
    /// <param name="open">How many entries still wait for their turn.</param>
    public void OnAnswered(int answered, int open, TimeSpan now)
    {
        if (_hasWaited)
        {
            var hasPaid = _wereAllBack && open <= answered / 4;
            _rest = hasPaid ? _rest * 3 / 4 : Math.Min((2 * _rest) + 2, RestMax);
            (_restLeft, _hasWaited) = (hasPaid ? 0 : _rest, false);
        }
        _expected = _restLeft == 0 ? answered + open : 0;
        _restLeft = Math.Max(0, _restLeft - 1);
        _until = now + TimeSpan.FromTicks(Math.Min(2 * (now - _sentAt).Ticks, WaitMax.Ticks));
    }

    /// <summary>Asked before entries are sent while none are under way.</summary>
    /// <param name="open">How many entries wait.</param>
    /// <param name="fillSlot">Whether they leave no room for more.</param>
    /// <returns>How long to wait for more at most; null if they are sent now.</returns>
    public TimeSpan? TakeWait(int open, bool fillSlot, TimeSpan now)
    {
        var areEnough = fillSlot || open >= _expected;
        if (!areEnough && now < _until)
        {
            _hasWaited = true;
            return _until - now;
        }
        (_wereAllBack, _expected, _sentAt) = (areEnough && now < _until, 0, now);
        return null;
    }
}
