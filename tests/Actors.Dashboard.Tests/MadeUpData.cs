using System.Collections.Concurrent;
using System.Text;
using Actors.Operations;
using Actors.Server.Data;
using Actors.Server.Node;

namespace Actors.Dashboard.Tests;

/// <summary>Stored data that a test sets. Its pages of states are short, and the first one is empty. Prefixes and grains that begin with
/// <see cref="CutOff"/> or <see cref="Earlier"/> fail.</summary>
internal sealed class MadeUpData : ISiloData
{
    public const string CutOff = "cut-off/",
        Earlier = "earlier/",
        Unreadable = "unreadable";

    private readonly ConcurrentDictionary<GrainStateId, StoredState> _states = [];
    private int _versions;

    public MemoryRegisters Registers { get; } = new();

    public ConcurrentDictionary<(string Grain, string Name), bool> Reminders { get; } = [];

    public Usage Usage { get; set; } =
        new(
            UsageBasis.Count,
            DateTimeOffset.UnixEpoch,
            [
                new(UsageKind.States, "cart", 3_000, 4 << 20)
                {
                    State = "cart",
                    Storage = "Default",
                    States = 1_234,
                    StateBytes = 1 << 20,
                },
                new(UsageKind.Registers, "orders/", 500, 2 << 20),
                new(UsageKind.Log, "kv", 70, 1 << 20),
                new(UsageKind.Registers, "(no prefix)", 1, 1 << 20),
            ],
            [new("cart/ada", "cart", "Default", 70_000)]
        );

    public GrainStateId Put(string grain, string text) => Put(grain, Encoding.UTF8.GetBytes(text));

    public GrainStateId Put(string grain, byte[] bytes)
    {
        var id = new GrainStateId(GrainId.Parse(grain), "cart");
        _states[id] = new(id, $"v{Interlocked.Increment(ref _versions)}", bytes.Length, bytes);
        return id;
    }

    public string? ETagOf(GrainStateId id) => _states.GetValueOrDefault(id)?.ETag;

    public string? TextOf(GrainStateId id) =>
        _states.GetValueOrDefault(id)?.Bytes is { } bytes ? Encoding.UTF8.GetString(bytes.Span) : null;

    public Task<StatePage> ListStatesAsync(StateQuery query, string? after, int limit, bool withBytes, CancellationToken cancellationToken)
    {
        Fail(query.Prefix);
        var all = _states.Values.Where(state => query.Selects(state.Id)).OrderBy(state => $"{state.Id.Grain}", StringComparer.Ordinal);
        var (from, count) = after is null ? (0, 0) : (int.Parse(after), Math.Min(limit, 7));
        return Task.FromResult(new StatePage([.. all.Skip(from).Take(count)], from + count < all.Count() ? $"{from + count}" : null));
    }

    public Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken cancellationToken)
    {
        Fail($"{change.Id.Grain}");
        var text = Encoding.UTF8.GetString(change.Bytes ?? []);
        if (text.Contains(Unreadable, StringComparison.Ordinal))
            return Task.FromResult(new StateChangeResult(StateChangeOutcome.Refused, null, $"Cart cannot read {text}."));
        if (change.ETag != ETagOf(change.Id))
            return Task.FromResult(new StateChangeResult(StateChangeOutcome.Conflict, ETagOf(change.Id)));
        if (change.Bytes is null)
            _states.TryRemove(change.Id, out _);
        else
            Put($"{change.Id.Grain}", change.Bytes);
        var outcome = change.Bytes is null ? StateChangeOutcome.Cleared : StateChangeOutcome.Replaced;
        return Task.FromResult(new StateChangeResult(outcome, ETagOf(change.Id), CheckedAs: "Cart", WasActive: true));
    }

    public Task<StateChangeResult[]> ImportAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<RenameStep> RenameAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken) =>
        Task.FromResult(recount ? Usage = Usage with { Counting = 17 } : Usage);

    public Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        Fail(prefix);
        return Registers.ListPageAsync(prefix, after, limit, cancellationToken);
    }

    public Task<LogPage> ListLogsAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        Fail(prefix);
        return Task.FromResult(new LogPage(prefix is "" ? ["kv", "<b>&"] : [], null));
    }

    public Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        Fail(prefix);
        List<ReminderStatus> found =
        [
            .. from key in Reminders.Keys
            where key.Grain.StartsWith(prefix, StringComparison.Ordinal)
            select new ReminderStatus(key.Grain, key.Name, DateTimeOffset.UnixEpoch, TimeSpan.FromHours(1), DateTimeOffset.UnixEpoch),
        ];
        return Task.FromResult(new ReminderPage(found, null, found.Count));
    }

    public Task<GrainClass[]> ListClassesAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken cancellationToken) =>
        Task.FromResult(Reminders.TryRemove((grain, name), out _));

    private static void Fail(string name)
    {
        if (name.StartsWith(CutOff, StringComparison.Ordinal))
            throw new NoQuorumException("Too few nodes answer.", "Ask again under the same id.");
        if (name.StartsWith(Earlier, StringComparison.Ordinal))
            throw new NotSupportedException("Node n3 runs an earlier release.");
    }
}
