using Actors.Protocol.Reminders;
using Actors.Server.Declarations;
using Orleans.Configuration;

namespace Actors.Server.Sharing;

/// <summary>Orleans' ring of silos, with only some of them on it. A hash belongs to the silo with the next point, so a silo that comes or
/// goes moves only its own share.</summary>
internal sealed class SiloRing
{
    private readonly uint[] _points;
    private readonly RunningSilo[] _silos;

    public SiloRing(IEnumerable<RunningSilo> silos, ConsistentRingOptions options)
    {
        var points = silos
            .OrderBy(static silo => silo.Address)
            .SelectMany(silo => PointsOf(silo.Address, options).Select(point => (Point: point, Silo: silo)))
            .DistinctBy(static each => each.Point)
            .OrderBy(static each => each.Point)
            .ToList();
        (_points, _silos) = ([.. points.Select(static each => each.Point)], [.. points.Select(static each => each.Silo)]);
    }

    /// <summary>Null if the ring is empty.</summary>
    public RunningSilo? OwnerOf(uint hash)
    {
        var found = Array.BinarySearch(_points, hash);
        return _points.Length == 0 ? null : _silos[(found < 0 ? ~found : found) % _points.Length];
    }

    /// <summary>The hashes that belong to a silo.</summary>
    public IEnumerable<RingPart> PartsOf(SiloAddress silo) =>
        Enumerable
            .Range(0, _points.Length)
            .Where(i => _silos[i].Address.Equals(silo))
            .SelectMany(i => RingPart.Between(i == 0 ? _points[^1] : _points[i - 1], _points[i]));

    private static IEnumerable<uint> PointsOf(SiloAddress silo, ConsistentRingOptions options) =>
        options.UseVirtualBucketsConsistentRing
            ? silo.GetUniformHashCodes(options.NumVirtualBucketsConsistentRing)
            : [unchecked((uint)silo.GetConsistentHashCode())];
}
