using System.Globalization;

namespace Actors.Server.Reminders;

/// <summary>What the request context says about a first tick.</summary>
/// <param name="Version">The reminder's ETag.</param>
/// <param name="Sender">Null for a silo of 0.7 or 0.8, which has no <see cref="IFirstTickService"/>.</param>
internal sealed record FirstTickMark(long Version, SiloAddress? Sender)
{
    private const string Key = "Actors.FirstTickOf",
        EarlierKey = "Actors.FirstTick";

    /// <param name="grain">The tick's target. Its activation inherits the mark, and may call other grains.</param>
    /// <param name="mayBeSlow">Whether a silo of 0.7 or 0.8 notes the tick in the table if the call ends late. Such a silo would also note
    /// a repeat that a call filter refuses.</param>
    public void Set(GrainId grain, bool mayBeSlow)
    {
        // The message loses its sender if a call filter leaves the scheduler.
        RequestContext.Set(Key, (grain, Version, Sender));
        if (mayBeSlow)
            RequestContext.Set(EarlierKey, Version.ToString(CultureInfo.InvariantCulture));
        else
            RequestContext.Remove(EarlierKey);
    }

    /// <summary>Removes the mark, which the handler's own calls would inherit. Null for a later tick, and for an inherited mark.</summary>
    public static FirstTickMark? Take(IIncomingGrainCallContext tick)
    {
        var (mark, earlier) = (RequestContext.Get(Key), RequestContext.Get(EarlierKey));
        RequestContext.Remove(Key);
        RequestContext.Remove(EarlierKey);
        if (mark is ValueTuple<GrainId, long, SiloAddress>(var grain, var version, var sender))
            return grain == tick.TargetId ? new(version, sender) : null;
        return earlier is string text && tick.SourceId?.IsSystemTarget() == true
            ? new(long.Parse(text, CultureInfo.InvariantCulture), null)
            : null;
    }
}
