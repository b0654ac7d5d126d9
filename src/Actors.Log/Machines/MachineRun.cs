using System.IO.Compression;
using System.Text.Json;
using Actors.Protocol.Log;
using Actors.Runtime;

namespace Actors.Log.Machines;

/// <summary>What a machine in this process takes part in.</summary>
internal enum MachineRole
{
    /// <summary>Everything.</summary>
    Member,

    /// <summary>Commands, but no snapshots and no changes of the rules. So it need not know the options of the members.</summary>
    Onlooker,

    /// <summary>As an onlooker, but it begins where the log does, to read what that still has.</summary>
    Replay,
}

/// <summary>What a machine does, beside the commands of its log.</summary>
/// <param name="Initial">The state before the first command.</param>
/// <param name="Apply">Makes the next state and a result from a state, the bytes of a command and the version of the rules.</param>
/// <param name="Upgrade">See <see cref="ReplicatedStateMachine{TState, TCommand, TResult}.Upgraded"/>.</param>
/// <param name="Loaded">See <see cref="ReplicatedStateMachine{TState, TCommand, TResult}.Loaded"/>.</param>
/// <param name="Role">What it takes part in.</param>
/// <param name="Limit">See <see cref="ReplicatedStateMachine{TState, TCommand, TResult}.Limit"/>.</param>
internal sealed record MachineRules<TState, TResult>(
    TState Initial,
    Func<TState, ReadOnlyMemory<byte>, int, (TState State, TResult Result)> Apply,
    Func<TState, int, TState> Upgrade,
    Action<TState> Loaded,
    MachineRole Role,
    MachineLimit<TState>? Limit
)
{
    /// <summary>The machine after all slots below <paramref name="next"/>.</summary>
    public MachineReplica<TState, TResult> At(TState state, long next, MachineVersion? version = null) =>
        new(state, next, Apply, version, Upgrade);
}

/// <summary>A running machine: its state, the log that it follows, and the snapshots that it takes.</summary>
internal sealed class MachineRun<TState, TResult> : IAsyncDisposable
{
    // While others write fast, a snapshot may be trimmed before it is read.
    private const int StartAttemptsMax = 10;

    private readonly MachineHost _host;
    private readonly Lock _lock = new();
    private readonly MachineReplica<TState, TResult> _machine;
    private readonly EntryWindow _window;
    private readonly MachineRules<TState, TResult> _rules;
    private readonly CancellationTokenSource _stopping = new();
    private readonly VersionChange _change;
    private readonly SnapshotSchedule _schedule;
    private readonly SnapshotWatch _snapshots;
    private readonly MachineHealth _health;
    private Task _snapshot = Task.CompletedTask,
        _objecting = Task.CompletedTask,
        _vetoing = Task.CompletedTask,
        _bringing = Task.CompletedTask;

    /// <summary>Whether a command has failed while the latest rules were due. No machine of this library writes such a command, so the
    /// log may be an application's that was opened by mistake, and whose processes must have time to object.</summary>
    private volatile bool _mayBeForeign;

    private MachineRun(
        MachineHost host,
        MachineReplica<TState, TResult> machine,
        EntryWindow window,
        MachineRules<TState, TResult> rules,
        long snapshotSize = 0
    )
    {
        (_host, _machine, _window, _rules) = (host, machine, window, rules);
        _schedule = new SnapshotSchedule(host.Options.SnapshotDistance, host.Options.SnapshotLogBytes, machine.Next, snapshotSize);
        window.Forgets = Forget;
        Driver = new LogDriver(host.Registers.Log, new LogReplica(machine.Next, window), host.Options.Log, host.Time, Apply)
        {
            Demand = host.Demand,
        };
        _change = new VersionChange(Driver, () => Version, host, _stopping.Token);
        _snapshots = new SnapshotWatch(host, _stopping.Token);
        _health = new MachineHealth(host, _snapshots, () => rules.Limit?.FindNearlyFull(host.Name, Now.State));
        host.Machines?.Add(_health);
    }

    public LogDriver Driver { get; }

    /// <inheritdoc cref="MachineHealth.Misfit"/>
    public Exception? Misfit => _health.Misfit;

    /// <summary>Whether there is no reason to start it again: it runs, or it can never run here.</summary>
    public bool IsOfUse => Driver.Broken is null || Misfit is not null;

    /// <summary>The present state.</summary>
    public StateAt<TState> Now
    {
        get
        {
            lock (_lock)
                return new StateAt<TState>(_machine.State, _machine.Next) { Version = _machine.Version.Present };
        }
    }

    /// <summary>Whether it is a machine of this library that does not follow its latest rules yet.</summary>
    private bool AreRulesDue => _host.IsOwn && _rules.Role == MachineRole.Member && Version.Present < _host.Version;

    private MachineVersion Version
    {
        get
        {
            lock (_lock)
                return _machine.Version;
        }
    }

    /// <summary>The outcome of a command that was applied.</summary>
    public CommandOutcome<TResult>? Find(Guid id)
    {
        lock (_lock)
            return _machine.Find(id);
    }

