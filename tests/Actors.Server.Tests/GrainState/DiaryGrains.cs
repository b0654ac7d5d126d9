using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Orleans.EventSourcing;
using Orleans.EventSourcing.CustomStorage;
using Orleans.Providers;

namespace Actors.Server.Tests;

/// <summary>A <c>JournaledGrain</c> whose events the storage may refuse for a while.</summary>
public interface IDiaryGrain : IGrainWithStringKey
{
    /// <summary>Confirms events, and returns the time from the first refusal to the last.</summary>
    Task<TimeSpan> AddAsync(int events, string text);
}

/// <summary>An event. With one of the three texts, the storage refuses it until its diary has seen enough refusals.</summary>
[GenerateSerializer]
public sealed class Entry
{
    public const string TooLarge = "large",
        Unwritable = "unwritable",
        Private = "private";

    [Id(0)]
    public string Text { get; set; } = "";

    [Id(1)]
    public Guid Id { get; set; }

    public string Attachment
    {
        get =>
            !Troubled.ContainsKey(Id) ? ""
            : Text == TooLarge ? new('x', 1024 * 1024)
            : throw new InvalidOperationException(Unwritable);
        set => _ = value;
    }

    internal static ConcurrentDictionary<Guid, bool> Troubled { get; } = new();
}

[GenerateSerializer]
[SuppressMessage("Usage", "ORLEANS0004", Justification = "The storage must refuse to lose the field.")]
public sealed class Diary
{
    private bool _hasSecret;

    [Id(0)]
    public List<Entry> Entries { get; set; } = [];

    public void Apply(Entry entry)
    {
        Entries.Add(entry);
        _hasSecret = _hasSecret || (entry.Text == Entry.Private && Entry.Troubled.ContainsKey(entry.Id));
    }
}

[LogConsistencyProvider(ProviderName = "LogStorage")]
internal class LogDiary : JournaledGrain<Diary, Entry>, IDiaryGrain
{
    private const int Refusals = 7;

    private readonly Stopwatch _refused = new();
    private readonly Guid _id = Guid.NewGuid();
    private int _refusals;

    public async Task<TimeSpan> AddAsync(int events, string text)
    {
        if (text is Entry.TooLarge or Entry.Unwritable or Entry.Private)
            Entry.Troubled[_id] = true;
        RaiseEvents(Enumerable.Range(0, events).Select(_ => new Entry { Text = text, Id = _id }));
        await ConfirmEvents();
        return _refused.Elapsed;
    }

    protected override void OnConnectionIssue(ConnectionIssue issue)
    {
        _refused.Start();
        if (++_refusals < Refusals)
            return;
        _refused.Stop();
        Entry.Troubled.TryRemove(_id, out _);
    }
}

[LogConsistencyProvider(ProviderName = "StateStorage")]
internal sealed class StateDiary : LogDiary;

[StorageProvider(ProviderName = WrappingStorage.Name)]
internal sealed class WrappedDiary : LogDiary;

[StorageProvider(ProviderName = Storage)]
internal sealed class RoomyLog : LogDiary
{
    public const string Storage = "roomy";
}

[LogConsistencyProvider(ProviderName = "CustomStorage")]
internal sealed class CustomDiary([PersistentState("diary")] IPersistentState<Diary> stored)
    : LogDiary,
        ICustomStorageInterface<Diary, Entry>
{
    public async Task<KeyValuePair<int, Diary>> ReadStateFromStorage()
    {
        await stored.ReadStateAsync();
        return new(stored.State.Entries.Count, new() { Entries = [.. stored.State.Entries] });
    }

    public async Task<bool> ApplyUpdatesToStorage(IReadOnlyList<Entry> updates, int expectedVersion)
    {
        stored.State.Entries.AddRange(updates);
        await stored.WriteStateAsync();
        return true;
    }
}
