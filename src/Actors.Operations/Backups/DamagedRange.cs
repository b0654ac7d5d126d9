using System.Text;
using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>Keys whose records a damaged store may have lost. Unless another store has them, their values may be missing or stale in
/// the recovery. Erased states may return. Keys are ordered by their bytes in UTF-8.</summary>
public sealed class DamagedRange
{
    /// <summary>The node of the store.</summary>
    public required string Node { get; init; }

    /// <summary>The lower bound, inclusive; null if any key may be affected.</summary>
    public string? First { get; init; }

    /// <summary>The upper bound, inclusive; null if any key may be affected.</summary>
    public string? Last { get; init; }

    /// <summary>What is damaged.</summary>
    public required string Cause { get; init; }

    internal static DamagedRange Of(string node, KeyRange keys, string cause) =>
        new()
        {
            Node = node,
            First = keys == KeyRange.All ? null : TextOf(keys.First),
            Last = keys == KeyRange.All ? null : TextOf(keys.Last),
            Cause = cause,
        };

    /// <summary>A bound may be a key with a zero appended, be that of a state's row, or end within a character.</summary>
    private static string TextOf(byte[] bound) => Encoding.UTF8.GetString(bound.AsSpan().TrimEnd([byte.MinValue, byte.MaxValue]));
}
