namespace Actors.Protocol.Log;

/// <summary>What the writer of a grain's state knows once acceptors have refused its generation, and it has read the log again. The log
/// may have been purged meanwhile, together with every trace of the write: see <see cref="Register.PurgeList"/>.</summary>
/// <param name="Base">The version on which the write builds.</param>
/// <param name="Sent">What has become of the write's own version.</param>
/// <param name="Latest">The latest version in the present life of the log.</param>
/// <param name="Generations">How many generations have begun since the writer last read the log.</param>
/// <param name="WentOn">Whether a refused proposal of this write may have got a vote.</param>
/// <param name="KeepsName">Whether this writer's tombstones are never purged.</param>
internal readonly record struct RefusedWrite(
    BaseVersion Base,
    SentVersion Sent,
    LatestVersion Latest,
    long Generations,
    bool WentOn,
    bool KeepsName
)
{
    /// <summary>What the writer does next.</summary>
    public WriteVerdict Judge()
    {
        // Without this, the writer would make its write twice, or report a conflict with itself.
        if (Sent is SentVersion.Won)
            return WriteVerdict.Won;
        // Ids are unique in all lives, so no other writer has come between.
        if (Latest is LatestVersion.Own)
            return WriteVerdict.Continue;
        // A conflict would tell the caller that nothing was written, and another attempt could bring back what was cleared since.
        if (MayHaveWonUnseen)
            return WriteVerdict.Unknown;
        return IsStillAbsent ? WriteVerdict.Continue : WriteVerdict.Conflict;
    }

    /// <summary>A version that has won leaves no trace once its slot is trimmed, or once it is cleared and purged, for which a collector
    /// needs two generations. A write over a state has lost all the same if it never got a vote.</summary>
    private bool MayHaveWonUnseen =>
        (Sent is SentVersion.Trimmed || (Sent is SentVersion.NotFound && Generations > 1)) && (WentOn || Base is not BaseVersion.State);

    /// <summary>A purge turns one absent state into another. A writer that keeps the name must not accept that: its tombstone is gone
    /// only if another writer has come after it.</summary>
    private bool IsStillAbsent =>
        KeepsName
            ? Base is BaseVersion.None && Latest is LatestVersion.None
            : Base is not BaseVersion.State && Latest is (LatestVersion.None or LatestVersion.Closed);
}

/// <summary>The last version that a writer has read or written.</summary>
internal enum BaseVersion
{
    None,
    Tombstone,
    State,
}

/// <summary>What the present life of the log shows of a write's version.</summary>
internal enum SentVersion
{
    /// <summary>It was not sent, or the writer has seen it lose.</summary>
    NotOpen,

    /// <summary>Its slot is undecided, or has another winner.</summary>
    NotFound,

    /// <summary>Its slot no longer tells who has won.</summary>
    Trimmed,

    /// <summary>Its slot has it.</summary>
    Won,
}

/// <summary>The latest version of a state, as one of its writers sees it.</summary>
internal enum LatestVersion
{
    /// <summary>The log has no version.</summary>
    None,

    /// <summary>The writer's base, a seal that repeats it, or an earlier write of its own whose outcome was unknown.</summary>
    Own,

    /// <summary>A collector has closed the log, and not purged it.</summary>
    Closed,

    /// <summary>Another writer's state or tombstone.</summary>
    Other,
}

/// <summary>What follows from a <see cref="RefusedWrite"/>.</summary>
internal enum WriteVerdict
{
    /// <summary>The write is made.</summary>
    Won,

    /// <summary>The writer proposes again, after the latest version.</summary>
    Continue,

    /// <summary>The write is not made, because another writer was first.</summary>
    Conflict,

    /// <summary>The write may have been made.</summary>
    Unknown,
}
