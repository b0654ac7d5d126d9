using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Feeds;
using Orleans.Storage;

namespace Actors.Server.Feeds;

/// <summary>What the cluster stores of a feed.</summary>
/// <param name="Place">Null until a silo has run it.</param>
/// <param name="Aside">See <see cref="AsideStates.Named"/>.</param>
/// <param name="Term">The fencing token of its last leader.</param>
/// <param name="Reserved">No batch has had a greater version.</param>
/// <param name="Delivered">The target has confirmed a batch with this version.</param>
/// <param name="IsPaused">Whether an operator has paused it.</param>
/// <param name="Timeline">The timeline on which the feed has last become the owner of its target.</param>
/// <param name="Adopts">Whether an operator lets its next run take the target from another cluster.</param>
internal sealed record FeedRecord(
    FeedPlace? Place,
    ImmutableDictionary<string, SetAsideState> Aside,
    long Term = 0,
    long Reserved = 0,
    long Delivered = 0,
    bool IsPaused = false,
    string? Timeline = null,
    bool Adopts = false
)
{
    /// <summary>Ends the stored placement while <see cref="AsideStates.ExceedsRecord"/>. The next leader then finds another
    /// placement, and lists.</summary>
    public const string Unfinished = " (unfinished)";

    public static FeedRecord Empty { get; } = new(null, []);

    /// <summary>The record with which a leader begins a run, and the first version of that run.</summary>
    /// <param name="ofTarget">See <see cref="IStateFeedHandler.GetVersionAsync"/>.</param>
    /// <param name="floor">The least first version.</param>
    /// <param name="lists">Whether to list even if the target's version fits.</param>
    public (FeedRecord Record, long Version) Claim(long term, FeedSelection selection, long? ofTarget, long floor, bool lists)
    {
        var version = Math.Max(Math.Max(Reserved, ofTarget ?? 0) + 1, floor);
        var record =
            Place?.Selection != selection ? this with { Place = FeedPlace.Of(selection, version), Aside = [], Delivered = 0 }
            : lists || ofTarget > Reserved || ofTarget < Delivered ? this with { Place = Place.Listing(version), Delivered = 0 }
            : this;
        return (record with { Term = term, Reserved = version + FeedRun.VersionsReserved }, version);
    }

    public FeedStatus ToStatus(string name, FeedPhase phase) =>
        new()
        {
            Name = name,
            States = Place is null ? "" : FeedDefinition.Describe(Place.Selection),
            Phase = phase,
            Listed = Place?.List?.Count,
            SetAside = [.. Aside.Values.OrderBy(state => state.Grain, StringComparer.Ordinal)],
        };
}

/// <summary>Keeps a <see cref="FeedRecord"/> as a grain's state is kept: a write replaces only what was read, and trims it, with the ids in
/// it. No feed selects this log. For one caller at a time.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
internal sealed class FeedLog(GrainLogs logs, string name)
{
    public const string Prefix = "system/feeds/";

    private readonly StateLog _log = logs.StateOf(Prefix + name);
    private StatePosition _position = null!;
    private StateVersion _read = null!;

    /// <summary>What was last read or written; <see cref="FeedRecord.Empty"/> if there is none.</summary>
    public FeedRecord Record { get; private set; } = FeedRecord.Empty;

    public bool Exists => !_position.IsAbsent;

    public async Task<FeedRecord> ReadAsync()
    {
        (_read, var bytes) = await _log.LoadAsync(await _log.FindAsync(0));
        _position = _log.PositionAt(_read, _read.ETag);
        return Record = bytes is { } json ? JsonSerializer.Deserialize(json.Span, FeedJson.Default.FeedRecord)! : FeedRecord.Empty;
    }

    /// <exception cref="FeedChangedException">An operator or another leader has written it.</exception>
    public async Task RequireUnchangedAsync()
    {
        if (await _log.FindAsync(_position.Version) is var latest && latest.ETag != _position.ETag)
            throw new FeedChangedException();
    }

    /// <param name="record">Null removes it.</param>
    /// <inheritdoc cref="RequireUnchangedAsync" path="/exception"/>
    public async Task WriteAsync(FeedRecord? record)
    {
        try
        {
            await (
                record is null
                    ? _log.ClearAsync(_position)
                    : _log.WriteAsync(_position, JsonSerializer.SerializeToUtf8Bytes(record, FeedJson.Default.FeedRecord))
            );
            Record = record ?? FeedRecord.Empty;
        }
        catch (InconsistentStateException)
        {
            throw new FeedChangedException();
        }
    }

    /// <summary>Reads and writes, again if another writer was first. An unchanged record is sealed, or a failed pause could follow a
    /// confirmed resumption.</summary>
    public async Task ChangeAsync(Func<FeedRecord, FeedRecord?> change, CancellationToken cancellationToken)
    {
        while (true)
            try
            {
                var changed = change(await ReadAsync().WaitAsync(cancellationToken));
                if (changed != Record)
                    await WriteAsync(changed).WaitAsync(cancellationToken);
                else if (!await _log.TrySealAsync(_read).WaitAsync(cancellationToken))
                    continue;
                await _log.TrimRestAsync();
                return;
            }
            catch (FeedChangedException)
            {
                // The leader stores its place.
            }
    }

    /// <summary>Has the nodes forget the earlier records now.</summary>
    public async Task TrimAsync(CancellationToken cancellationToken)
    {
        if (await _log.FindAsync(0) is { Record.Value: var value, Slot: > 0 } latest)
            await latest.Life.TrimAsync(StateRecord.FirstSlotOf(value, latest.Slot), cancellationToken);
    }
}

/// <summary>The record of a feed is no longer the one that was read. Unlike a conflict that a handler throws, this is no failure.</summary>
[GenerateSerializer, Alias("actors.feed-changed-exception")]
internal sealed class FeedChangedException() : Exception("An operator or another silo has changed the feed.");

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(FeedRecord))]
[JsonSerializable(typeof(FeedRequest))]
[JsonSerializable(typeof(FeedNotes))]
internal sealed partial class FeedJson : JsonSerializerContext;