    /// <summary>Begins with the newest whole snapshot, and catches up with the log.</summary>
    public static async Task<MachineRun<TState, TResult>> StartAsync(
        MachineHost host,
        MachineRules<TState, TResult> rules,
        CancellationToken cancellationToken
    )
    {
        // The start itself appends later rules, and the mark of a restore.
        if (
            !host.IsOwn
            && (host.Version > 1 || await host.Registers.Log.ReadRestoreMarkAsync(cancellationToken).ConfigureAwait(false) is not null)
        )
            await host.Registers.AllowsFieldsAsync(cancellationToken).ConfigureAwait(false);
        for (var attempt = 1; ; attempt++)
        {
            var run = await LoadAsync(host, rules, cancellationToken).ConfigureAwait(false);
            if (run is null)
            {
                await host.Registers.Log.MarkRestoreAsync(cancellationToken).ConfigureAwait(false);
                run = new MachineRun<TState, TResult>(host, rules.At(rules.Initial, 0), new EntryWindow(), rules);
            }
            try
            {
                rules.Loaded(run._machine.State);
                run.RequireVersion();
                await run.Driver.StartAsync(cancellationToken).ConfigureAwait(false);
                run._health.OnStart(failure: null);
                if (rules.Role != MachineRole.Member)
                    return run;
                run._objecting = run._change.ObjectAsync();
                if (!host.Options.Trim)
                    await host.Registers.Veto.RenewAsync(run.Now.Slot, cancellationToken).ConfigureAwait(false);
                // A machine of this library writes nothing while it is only read, so a new cluster still accepts a restore.
                if (!host.IsOwn)
                    run.BringVersion();
                return run;
            }
            catch (Exception) when (run.Misfit is not null)
            {
                return run;
            }
            catch (Exception exception)
            {
                await run.DisposeAsync().ConfigureAwait(false);
                run._health.OnStart(exception);
                // Meanwhile, a newer snapshot may have been taken and the log trimmed.
                if (exception is not LogTrimmedException || attempt == StartAttemptsMax)
                    throw;
            }
        }
    }

    /// <summary>Lets a machine of this library follow its latest rules at once: every process of the cluster knows them.</summary>
    public Task TakeOwnRulesAsync(CancellationToken cancellationToken) =>
        AreRulesDue && !_mayBeForeign ? _change.TakeAsync(() => !_mayBeForeign).WaitAsync(cancellationToken) : Task.CompletedTask;

    /// <summary>Begins to ask whether the machine can follow the latest version that this process knows.</summary>
    public void BringVersion()
    {
        lock (_lock)
            if (_machine.Version.Present < _host.Version && _bringing.IsCompleted && !_stopping.IsCancellationRequested)
                _bringing = Task.Run(_change.BringAsync, _stopping.Token);
    }

