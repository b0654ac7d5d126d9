using System.Text.Json.Serialization;
using Actors.Bench.Results;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Scale;

/// <summary>What the same load costs each node, in clusters of several sizes.</summary>
/// <param name="Sizes">The smallest first.</param>
internal sealed record ScaleResult([property: JsonPropertyName("sizes")] IReadOnlyList<ScaleSize> Sizes) : IFigures
{
    /// <summary>How often a busy grain writes before it deactivates.</summary>
    public const int BusyWrites = 30;

    private const double OfShareMax = 1.2;

    public string[] Figures() => ["on the busiest node", .. Sizes.Select(size => $"{size.Nodes} nodes"), "× 3/N"];

    public IReadOnlyList<string[]> Rows() =>
        [
            Falling($"votes per write, {BusyWrites} writes per activation", size => size.Busy.Votes, 2),
            Falling("synced bytes per write", size => size.Busy.SyncedBytes, 0),
            Falling("trims per write", size => size.Busy.Trims, 2),
            Falling("reads of the last slot per write", size => size.Busy.LastSlots, 2),
            Falling("votes per write, 1 write per activation", size => size.Rare.Votes, 2),
            Falling("synced bytes per write", size => size.Rare.SyncedBytes, 0),
            Falling("trims per write", size => size.Rare.Trims, 2),
            Falling("reads of the last slot per write", size => size.Rare.LastSlots, 2),
            Falling("stored values per state", size => size.Values, 2),
            Falling("floors per state", size => size.Floors, 2),
        ];

    private string[] Falling(string what, Func<ScaleSize, double> of, int decimals) =>
        [what, .. Numbers(of, decimals), .. Row(what, OfShare(of), 2, OfShareMax, atLeast: false)[1..]];

    private IEnumerable<string> Numbers(Func<ScaleSize, double> of, int decimals) => Sizes.Select(size => Number(of(size), decimals));

    private double OfShare(Func<ScaleSize, double> of) => Sizes.Max(size => of(size) * size.Nodes / (of(Sizes[0]) * Sizes[0].Nodes));
}

/// <summary>The highest counts of any node of one cluster.</summary>
/// <param name="Nodes">How many nodes it has.</param>
/// <param name="Busy">For each write of grains that write <see cref="ScaleResult.BusyWrites"/> times in an activation.</param>
/// <param name="Rare">For each write of grains that write once.</param>
/// <param name="Values">Stored versions for each state, at the end.</param>
/// <param name="Floors">Stored floors for each state.</param>
internal sealed record ScaleSize(
    [property: JsonPropertyName("nodes")] int Nodes,
    [property: JsonPropertyName("busy")] NodeWork Busy,
    [property: JsonPropertyName("rare")] NodeWork Rare,
    [property: JsonPropertyName("values")] double Values,
    [property: JsonPropertyName("floors")] double Floors
);

/// <summary>The work of one node.</summary>
/// <param name="Votes">Values that it has accepted.</param>
/// <param name="SyncedBytes">All bytes of its write-ahead log. Floors and deletions are synced with the next vote.</param>
/// <param name="Trims">Messages that only raise a floor.</param>
/// <param name="LastSlots">Questions for the last slot of a log.</param>
internal sealed record NodeWork(
    [property: JsonPropertyName("votes")] double Votes,
    [property: JsonPropertyName("synced_bytes")] double SyncedBytes,
    [property: JsonPropertyName("trims")] double Trims,
    [property: JsonPropertyName("last_slots")] double LastSlots
);
