using System.Globalization;
using Actors.Protocol.Register;

namespace Actors.Log.GrainStorage;

/// <summary>Where an activation stands in the log of its state.</summary>
/// <param name="log">The log.</param>
/// <param name="etag">The ETag that the activation has had since; null for none.</param>
/// <param name="version">The slot of the last version that the activation has read or written; -1 for none.</param>
/// <param name="cursor">Where it writes next. No slot between the two has a version.</param>
internal sealed class StatePosition(StateLog log, string? etag, long version, AppendCursor cursor)
{
    public StateLog Log => log;

    /// <inheritdoc cref="StatePosition" path="/param[@name='etag']"/>
    public string? ETag { get; set; } = etag;

    /// <inheritdoc cref="StatePosition" path="/param[@name='version']"/>
    public long Version { get; set; } = version;

    /// <inheritdoc cref="StatePosition" path="/param[@name='cursor']"/>
    public AppendCursor Cursor => cursor;

    /// <summary>All versions that the activation has proposed for the next slot, with unknown outcome. If one of them has won, the
    /// activation recognises it as its own.</summary>
    public HashSet<ProposalId> Open { get; } = [];
}

/// <summary>The latest version of a state.</summary>
/// <param name="Slot">Its slot; -1 if there is none.</param>
/// <param name="Record">What it holds; null if there is none.</param>
/// <param name="End">The first undecided slot. Between the two are only the parts of writes that were not finished.</param>
internal sealed record StateVersion(long Slot, Proposal? Record, long End)
{
    /// <summary>The key under which the caller has written it; null if it has only read it.</summary>
    public SystemKey? Won { get; init; }
}

/// <summary>
/// Names one version of a grain's state: its number, and a part of the id of the proposal that won it. Numbers have no gaps. So a cluster
/// that was restored from a backup gives numbers again that it gave after the backup, and the id tells these versions apart.
/// </summary>
internal static class StateETag
{
    private const int IdLength = 16;

    public static string Of(long version, ProposalId id) =>
        string.Create(CultureInfo.InvariantCulture, $"{version}-{id.Value.ToString("N")[..IdLength]}");

    /// <summary>The number of the version that an ETag names; null if none can have it.</summary>
    public static long? VersionOf(string? etag) =>
        etag?.IndexOf('-') is > 0 and var end
        && long.TryParse(etag.AsSpan(0, end), NumberStyles.None, CultureInfo.InvariantCulture, out var version)
        && version < SlotKey.SlotMax
            ? version
            : null;
}
