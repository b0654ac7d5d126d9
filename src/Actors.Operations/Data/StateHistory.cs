using Actors.GrainState.Versions;

namespace Actors.Operations;

/// <summary>The versions of a grain's states that backups have. One that was overwritten between two backups is in neither.</summary>
public sealed class StateHistory
{
    /// <summary>The latest versions, the oldest of them first.</summary>
    public required IReadOnlyList<BackedUpVersion> Versions { get; init; }

    /// <summary>The number of earlier versions that the limit has left out.</summary>
    public long Omitted { get; init; }

    /// <summary>The time of the first backup that was read.</summary>
    public DateTimeOffset From { get; init; }

    /// <summary>The time of the last backup. Later writes are missing.</summary>
    public DateTimeOffset To { get; init; }

    /// <summary>For people: the files that are missing or cannot be read, whose versions are missing too.</summary>
    public required IReadOnlyList<string> Problems { get; init; }
}

/// <summary>One version in a <see cref="StateHistory"/>.</summary>
public sealed class BackedUpVersion
{
    /// <summary>The grain, the state and the storage.</summary>
    public GrainStateId Id { get; init; }

    /// <summary>The time of the first backup that has it. A revert to this time gives the state this value.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>The id of that backup's moment.</summary>
    public string? Moment { get; init; }

    /// <summary>Its ETag; null if the state was cleared.</summary>
    public string? ETag { get; init; }

    /// <summary>Its size in bytes; 0 if the state was cleared.</summary>
    public int Size { get; init; }

    /// <summary>For people: how it differs from the version before, with a line for each of the first 20 members of JSON.</summary>
    public required IReadOnlyList<string> Changes { get; init; }
}

/// <summary>Makes one <see cref="StateHistory"/>. It reads each file by itself, and keeps only the last value of each state.</summary>
/// <param name="grain">Selects states of one grain.</param>
/// <param name="limit">The most versions.</param>
/// <param name="progress">Told how far it is.</param>
internal sealed class HistoryReader(StateQuery grain, int limit, IProgress<string>? progress = null)
{
    private const int ChangesMax = 20;

    private readonly Dictionary<GrainStateId, StoredState> _present = [];
    private readonly Dictionary<string, GrainStateId> _names = [];
    private readonly Queue<BackedUpVersion> _versions = [];
    private long _count;

    /// <summary>The id of the timeline to read by default, if the directory has several.</summary>
    public string? OwnTimeline { get; init; }

    /// <param name="backups">The path of a directory of backups, or of one.</param>
    /// <param name="since">It begins with this moment; by default with the first backup.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="BackupException">There is no backup.</exception>
    public async Task<StateHistory> ReadAsync(string backups, MomentChoice since, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        var catalog = await BackupCatalog.ReadAsync(backups, cancellationToken);
        var line = catalog.LineOf(new(Timeline: since.Timeline), OwnTimeline);
        var last = line.At(default);
        var first = since.Id is null ? line.Moments[Math.Max(0, line.CountUpTo(since.Time) - 1)] : line.At(since);
        var moments = line.Moments.SkipWhile(moment => moment != first).ToList();
        var problems = catalog.Problems.ToList();
        foreach (var (at, moment) in moments.Index())
            try
            {
                progress?.Report($"Read {at:N0} of {Amounts.Of(moments.Count, "backup")}.");
                await ReadAsync(moment, isFirst: at == 0, cancellationToken);
            }
            catch (BackupException exception)
            {
                problems.Add(exception.Message);
            }
        return new()
        {
            Versions = [.. _versions],
            Omitted = _count - _versions.Count,
            From = moments[0].TakenAt,
            To = last.TakenAt,
            Problems = problems,
        };
    }

    private async Task ReadAsync(BackupMoment moment, bool isFirst, CancellationToken cancellationToken)
    {
        using var pages = isFirst ? await moment.OpenAsync(cancellationToken) : await moment.OpenOwnAsync(cancellationToken);
        var logs = new BackupData(pages) { Names = _names };
        var ending = $"/{GrainLogNames.Escape(grain.Prefix)}";
        HashSet<GrainStateId> missing = moment.Number == 0 ? [.. _present.Keys] : [];
        while (await logs.NextLogAsync(cancellationToken) is { } log)
        {
            var mayBeOwn = log.Log.EndsWith(ending, StringComparison.Ordinal) || _names.ContainsKey(log.Log);
            if (!mayBeOwn || logs.IdOf(log) is not { } id || !grain.Selects(id))
                continue;
            missing.Remove(id);
            Note(id, log.ToState(id, withBytes: true), moment, isFirst);
        }
        foreach (var id in missing)
            Note(id, null, moment, isFirst);
    }

    private void Note(GrainStateId id, StoredState? state, BackupMoment moment, bool isFirst)
    {
        _present.Remove(id, out var before);
        if (state is not null)
            _present[id] = state;
        if (state?.ETag == before?.ETag)
            return;
        IReadOnlyList<string> changes =
            state is null ? ["cleared"]
            : state.Bytes is not { } bytes ? ["damaged"]
            : before?.Bytes is { } old ? ValueChanges.Of(old, bytes, ChangesMax)
            : [$"{(isFirst ? "first seen" : "created")}: {ValueChanges.Show(bytes.Span)}"];
        _versions.Enqueue(
            new()
            {
                Id = id,
                At = moment.TakenAt,
                Moment = moment.Id,
                ETag = state?.ETag,
                Size = state?.Size ?? 0,
                Changes = changes,
            }
        );
        if (++_count > limit)
            _versions.Dequeue();
    }
}
