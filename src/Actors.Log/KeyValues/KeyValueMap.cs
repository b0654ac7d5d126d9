using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Actors.Log.Machines;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;

namespace Actors.Log.KeyValues;

/// <summary>
/// A map with compare-and-set, linearizable, that outlives any node. All of it is in the memory of each process that uses it.
/// <code>
/// var item = await map.GetAsync("limits");
/// var result = await map.TryUpdateAsync("limits", next, item.Version);
/// if (!result.Done) Console.WriteLine("Another caller was first.");
/// </code>
/// </summary>
/// <remarks>
/// <inheritdoc cref="ReplicatedStateMachine{TState, TCommand, TResult}" path="/remarks"/>
/// <para>An item can expire. Some nodes, and each process that uses the map, measure the time with their own clocks, from when they have
/// learned of the item. The item is there until its end is decided: usually about a second after its time, later if all of them start anew,
/// and never early. Setting the item again begins its time anew.</para>
/// A change that is repeated after an unknown outcome may be made twice, unless each attempt has the same id: see
/// <see cref="NewIdAsync"/>.
/// </remarks>
[SuppressMessage("ApiDesign", "RS0026", Justification = "The overloads differ in a required argument.")]
public sealed class KeyValueMap : IAsyncDisposable
{
    /// <summary>The greatest length of a key in UTF-16 units: 512.</summary>
    public const int KeyMax = 512;

    /// <summary>The greatest size of a value: 40 KiB.</summary>
    public const int ValueBytesMax = 40 * 1024;

    /// <summary>The shortest time after which an item can expire: one second.</summary>
    public static readonly TimeSpan ExpiresAfterMin = TimeSpan.FromSeconds(1);

    /// <summary>The longest time after which an item can expire: 3,650 days.</summary>
    public static readonly TimeSpan ExpiresAfterMax = TimeSpan.FromDays(3650);

    private readonly string _name;
    private readonly MachineQuota _quota;
    private readonly KeyValueHistory _history;
    private readonly KeyValueWatches _watches;
    private readonly ReplicatedStateMachine<KeyValueState, KeyValueCommand, KeyValueResult> _machine;
    private readonly ExpiryListing _listing;
    private readonly KeyValueKeeper _keeper;

    /// <param name="registers">The cluster.</param>
    /// <param name="name">The name of the map and of the log of its changes.</param>
    /// <param name="options">The defaults if null.</param>
    /// <param name="quota">The most that the map may hold after a change through this object. Use the same quota in all processes. Default:
    /// <see cref="MachineQuota.Default"/>.</param>
    /// <param name="time">The clock; the system's if null.</param>
    /// <param name="loggers">For warnings of the map; null for the log of the silo or client.</param>
    /// <exception cref="ArgumentException">The name, the options or the quota are not valid.</exception>
    public KeyValueMap(
        IRegisters registers,
        string name = "kv",
        StateMachineOptions? options = null,
        MachineQuota? quota = null,
        TimeProvider? time = null,
        ILoggerFactory? loggers = null
    )
    {
        (_name, time, _quota) = (name, time ?? TimeProvider.System, (quota ?? MachineQuota.Default).Validated());
        var rules = new KeyValueMachine(registers, name, options, time, loggers) { Quota = _quota };
        var expiry = new ExpiryWatch(time);
        _history = new KeyValueHistory(name);
        _machine = rules.New(MachineRole.Member, _history, expiry);
        _watches = new KeyValueWatches(rules, _history, _machine.QueryAsync, _machine.Demand);
        _listing = new ExpiryListing(rules);
        _keeper = new KeyValueKeeper(_machine, expiry, time, _history.End, _listing.RequireAsync);
    }

    /// <summary>The name of the map and of its log.</summary>
    internal string Name => _name;

