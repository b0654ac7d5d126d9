using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>Where an activation stands in the log of its state.</summary>
internal sealed class StatePosition
{
    /// <param name="log">The log.</param>
    /// <param name="read">The version that the activation has read.</param>
    /// <param name="etag">Its ETag; null for none.</param>
    public StatePosition(StateLog log, StateVersion read, string? etag)
    {
        (Log, ETag) = (log, etag);
        MoveTo(read);
    }

    public StateLog Log { get; }

    /// <summary>The life of the log that the other members speak of.</summary>
    public LogLife Life { get; private set; }

    /// <summary>The ETag that the activation has; null for none.</summary>
    public string? ETag { get; set; }

    /// <summary>The <see cref="FormMark"/> of the state that is written next; null for none.</summary>
    public int? Form { get; set; }

    /// <summary>The slot of the last version that the activation has read or written; -1 for none.</summary>
    public long Version { get; private set; }

    /// <summary>The id of that version; null for none.</summary>
    public ProposalId? VersionId { get; private set; }

    /// <summary>Whether it has no state. Unlike <see cref="ETag"/>, this follows an own write that is found to have won.</summary>
    public bool IsAbsent { get; private set; }

    /// <summary>The first slot of the version, with its parts; null if there is no version.</summary>
    public long? FirstSlot { get; private set; }

    /// <summary>The id of that version if it has a state; otherwise null.</summary>
    public ProposalId? StateId => IsAbsent ? null : VersionId;

    /// <summary>The generation for which that version closes the log; null if it does not.</summary>
    public long? ClosedFor { get; private set; }

    /// <summary>The <see cref="StateSeal.OriginOf"/> of that version; null if it has a state.</summary>
    public int? Origin { get; private set; }

    /// <summary>When it came to that version.</summary>
    public long Since { get; private set; }

    /// <summary>Whether the activation has written since its read.</summary>
    public bool HasWritten { get; set; }

    /// <summary>Whether a write finishes started work: the first one, soon after the activation's read.</summary>
    public bool IsStarted => !HasWritten && Life.Time.GetElapsedTime(Since).TotalSeconds < 5;

    /// <summary>The slot for which it proposes next. No slot between this and <see cref="Version"/> has a version.</summary>
    public long Next { get; set; }

    /// <summary>Whether the slot before <see cref="Next"/> has all of the version.</summary>
    public bool FollowsVersion => FirstSlot == Next - 1;

    /// <summary>The key under which it has last won a slot; null if it has won none since its read.</summary>
    public SystemKey? Won { get; set; }

    /// <summary>All versions that the activation has proposed for the next slot, with unknown outcome. If one of them has won, the
    /// activation recognises it as its own.</summary>
    public HashSet<ProposalId> Open { get; } = [];

    /// <summary>Goes on behind a version that was read.</summary>
    [MemberNotNull(nameof(Life))]
    public void MoveTo(StateVersion read)
    {
        (Life, Next, Won) = (read.Life, read.End, read.Won);
        OnVersion(read.Slot, read.Record);
    }

    /// <summary>Whether a version is a seal, and only seals lie between this position and that version. A log can lose its origin only
    /// when a generation begins.</summary>
    public bool IsRepeatedBy(StateVersion version) =>
        StateSeal.Is(version.Record?.Id)
        && StateSeal.OriginOf(version.Record) == Origin
        && (Origin != StateSeal.NoOrigin || version.Life.Generation == Life.Generation);

    /// <summary>The activation has read or written a version.</summary>
    public void OnVersion(long slot, Proposal? record)
    {
        (Version, VersionId, ClosedFor, Since) = (slot, record?.Id, StateRecord.GenerationOf(record), Life.Time.GetTimestamp());
        IsAbsent = !StateRecord.IsState(record);
        Origin = IsAbsent ? StateSeal.OriginOf(record) : null;
        FirstSlot = record is null ? null : StateRecord.FirstSlotOf(record.Value, slot);
    }
}

/// <summary>The latest version of a state.</summary>
/// <param name="Life">The life of the log in which it was read.</param>
/// <param name="Slot">Its slot; -1 if there is none.</param>
/// <param name="Record">What it holds; null if there is none.</param>
/// <param name="End">The first undecided slot. Between the two are only the parts of writes that were not finished.</param>
internal sealed record StateVersion(LogLife Life, long Slot, Proposal? Record, long End)
{
    /// <summary>The key under which the caller has written it; null if it has only read it.</summary>
    public SystemKey? Won { get; init; }

    /// <summary>Its ETag; null if it has no state.</summary>
    public string? ETag => StateRecord.IsState(Record) ? StateETag.Of(Slot, Record.Id) : null;

    /// <summary>Whether the log has a version, apart from seals that repeat none.</summary>
    public bool HasBegun => StateSeal.Is(Record?.Id) ? StateSeal.OriginOf(Record) != StateSeal.NoOrigin : Record is not null;

    /// <summary>Whether a clear has nothing to remove: no state, and no parts of an unfinished write.</summary>
    public bool IsClear => !StateRecord.IsState(Record) && End == Slot + 1;

    /// <summary>Whether the state is clear, and no undo of a revert would bring it back.</summary>
    public bool IsErased => IsClear && !UndoMark.IsOn(Record);
}

/// <summary>
/// Names one version of a grain's state: its number, and a part of the id of the proposal that won it. Numbers have no gaps. So they
/// are given again after a restore, and after a purge of the log, and the id tells these versions apart.
/// </summary>
internal static class StateETag
{
    private const int IdLength = 16;

    public static string Of(long version, ProposalId id)
    {
        Span<char> digits = stackalloc char[2 * IdLength];
        id.Value.TryFormat(digits, out _, "N");
        return string.Create(CultureInfo.InvariantCulture, $"{version}-{digits[..IdLength]}");
    }

    /// <summary>The number of the version that an ETag names; null if none can have it.</summary>
    public static long? VersionOf(string? etag) =>
        etag?.IndexOf('-') is > 0 and var end
        && long.TryParse(etag.AsSpan(0, end), NumberStyles.None, CultureInfo.InvariantCulture, out var version)
        && version < SlotKey.SlotMax
            ? version
            : null;
}