    /// <inheritdoc cref="VersionChange.TryBringAsync"/>
    public Task<bool> TryBringAsync(int version, CancellationToken cancellationToken) => _change.TryBringAsync(version, cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        await Driver.DisposeAsync().ConfigureAwait(false);
        await Task.WhenAll(_snapshot, _objecting, _vetoing, _bringing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _host.Machines?.Remove(_health);
    }

    private static async Task<MachineRun<TState, TResult>?> LoadAsync(
        MachineHost host,
        MachineRules<TState, TResult> rules,
        CancellationToken cancellationToken
    )
    {
        // The log begins with the second newest snapshot, or with its first slot if there is none.
        var skipped = rules.Role == MachineRole.Replay ? SnapshotStore.Kept - 1 : 0;
        await foreach (var manifest in host.Registers.Snapshots.ReadBackAsync(cancellationToken).ConfigureAwait(false))
        {
            if (skipped-- > 0)
                continue;
            if (
                await ReadAsync(host, manifest, isNullable: rules.Initial is null, cancellationToken).ConfigureAwait(false)
                is not { } snapshot
            )
                continue;
            var machine = rules.At(snapshot.State, manifest.Next, snapshot.Version);
            foreach (var command in snapshot.Commands)
                machine.Remember(command.Id, new CommandOutcome<TResult>(command.Result, command.Error, command.Digest));
            var window = new EntryWindow(snapshot.Commands.Select(command => new RememberedEntry(command.Id, command.First, command.Last)));
            return new MachineRun<TState, TResult>(host, machine, window, rules, manifest.Size);
        }
        return null;
    }

    /// <summary>The content of a snapshot; null if it is damaged or forged. Then the caller tries the one before it.</summary>
    private static async Task<SnapshotBody<TState, TResult>?> ReadAsync(
        MachineHost host,
        SnapshotManifest manifest,
        bool isNullable,
        CancellationToken cancellationToken
    )
    {
        if (await host.Registers.Snapshots.LoadAsync(manifest, cancellationToken).ConfigureAwait(false) is not { } bytes)
            return null;
        try
        {
            return await new SnapshotJson<TState, TResult>(host)
                .UnpackAsync(bytes, manifest.StateHash, isNullable, cancellationToken)
                .ConfigureAwait(false);
        }
        catch (Exception exception) when (TolerantJson.IsUnreadable(exception))
        {
            host.Logger.SkippedSnapshot(host.Name, manifest.Next, exception);
            return null;
        }
    }

    private void Forget(Guid id)
    {
        lock (_lock)
            _machine.Forget(id);
    }

    /// <summary>Called slot by slot, one call at a time, so state and window match here.</summary>
    private void Apply(AppliedSlot slot)
    {
        var before = Version;
        bool isDue;
        lock (_lock)
        {
            _machine.Apply(slot);
            if (AreRulesDue && slot.Fresh.Any(entry => _machine.Find(entry.Id.Value)?.Error is not null))
                _mayBeForeign = true;
            _schedule.OnApplied(slot);
            if (_schedule.IsPlace && _rules.Role == MachineRole.Member)
                OnPlace(_machine.Next);
            // One at a time: a node that is slower than the log takes fewer snapshots.
            isDue = _schedule.IsDue && _snapshot.IsCompleted && _rules.Role == MachineRole.Member;
            if (isDue)
                _schedule.Begin();
        }
        if (before != Version)
            OnVersion();
        if (!isDue)
            return;
        var (next, state, version) = (_machine.Next, _machine.State, _machine.Version == MachineVersion.First ? null : _machine.Version);
        var commands = _window.Remembered.Select(entry => Remembered(entry, _machine.Find(entry.Id))).ToList();
        _snapshot = Task.Run(
            () => SnapshotAsync(next, new SnapshotBody<TState, TResult>(state, commands, version), _stopping.Token),
            _stopping.Token
        );
    }

    /// <summary>A renewal of the veto that fails is made up for at the next place.</summary>
    private void OnPlace(long next)
    {
        _snapshots.OnPlace(next, _schedule.Applied);
        if (!_host.Options.Trim && _vetoing.IsCompleted)
            _vetoing = Task.Run(() => _host.Registers.Veto.RenewAsync(Now.Slot, _stopping.Token), _stopping.Token);
    }

    /// <summary>The log has asked about a version, or taken one.</summary>
    private void OnVersion()
    {
        RequireVersion();
        if (_rules.Role == MachineRole.Member)
            _objecting = Task.WhenAll(_objecting, _change.ObjectAsync());
    }

    /// <summary>Stops the machine if it follows rules that this process does not know.</summary>
    private void RequireVersion()
    {
        if (Version.Present > _host.Version)
            throw _health.StopFor(new VersionUnknownException(_host.Name, Version.Present, _host.Version));
    }

    private static RememberedCommand<TResult> Remembered(RememberedEntry entry, CommandOutcome<TResult>? outcome) =>
        new(entry.Id, entry.First, entry.Last, outcome is null ? default : outcome.Result, outcome?.Error, outcome?.Digest);

    /// <summary>Whether to go on with a snapshot, now that there is time to look for the newest one.</summary>
    private async Task<bool> IsWantedAsync()
    {
        var newest = await _snapshots.FindNewestAsync().ConfigureAwait(false);
        lock (_lock)
            return _schedule.GoesOn(newest?.Next ?? 0, newest?.Size ?? 0);
    }

    private async Task SnapshotAsync(long next, SnapshotBody<TState, TResult> body, CancellationToken cancellationToken)
    {
        await Detached.FromCaller();
        try
        {
            if (!await IsWantedAsync().ConfigureAwait(false))
                return;
            // Before a hash is decided: a corrected class has another hash, and would diverge from it when it replays the log.
            var (ofBody, ofHash) = await new SnapshotJson<TState, TResult>(_host)
                .ChooseAsync(body, cancellationToken)
                .ConfigureAwait(false);
            var hash = await StateHash.OfAsync(body.State, ofHash, cancellationToken).ConfigureAwait(false);
            var (isFirst, agreed) = await _host.Registers.Comparison.AgreeAsync(next, hash, cancellationToken).ConfigureAwait(false);
            if (agreed != hash)
                Driver.Stop(_health.StopFor(new StateDivergedException(_host.Name, next, hash, agreed)));
            if (!isFirst)
                return;
            if (body.State is null && _rules.Initial is not null)
                throw new InvalidDataException("Apply has returned null as the state. Correct it: it must return a state.");
            var bytes = Blocks.New();
            long size;
            await using (var compressed = new BrotliStream(bytes.Writer.AsStream(leaveOpen: true), CompressionLevel.Fastest))
            await using (var json = new BoundedStream(compressed, _host.Options.SnapshotBytesMax))
            {
                await JsonSerializer.SerializeAsync(json, body, ofBody, cancellationToken).ConfigureAwait(false);
                size = json.Position;
            }
            var packed = await bytes.CompleteAsync().ConfigureAwait(false);
            if (!await _host.Registers.Snapshots.SaveAsync(next, hash, packed, size, cancellationToken).ConfigureAwait(false))
                return;
            if (_host.Options.Trim)
                await _host.Registers.TrimAsync(next, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The log still has everything.
        }
        catch (Exception exception)
        {
            _host.Logger.TookNoSnapshot(_host.Name, next, exception);
            _snapshots.OnFailed(next, exception);
        }
    }
}
