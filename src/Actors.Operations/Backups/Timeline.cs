using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Actors.Protocol.Log;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>The identity of a cluster, and the restores that have led to its data. Each restore begins a timeline. Both follow from
/// registers, so they survive replaced disks, and can be read from any backup since 0.6.</summary>
/// <param name="Cluster">The identity: a hash of the name that the cluster has drawn for its roster, which a restore keeps.</param>
/// <param name="Restores">See <see cref="RestoreHistory.Key"/>.</param>
/// <param name="Branch">The id of the backup from which the timeline began; null without a restore, or with one by 0.6.</param>
/// <param name="IsDrill">Whether the last restore was a drill that has not been promoted.</param>
internal sealed record Timeline(string Cluster, IReadOnlyList<long> Restores, Guid? Branch = null, bool IsDrill = false)
{
    // No machine gives out more numbers in a second. The result stays below 2^53 for a century, so JSON can represent it.
    private const double NumbersPerSecond = 1 << 20;

    private static readonly DateTimeOffset Epoch = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [JsonIgnore]
    public string Id { get; } = IdOf(Cluster, Restores);

    /// <summary>The ids of the timelines before this one, the oldest first.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> Ancestors { get; } = [.. Restores.Select((_, count) => IdOf(Cluster, Restores.Take(count)))];

    [JsonIgnore]
    public string? Parent => Ancestors is [.., var last] ? last : null;

    /// <summary>When the timeline began, by the clock of the restoring node; null for the first timeline.</summary>
    [JsonIgnore]
    public DateTimeOffset? RestoredAt => Parent is { } parent ? LeftAt(parent) : null;

    /// <summary>The time of the restore that left an ancestor; null for any other timeline.</summary>
    public DateTimeOffset? LeftAt(string? ancestor)
    {
        for (var at = 0; at < Ancestors.Count; at++)
            if (Ancestors[at] == ancestor)
                return Epoch.AddSeconds(Math.Min(Restores[at], 1L << 56) / NumbersPerSecond);
        return null;
    }

    /// <summary>The least number of a restore at a time: see <see cref="RestoreHistory.Next"/>.</summary>
    public static long NumberAt(DateTimeOffset time) => (long)((time - Epoch).TotalSeconds * NumbersPerSecond);

    /// <summary>Reads the timeline from the registers of a cluster or of a backup.</summary>
    /// <param name="read">Returns the decision of a register; null if there is none.</param>
    /// <returns>Null if the cluster has drawn no identity.</returns>
    public static async Task<Timeline?> ReadAsync(Func<RegisterKey, Task<Proposal?>> read)
    {
        var history = await read(RestoreHistory.Key);
        var restored = await read(new SlotKey(RosterLogs.Restored, 0).Key);
        // A restore may have ended between the two reads.
        if (restored is not null)
            history ??= await read(RestoreHistory.Key);
        if ((restored ?? await read(new SlotKey(RosterLogs.Drawn, 0).Key)) is not { } roster)
            return null;
        var restores = RestoreHistory.Decode(history);
        var origin = restores is [.., var last] ? RestoreOrigin.Decode(await read(RestoreOrigin.KeyOf(last))) : null;
        var isDrill = origin is { IsDrill: true } && await read(RestoreOrigin.PromotionOf(restores[^1]).Key) is null;
        return new(HashOf(roster.Value.Bytes.Span), restores, origin?.Backup, isDrill);
    }

    /// <summary>Whether a timeline is this one or an ancestor.</summary>
    public bool Continues(string timeline) => timeline == Id || Ancestors.Contains(timeline);

    public override string ToString() => $"{(IsDrill ? "drill " : "")}timeline {Id} of cluster {Cluster}";

    private static string IdOf(string cluster, IEnumerable<long> restores) =>
        HashOf([.. Encoding.UTF8.GetBytes(cluster), .. RestoreHistory.Encode(restores).Bytes.Span]);

    private static string HashOf(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes))[..RestoreRecord.IdLength];
}
