namespace Actors.Server.Reminders;

/// <summary>What the request context says about a first tick.</summary>
/// <param name="Version">The reminder's ETag.</param>
/// <param name="Sender">The message loses its own sender if a call filter leaves the scheduler.</param>
internal sealed record FirstTickMark(long Version, SiloAddress Sender)
{
    private const string Key = "Actors.FirstTickOf";

    /// <param name="grain">The tick's target. Its activation inherits the mark, and may call other grains.</param>
    public void Set(GrainId grain) => RequestContext.Set(Key, (grain, Version, Sender));

    /// <summary>Removes the mark, which the handler's own calls would inherit. Null for a later tick, and for an inherited mark.</summary>
    public static FirstTickMark? Take(IIncomingGrainCallContext tick)
    {
        var mark = RequestContext.Get(Key);
        RequestContext.Remove(Key);
        return mark is ValueTuple<GrainId, long, SiloAddress>(var grain, var version, var sender) && grain == tick.TargetId
            ? new(version, sender)
            : null;
    }
}
