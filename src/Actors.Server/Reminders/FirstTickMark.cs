using System.Globalization;

namespace Actors.Server.Reminders;

/// <summary>What the request context says about a first tick.</summary>
/// <param name="Version">The reminder's ETag.</param>
/// <param name="Sender">Null for a silo of 0.7 or 0.8, which has no <see cref="IFirstTickService"/>.</param>
internal sealed record FirstTickMark(long Version, SiloAddress? Sender)
{
    private const string Key = "Actors.FirstTickVersion",
        EarlierKey = "Actors.FirstTick";

    /// <param name="version">The reminder's ETag.</param>
    /// <param name="mayBeSlow">Whether a silo of 0.7 or 0.8 notes the tick in the table if the call ends late. Such a silo would also note
    /// a repeat that a call filter refuses.</param>
    public static void Set(long version, bool mayBeSlow)
    {
        RequestContext.Set(Key, version);
        if (mayBeSlow)
            RequestContext.Set(EarlierKey, version.ToString(CultureInfo.InvariantCulture));
        else
            RequestContext.Remove(EarlierKey);
    }

    /// <summary>Removes the mark, which the handler's own calls would inherit. Null for a later tick, and for the call of a grain that has
    /// inherited the mark in its activation.</summary>
    public static FirstTickMark? Take(IIncomingGrainCallContext tick)
    {
        var (version, earlier) = (RequestContext.Get(Key), RequestContext.Get(EarlierKey));
        RequestContext.Remove(Key);
        RequestContext.Remove(EarlierKey);
        return (version ?? earlier) is null || !SystemTargetGrainId.TryParse(tick.SourceId ?? default, out var sender) ? null
            : version is long known ? new(known, sender.GetSiloAddress())
            : new(long.Parse((string)earlier!, CultureInfo.InvariantCulture), null);
    }
}