    /// <summary>The item of a key, null if there is none. Linearizable.</summary>
    /// <exception cref="ArgumentException">The key is not valid: see <see cref="ProblemOfKey"/>.</exception>
    public async Task<KeyValueItem?> GetAsync(string key, CancellationToken cancellationToken = default)
    {
        if (ProblemOfKey(key) is { } problem)
            throw new ArgumentException(problem, nameof(key));
        return (await _machine.QueryAsync(cancellationToken).ConfigureAwait(false)).State.Items.GetValueOrDefault(key);
    }

    /// <summary>The items whose keys begin with a prefix, in ordinal order of their keys. All are of one version of the map. Linearizable:
    /// a change that was answered before the call is in the list.</summary>
    /// <param name="prefix">What the keys begin with; empty for all items.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    public async IAsyncEnumerable<KeyValueEntry> ListAsync(
        string prefix = "",
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(prefix);
        var state = (await _machine.QueryAsync(cancellationToken).ConfigureAwait(false)).State;
        foreach (var entry in state.List(prefix))
        {
            cancellationToken.ThrowIfCancellationRequested();
            yield return entry;
        }
    }

    /// <summary>Some of the items whose keys begin with a prefix, in ordinal order of their keys. A page is of one version, but the next
    /// one may be of a later version. Linearizable.</summary>
    /// <param name="prefix">What the keys begin with; empty for all items.</param>
    /// <param name="after">Only keys after this one: the last key of the page before. Null for the first page.</param>
    /// <param name="limit">The most items, from 1 on. Default: 100.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    public async Task<KeyValuePage> ListPageAsync(
        string prefix = "",
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(prefix);
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        var state = (await _machine.QueryAsync(cancellationToken).ConfigureAwait(false)).State;
        KeyValueEntry[] items = [.. state.List(prefix, after).Take(limit)];
        return new KeyValuePage(items, state.Version, items.Length == limit && state.List(prefix, items[^1].Key).Any());
    }

    /// <summary>
    /// Shows the items whose keys begin with a prefix, and then each change of them once, in order, without end. It costs no message,
    /// because this object follows the map anyway.
    /// <code>
    /// await foreach (var change in map.WatchAsync("config/", cancellationToken: ct))
    ///     Apply(change.Key, change.Item);
    /// </code>
    /// </summary>
    /// <param name="prefix">What the keys begin with; empty for all items.</param>
    /// <param name="after">Null to begin with the items that are present. Or the <see cref="KeyValueChange.Version"/> of the last change
    /// that was handled, in any process: then the watch shows exactly what followed. The log of the map has the changes since its second
    /// newest snapshot.</param>
    /// <param name="cancellationToken">Ends the watch.</param>
    /// <exception cref="KeyValueHistoryException">The changes after the version are not kept any more, or the caller was so slow that it
    /// fell behind.</exception>
    /// <exception cref="VersionPendingException">A process with other rules uses the log, so a watch cannot begin at a version
    /// yet.</exception>
    public async IAsyncEnumerable<KeyValueChange> WatchAsync(
        string prefix = "",
        long? after = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var changes = await BeginWatchAsync(prefix, after, cancellationToken).ConfigureAwait(false);
        await foreach (var change in changes.ConfigureAwait(false))
            yield return change;
    }

    /// <summary>Begins a watch, or throws what refuses it. The changes end with the same token.</summary>
    /// <inheritdoc cref="WatchAsync"/>
    internal async Task<KeyValueWatch> BeginWatchAsync(string prefix, long? after, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(prefix);
        ArgumentOutOfRangeException.ThrowIfNegative(after ?? 0, nameof(after));
        _keeper.Begin();
        if (after is not { } version)
        {
            // A watcher that keeps its version will want to go on there.
            await _machine.BringRulesAsync(cancellationToken).ConfigureAwait(false);
            return await _watches.BeginAsync(prefix, cancellationToken).ConfigureAwait(false);
        }
        await RequireRulesAsync(cancellationToken).ConfigureAwait(false);
        return await _watches.ResumeAsync(prefix, version, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Follows the map from now on, and ends the items whose time has passed, as if it were used.</summary>
    internal void Keep() => _keeper.Begin();

    /// <summary>All keys, in ordinal order. Linearizable.</summary>
    internal async Task<IEnumerable<string>> KeysAsync(CancellationToken cancellationToken) =>
        (await _machine.QueryAsync(cancellationToken).ConfigureAwait(false)).State.Keys;

    /// <summary>Sets the value of a key, whether or not it has one.</summary>
    /// <param name="key">The key: see <see cref="ProblemOfKey"/>.</param>
    /// <param name="value">At most <see cref="ValueBytesMax"/> bytes.</param>
    /// <param name="contentType">The media type of the value; empty if unknown.</param>
    /// <param name="id">Names the change, so that repeated calls make it once. A new id if null.</param>
    /// <param name="cancellationToken">Ends the call. The change may be made all the same.</param>
    /// <exception cref="ArgumentException">An argument is out of its range.</exception>
    /// <exception cref="QuotaExceededException">The map has no room. Nothing was changed.</exception>
    /// <exception cref="IdReusedException">The id names another change. This one was not made.</exception>
    public Task<KeyValueResult> SetAsync(
        string key,
        byte[] value,
        string contentType = "",
        EntryId? id = null,
        CancellationToken cancellationToken = default
    ) => ChangeAsync(new KeyValueCommand(key, Checked(value), contentType), id, cancellationToken);

    /// <summary>Sets the value of a key, whether or not it has one, for a time.</summary>
    /// <param name="key">The key: see <see cref="ProblemOfKey"/>.</param>
    /// <param name="value">At most <see cref="ValueBytesMax"/> bytes.</param>
    /// <param name="expiresAfter">How long the item stays, unless it is set again: <see cref="ExpiresAfterMin"/> to
    /// <see cref="ExpiresAfterMax"/>.</param>
    /// <param name="contentType">The media type of the value; empty if unknown.</param>
    /// <param name="id">Names the change, so that repeated calls make it once. A new id if null.</param>
    /// <param name="cancellationToken">Ends the call. The change may be made all the same.</param>
    /// <exception cref="VersionPendingException">A process with other rules uses the log of the map. Nothing was changed.</exception>
    /// <inheritdoc cref="SetAsync(string, byte[], string, EntryId?, CancellationToken)" path="/exception"/>
    public Task<KeyValueResult> SetAsync(
        string key,
        byte[] value,
        TimeSpan expiresAfter,
        string contentType = "",
        EntryId? id = null,
        CancellationToken cancellationToken = default
    ) => ChangeAsync(new KeyValueCommand(key, Checked(value), contentType) { ExpiresAfter = expiresAfter }, id, cancellationToken);

    /// <summary>Sets the value of a key if there is none.</summary>
    /// <inheritdoc cref="SetAsync(string, byte[], string, EntryId?, CancellationToken)"/>
    public Task<KeyValueResult> TryAddAsync(
        string key,
        byte[] value,
        string contentType = "",
        EntryId? id = null,
        CancellationToken cancellationToken = default
    ) => ChangeAsync(new KeyValueCommand(key, Checked(value), contentType, IfAbsent: true), id, cancellationToken);

    /// <summary>Sets the value of a key for a time, if there is none.</summary>
    /// <inheritdoc cref="SetAsync(string, byte[], TimeSpan, string, EntryId?, CancellationToken)"/>
    public Task<KeyValueResult> TryAddAsync(
        string key,
        byte[] value,
        TimeSpan expiresAfter,
        string contentType = "",
        EntryId? id = null,
        CancellationToken cancellationToken = default
    ) =>
        ChangeAsync(
            new KeyValueCommand(key, Checked(value), contentType, IfAbsent: true) { ExpiresAfter = expiresAfter },
            id,
            cancellationToken
        );

    /// <summary>Sets the value of a key if the present one has a given version.</summary>
    /// <inheritdoc cref="SetAsync(string, byte[], string, EntryId?, CancellationToken)"/>
    /// <param name="key">The key: see <see cref="ProblemOfKey"/>.</param>
    /// <param name="value">At most <see cref="ValueBytesMax"/> bytes.</param>
    /// <param name="version">The <see cref="KeyValueItem.Version"/> that the caller has seen.</param>
    /// <param name="contentType">The media type of the value; empty if unknown.</param>
    /// <param name="id">Names the change, so that repeated calls make it once. A new id if null.</param>
    /// <param name="cancellationToken">Ends the call. The change may be made all the same.</param>
    public Task<KeyValueResult> TryUpdateAsync(
        string key,
        byte[] value,
        long version,
        string contentType = "",
        EntryId? id = null,
        CancellationToken cancellationToken = default
    ) => ChangeAsync(new KeyValueCommand(key, Checked(value), contentType, version), id, cancellationToken);

    /// <summary>Sets the value of a key for a time, if the present one has a given version.</summary>
    /// <inheritdoc cref="SetAsync(string, byte[], TimeSpan, string, EntryId?, CancellationToken)"/>
    /// <param name="key">The key: see <see cref="ProblemOfKey"/>.</param>
    /// <param name="value">At most <see cref="ValueBytesMax"/> bytes.</param>
    /// <param name="version">The <see cref="KeyValueItem.Version"/> that the caller has seen.</param>
    /// <param name="expiresAfter">How long the item stays, unless it is set again: <see cref="ExpiresAfterMin"/> to
    /// <see cref="ExpiresAfterMax"/>.</param>
    /// <param name="contentType">The media type of the value; empty if unknown.</param>
    /// <param name="id">Names the change, so that repeated calls make it once. A new id if null.</param>
    /// <param name="cancellationToken">Ends the call. The change may be made all the same.</param>
    public Task<KeyValueResult> TryUpdateAsync(
        string key,
        byte[] value,
        long version,
        TimeSpan expiresAfter,
        string contentType = "",
        EntryId? id = null,
        CancellationToken cancellationToken = default
    ) => ChangeAsync(new KeyValueCommand(key, Checked(value), contentType, version) { ExpiresAfter = expiresAfter }, id, cancellationToken);

    /// <summary>Removes a key and its value. <see cref="KeyValueResult.Existed"/> tells whether there was one.</summary>
    /// <inheritdoc cref="SetAsync(string, byte[], string, EntryId?, CancellationToken)"/>
    /// <param name="key">The key: see <see cref="ProblemOfKey"/>.</param>
    /// <param name="version">Only if the value has this <see cref="KeyValueItem.Version"/>; any if null.</param>
    /// <param name="id">Names the change, so that repeated calls make it once. A new id if null.</param>
    /// <param name="cancellationToken">Ends the call. The change may be made all the same.</param>
    public Task<KeyValueResult> RemoveAsync(
        string key,
        long? version = null,
        EntryId? id = null,
        CancellationToken cancellationToken = default
    ) => ChangeAsync(new KeyValueCommand(key, null, IfVersion: version), id, cancellationToken);

    /// <summary>
    /// Changes several items together, if all conditions hold. No caller ever sees a part of it, and a watch shows it in one piece.
    /// <code>
    /// var result = await map.TransactAsync(t => t.If("a", version: 4).IfAbsent("b").Set("a", x).Set("b", y));
    /// </code>
    /// </summary>
    /// <param name="build">Adds the conditions and changes: at most <see cref="KeyValueTransaction.KeysMax"/> keys, and some 44 KiB of
    /// values together.</param>
    /// <param name="id">Names the transaction, so that repeated calls make it once. A new id if null.</param>
    /// <param name="cancellationToken">Ends the call. The changes may be made all the same.</param>
    /// <exception cref="ArgumentException">The transaction is not valid or too large.</exception>
    /// <exception cref="VersionPendingException">A process with other rules uses the log of the map. Nothing was changed.</exception>
    /// <inheritdoc cref="SetAsync(string, byte[], string, EntryId?, CancellationToken)" path="/exception"/>
    public async Task<KeyValueTransactionResult> TransactAsync(
        Action<KeyValueTransaction> build,
        EntryId? id = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(build);
        var transaction = new KeyValueTransaction();
        build(transaction);
        var command = new KeyValueCommand("", null) { Choice = transaction.Build() };
        await RequireRulesAsync(cancellationToken).ConfigureAwait(false);
        var result = await ExecuteAsync(command, id, cancellationToken).ConfigureAwait(false);
        return new KeyValueTransactionResult(result.Done, result.Version ?? 0, result.Changes ?? []);
    }

    /// <summary>What is wrong with a key, null if nothing is: a key has 1 to <see cref="KeyMax"/> characters of well-formed text.</summary>
    public static string? ProblemOfKey(string? key) =>
        key is not { Length: >= 1 and <= KeyMax }
            ? $"A key must have 1 to {KeyMax} characters; this one has {key?.Length ?? 0}."
            : WellFormed.Problem("A key", key);

    /// <summary>What is wrong with a time after which an item expires, null if nothing is.</summary>
    internal static string? ProblemOfExpiry(TimeSpan? expiresAfter) =>
        expiresAfter is null || (expiresAfter >= ExpiresAfterMin && expiresAfter <= ExpiresAfterMax)
            ? null
            : $"An item expires after {ExpiresAfterMin} to {ExpiresAfterMax}; this one after {expiresAfter}.";

    /// <summary>Makes an id for a change that may have to be repeated: see <see cref="IReplicatedLog{T}.NewIdAsync"/>.</summary>
    public Task<EntryId> NewIdAsync(Guid? value = null, CancellationToken cancellationToken = default) =>
        _machine.NewIdAsync(value, cancellationToken);

    /// <summary>Stops following the map. Changes under way end with "unknown outcome", and watches with an
    /// <see cref="ObjectDisposedException"/>.</summary>
    public async ValueTask DisposeAsync()
    {
        _history.End(new ObjectDisposedException(nameof(KeyValueMap), $"The map '{_name}' has been disposed."));
        await _keeper.DisposeAsync().ConfigureAwait(false);
        await _machine.DisposeAsync().ConfigureAwait(false);
    }

    private async Task<KeyValueResult> ChangeAsync(KeyValueCommand command, EntryId? id, CancellationToken cancellationToken)
    {
        if (ProblemOfKey(command.Key) is { } problem)
            throw new ArgumentException(problem, "key");
        if (RegisterValue.ProblemOfContentType(command.ContentType) is { } odd)
            throw new ArgumentException(odd, "contentType");
        if (ProblemOfExpiry(command.ExpiresAfter) is { } never)
            throw new ArgumentException(never, "expiresAfter");
        if (command.ExpiresAfter is not null)
            await RequireRulesAsync(cancellationToken).ConfigureAwait(false);
        return await ExecuteAsync(command, id, cancellationToken).ConfigureAwait(false);
    }

    private async Task<KeyValueResult> ExecuteAsync(KeyValueCommand command, EntryId? id, CancellationToken cancellationToken)
    {
        // First, so that no item expires in a map that the nodes do not know.
        if (command.SetsExpiry())
            await _listing.RequireAsync(cancellationToken).ConfigureAwait(false);
        var result = await _machine.AdmitAsync(command with { Quota = _quota }, id, cancellationToken).ConfigureAwait(false);
        return result.OverQuota ? throw new QuotaExceededException(_name, _quota.Bytes, _quota.Keys) : result;
    }

    /// <summary>Waits until the map follows the rules that the call needs. The first version would misread its command.</summary>
    private Task RequireRulesAsync(CancellationToken cancellationToken) =>
        _machine.RequireRulesAsync(KeyValueMachine.Rules, cancellationToken);

    private static byte[] Checked(byte[] value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return value.Length <= ValueBytesMax
            ? value
            : throw new ArgumentException($"A value has at most {ValueBytesMax} bytes; this one has {value.Length}.", nameof(value));
    }
}
