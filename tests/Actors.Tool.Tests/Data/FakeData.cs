using System.Text;
using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>The data of a cluster in memory. Its pages of states are short, and every other one is empty.</summary>
internal sealed class FakeData : ILiveData
{
    private readonly SortedDictionary<string, StoredState> _states = new(StringComparer.Ordinal);
    private int _versions;

    public GrainClass[] Classes { get; set; } = [];

    public List<DecidedRegister> Registers { get; } = [];

    public List<ReminderStatus> Reminders { get; } = [];

    /// <summary>The answers about usage; the last one stays.</summary>
    public Queue<Usage> Usages { get; } = new([new(UsageBasis.Count, DateTimeOffset.UnixEpoch, [], [])]);

    public int Recounts { get; private set; }

    public int Writes { get; private set; }

    public int Journals { get; set; }

    public int PageMax { get; set; } = 2;

    public int Nameless { get; set; }

    public bool IsActive { get; set; }

    public string? Class { get; set; } = "Shop.Cart";

    /// <summary>Whether it answers as a node of 0.6 after a purge, which cannot tell whether it has had a missing state.</summary>
    public bool HasPurged { get; set; }

    /// <summary>The warning of each dry run.</summary>
    public string? Warning { get; set; }

    /// <summary>Gets the token of each call for a page of states.</summary>
    public Action<string?> BeforePage { get; set; } = _ => { };

    public Action<StateChange> BeforeChange { get; set; } = _ => { };

    public Action<StateChange> AfterChange { get; set; } = _ => { };

    public static GrainStateId IdOf(string grain, string state = "cart", string storage = "Default") =>
        new(GrainId.Parse(grain), state, storage);

    /// <summary>Writes a state as its grain does, and returns the ETag.</summary>
    public string Put(string grain, string json, string state = "cart", string storage = "Default") =>
        Put(IdOf(grain, state, storage), Encoding.UTF8.GetBytes(json));

    /// <summary>Without bytes, the state is damaged.</summary>
    public string Put(GrainStateId id, byte[]? bytes)
    {
        lock (_states)
            return (
                _states[KeyOf(id)] = new(
                    id,
                    $"{++_versions}-ab",
                    bytes?.Length ?? 7,
                    bytes is null ? default(ReadOnlyMemory<byte>?) : bytes
                )
            ).ETag;
    }

    public byte[]? BytesOf(string grain, string state = "cart") => _states.GetValueOrDefault(KeyOf(IdOf(grain, state)))?.Bytes?.ToArray();

    public string? TextOf(string grain, string state = "cart") =>
        BytesOf(grain, state) is { } bytes ? Encoding.UTF8.GetString(bytes) : null;

    public Task<StatePage> ListStatesAsync(StateQuery query, string? after, int limit, bool withBytes, CancellationToken cancellationToken)
    {
        Assert.InRange(limit, 1, 10_000);
        BeforePage(after);
        if (after is not ['+', .. var last])
            return Task.FromResult(new StatePage([], $"+{after}", after is null ? Nameless : 0));
        lock (_states)
        {
            var rest = _states.Where(state => string.CompareOrdinal(state.Key, last) > 0 && query.Selects(state.Value.Id)).ToList();
            var page = rest.Take(Math.Min(limit, PageMax)).ToList();
            var states = page.Select(state => withBytes ? state.Value : state.Value with { Bytes = null });
            return Task.FromResult(new StatePage([.. states], page.Count < rest.Count ? page[^1].Key : null));
        }
    }

    public Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken)
    {
        Recounts += recount ? 1 : 0;
        return Task.FromResult(Usages.Count > 1 ? Usages.Dequeue() : Usages.Peek());
    }

    public Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        var rest = Registers.Where(each => each.Key.Value.StartsWith(prefix) && string.CompareOrdinal(each.Key.Value, after) > 0).ToList();
        return Task.FromResult(new RegisterListPage([.. rest.Take(1)], rest.Count > 1 ? rest[0].Key.Value : null));
    }

    public Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        var (all, at) = (Reminders.Where(each => each.Grain.StartsWith(prefix)).ToList(), int.Parse(after ?? "0"));
        return Task.FromResult(new ReminderPage([.. all.Skip(at).Take(1)], at + 1 < all.Count ? $"{at + 1}" : null, all.Count));
    }

    public Task<GrainClass[]> ListClassesAsync(CancellationToken cancellationToken) => Task.FromResult(Classes);

    public Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken cancellationToken) =>
        Task.FromResult(Reminders.RemoveAll(each => each.Grain == grain && each.Name == name) > 0);

    public Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken cancellationToken)
    {
        lock (_states)
        {
            BeforeChange(change);
            var result = Change(change, _states.GetValueOrDefault(KeyOf(change.Id)));
            AfterChange(change);
            return Task.FromResult(result);
        }
    }

    public Task<StateChangeResult[]> ImportAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) =>
        Task.WhenAll(changes.Select(change => ChangeStateAsync(change, cancellationToken)));

    public Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<RenameStep> RenameAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken cancellationToken)
    {
        Writes += isDryRun ? 0 : 1;
        return Task.FromResult(new RenameStep(null, States: 1, Journals: isDryRun ? Journals : 0));
    }

    private static string KeyOf(GrainStateId id) => $"{id.Storage}/{id.State}/{id.Grain}";

    private StateChangeResult Change(StateChange change, StoredState? present)
    {
        if (change.Bytes is null ? present is null : present?.Bytes?.Span.SequenceEqual(change.Bytes) == true)
            return new(StateChangeOutcome.Unchanged, present?.ETag);
        if (change.Bytes.AsSpan().IndexOf("unreadable"u8) >= 0)
            return new(StateChangeOutcome.Refused, present?.ETag, "The class cannot read it.");
        var outcome =
            change.Bytes is null ? StateChangeOutcome.Cleared
            : present is null ? StateChangeOutcome.Created
            : StateChangeOutcome.Replaced;
        if (change.IsDryRun)
            return new(outcome, present?.ETag, CheckedAs: Class) { NeverExisted = !HasPurged, Warning = Warning };
        if (change.ETag != present?.ETag)
            return new(StateChangeOutcome.Conflict, present?.ETag, "It has another version.");
        Writes++;
        _states.Remove(KeyOf(change.Id));
        return new(outcome, change.Bytes is null ? null : Put(change.Id, change.Bytes), null, Class, IsActive);
    }
}

/// <summary>The tool at a <see cref="FakeData"/>.</summary>
public abstract class DataTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    private protected DataTests() => Tool = new() { Nodes = [Data] };

    private protected FakeData Data { get; } = new();

    private protected ToolLine Tool { get; }

    public void Dispose() => _directory.Dispose();

    protected string PathOf(string name) => Path.Combine(_directory.Path, name);

    /// <summary>Runs a command whose arguments have no spaces. Its standard error must have these texts.</summary>
    protected async Task ExpectAsync(int exitCode, string command, params string[] errors)
    {
        var ended = await Tool.RunAsync(command.Split(' '));
        Assert.True(ended == exitCode, $"Exit code {ended}: {Tool.Error}");
        Assert.All(errors, error => Assert.Contains(error, Tool.Error, StringComparison.Ordinal));
    }
}
