using System.Collections.Concurrent;
using Actors.GrainState.Fences;
using Actors.GrainState.Transactions;
using Actors.GrainState.Versions;
using Actors.Protocol.Node.Admitting;
using Orleans.Storage;

namespace Actors.GrainState.Storage;

/// <summary>
/// Grain state in registers: each version of a grain's state has a slot in a log of its own (<see cref="StateLog"/>), and names the
/// version's ETag. A write takes the slot behind the version that the activation has read. If another activation was there first, the write
/// is refused. An earlier write of the same activation whose outcome is unknown does not cause a refusal.
/// </summary>
/// <remarks>Calls on one state object overlap only in a reentrant grain (<see cref="WaitingCalls"/>). An activation keeps its object for
/// its life and does not share it. A write refuses an ETag that this storage has not issued, and a read uses it only as a hint.</remarks>
/// <param name="name">The name of the storage. Two storages never share a state.</param>
/// <param name="logs">The logs of this silo's grains.</param>
/// <param name="codec">Turns states into bytes, and back.</param>
/// <param name="fenceOfCaller">Returns the fence of the activation that calls; null if it has none.</param>
/// <param name="callers">Knows the activation that calls; null outside a silo.</param>
/// <param name="silos">Knows the classes of the other silos; null outside a silo.</param>
internal sealed class WriteOnceGrainStorage(
    string name,
    GrainLogs logs,
    StateCodec codec,
    Func<ActivationFence?> fenceOfCaller,
    IGrainContextAccessor? callers = null,
    IRunningClasses? silos = null
) : IGrainStorage
{
    private readonly StatePositions _positions = new();
    private readonly CarriedStates _carried = new(codec, silos);
    private readonly StateKinds _kinds = new();
    private readonly OpenWrites _open = new();
    private readonly WaitingCalls _waitingReads = new(),
        _waitingWrites = new();
    private readonly FailedWrites _failed = new(logs.Time);
    private readonly ConcurrentDictionary<(GrainType, string State), Type> _classes = new();

    public string Name => name;

    /// <summary>Whether states come from another storage. Then a cleared state keeps its log, or the old state would come again.</summary>
    public bool IsMoving { get; init; }

    /// <summary>Finds the activation of a grain on this silo; null if that cannot be known.</summary>
    public Func<GrainId, IGrainContext?>? ActivationOf { get; init; }

    /// <summary>Bounds the large states of all storages of the silo; null for no bound.</summary>
    public StateMemory? Memory { get; init; }

    /// <inheritdoc cref="StateCodec.BytesMax"/>
    public int BytesMax => codec.BytesMax;

    /// <inheritdoc/>
    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        _classes.GetOrAdd((grainId.Type, stateName), typeof(T));
        var (log, plan) = (LogOf(stateName, grainId, grainState), PlanRead(stateName, grainId, grainState));
        if (plan.Fence is not null || plan.Settled is not null)
            log.TrimAtEndOf(plan.Caller);
        if (plan is { Fence: null, Activation: { } activation })
            _positions.KeepFor(activation, grainState);
        await AdmitAsync(grainId, log, 0, plan.Priority, ReadAsync).ConfigureAwait(false);

        async Task ReadAsync()
        {
            var id = new GrainStateId(grainId, stateName, name);
            var latest = await log.FindAsync(StateETag.VersionOf(grainState.ETag) ?? 0).ConfigureAwait(false);
            latest = await PrepareLogAsync(grainId, log, latest, plan).ConfigureAwait(false);
            // Before the wait begins: this is not the grain's scheduler, so the grain may make another call at any moment.
            var ticket = StateMemory.IsLarge(latest) ? _waitingReads.Enter(grainState) : null;
            using var loan = await BorrowAsync(id, latest).ConfigureAwait(false);
            (latest, var state) = await LoadAsync(id, log, latest).ConfigureAwait(false);
            if (plan.Fence is { } fence)
                await fence.RequireCurrentAsync().ConfigureAwait(false);
            _waitingReads.RequireValid(id, grainState, ticket);
            // Later writes build on what was read now.
            var position = log.PositionAt(latest, latest.ETag);
            if (state is { } bytes)
            {
                logs.Admission.LaneOf(grainId.Type).Flow.OnSize(bytes.Length);
                if (latest.Won is not null)
                    await log.RenewAsync(position, latest, bytes).ConfigureAwait(false);
                (grainState.State, grainState.ETag, grainState.RecordExists) = (
                    Decode<T>(id, log, latest, bytes, position.ETag),
                    position.ETag,
                    true
                );
            }
            else
                Forget(grainState);
            _waitingWrites.Overtake(grainState);
            _positions.AddOrUpdate(grainState, position);
        }
    }

    /// <inheritdoc/>
    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var (caller, isEncoded) = (callers?.GrainContext, false);
        OvertakeAll(grainState);
        try
        {
            var hasOpenTransaction = HasOpenTransaction(stateName, grainId, grainState.State, caller);
            var encoding = EncodeAsync(new(grainId, stateName, name), grainState);
            var ticket = encoding.IsCompleted ? null : _waitingWrites.Enter(grainState);
            // What follows needs the grain's scheduler.
            var state = await encoding.ConfigureAwait(true);
            var borrowing = Memory?.BorrowAsync(state) ?? default;
            ticket ??= borrowing.IsCompleted ? null : _waitingWrites.Enter(grainState);
            using var loan = await borrowing.ConfigureAwait(true);
            _waitingWrites.RequireValid(state.Id, grainState, ticket);
            isEncoded = true;
            var log = LogOf(stateName, grainId, grainState);
            log.TrimAtEndOf(caller);
            await logs.RequireRoomAsync().ConfigureAwait(false);
            await AdmitAsync(grainId, log, state.Bytes.Length, WritePriority(stateName, grainId, grainState, caller), WriteAsync)
                .ConfigureAwait(false);
            _failed.OnWritten(WriterOf(grainId, caller), stateName);

            async Task WriteAsync()
            {
                var position = await PositionOfAsync(log, grainState).ConfigureAwait(false);
                position.HasWritten = true;
                position.Form = codec.Form;
                await log.WriteAsync(position, state.Bytes, hasOpenTransaction).ConfigureAwait(false);
                _carried.OnWritten(state, position.ETag!);
                // A write that waits now is a later one, and may build on this version.
                _waitingReads.Overtake(grainState);
                (grainState.ETag, grainState.RecordExists) = (position.ETag, true);
            }
        }
        catch (Exception failure) when (failure is not InconsistentStateException)
        {
            OnUnknown(grainId, grainState, caller);
            // If this fails too, the transactions end at their timeout.
            if (!isEncoded && TransactionRecords.Is(typeof(T)))
                await AbortAsync(stateName, grainId, grainState.State, failure).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _failed.PauseAsync(WriterOf(grainId, caller), stateName).ConfigureAwait(false);
            throw;
        }
        finally
        {
            if (_positions.TryGetValue(grainState, out var known) && known.Log.IsOf(stateName, grainId))
                codec.Problems.OnVersion(new(grainId, stateName, name), known.Log, known.Version);
        }
    }

    /// <inheritdoc/>
    public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var (log, caller) = (LogOf(stateName, grainId, grainState), callers?.GrainContext);
        OvertakeAll(grainState);
        try
        {
            await AdmitAsync(grainId, log, 0, WritePriority(stateName, grainId, grainState, caller), ClearAsync).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is not InconsistentStateException)
        {
            OnUnknown(grainId, grainState, caller);
            throw;
        }
        codec.Problems.OnWritten(new(grainId, stateName, name));
        OvertakeAll(grainState);
        Forget(grainState);

        async Task ClearAsync()
        {
            var position = await PositionOfAsync(log, grainState).ConfigureAwait(false);
            // A subscription that is still under way would pass a seal, and come after its removal.
            if (stateName == SubscriptionLists.StateName || !await log.TryClearAbsentAsync(position).ConfigureAwait(false))
                await log.ClearAsync(position).ConfigureAwait(false);
        }
    }

    /// <summary>The class as which activations on this silo have read such a state; null if none has.</summary>
    public Type? ClassOf(GrainStateId id) => _classes.GetValueOrDefault((id.Grain.Type, id.State));

    /// <inheritdoc cref="StateCodec.ProblemOf"/>
    public string? ProblemOf<T>(StateChange change) => codec.ProblemOf<T>(change);

    /// <inheritdoc cref="StateReplacement.MakeAsync"/>
    public Task<StateChangeResult> ChangeAsync(StateChange change, StateVersion? read = null) =>
        StateReplacement.MakeAsync(NewLog(change.Id.State, change.Id.Grain), change, read);

    /// <summary>Whether an activation has used this object here.</summary>
    public bool Knows(object grainState) => _positions.TryGetValue(grainState, out _);

    /// <summary>Whether there was ever a version of a state, also if it was cleared since.</summary>
    public async Task<bool> HasBegunAsync(string stateName, GrainId grainId) =>
        (
            await logs
                .Admission.LaneOf(grainId.Type)
                .RunAsync(0, token => NewLog(stateName, grainId).FindAsync(0).WaitAsync(token))
                .ConfigureAwait(false)
        ).HasBegun;

    /// <summary>The latest version, for a caller that is not an activation: it takes no fence, and does not write.</summary>
    /// <returns>Null if there was never a version. A state that was cleared is no record.</returns>
    public async Task<GrainState<T>?> FindAsync<T>(string stateName, GrainId grainId)
    {
        var (id, log) = (new GrainStateId(grainId, stateName, name), NewLog(stateName, grainId));
        var latest = await log.FindAsync(0).ConfigureAwait(false);
        using var loan = await BorrowAsync(id, latest).ConfigureAwait(false);
        (latest, var state) = await LoadAsync(id, log, latest).ConfigureAwait(false);
        return !latest.HasBegun ? null
            : state is { } bytes ? new(Decode<T>(id, log, latest, bytes, etag: null)) { RecordExists = true }
            : Empty<T>();
    }

    /// <summary>Writes the first version of a state that comes from another storage.</summary>
    /// <exception cref="InconsistentStateException">There was a version before, even if the state was cleared since.</exception>
    public async Task BeginAsync<T>(string stateName, GrainId grainId, T state)
    {
        var (bytes, log) = (codec.Encode(new(grainId, stateName, name), state), NewLog(stateName, grainId));
        var latest = await log.FindAsync(0).ConfigureAwait(false);
        if (latest.HasBegun)
            throw log.Stale(etag: null, latest.Slot, latest.Record);
        var hasOpenTransaction = HasOpenTransaction(stateName, grainId, state, caller: null);
        var position = log.PositionAt(latest, etag: null);
        position.Form = codec.Form;
        var write = new StateWrite(log, position, bytes, hasOpenTransaction) { MovesIn = true };
        await AdmitAsync(grainId, log, bytes.Length, CallPriority.Started, write.RunAsync).ConfigureAwait(false);
    }

    /// <summary>The state of a grain that has none.</summary>
    public GrainState<T> Empty<T>() => new(codec.Empty<T>());

    /// <summary>Whether both are the same when they are serialized.</summary>
    public bool AreEqual<T>(T one, T other) => codec.AreEqual(one, other);

    private ValueTask<EncodedState<T>> EncodeAsync<T>(GrainStateId id, IGrainState<T> grainState) =>
        _positions.TryGetValue(grainState, out var known) && known.Log.IsOf(id.State, id.Grain) && known.ETag == grainState.ETag
            ? _carried.EncodeAsync(id, grainState.State, known.ETag, load: null)
            : _carried.EncodeAsync(id, grainState.State, grainState.ETag, LoaderOf(id, grainState.ETag));

    /// <summary>Loads the version that a write replaces. A damaged one has nothing to keep.</summary>
    private Func<Task<StoredBytes?>> LoaderOf(GrainStateId id, string? etag) =>
        async () =>
        {
            var (log, stored) = (NewLog(id.State, id.Grain), default(StoredBytes?));
            await AdmitAsync(id.Grain, log, 0, CallPriority.Started, ReadAsync).ConfigureAwait(false);
            return stored;

            async Task ReadAsync()
            {
                var version = await log.FindAsync(etag!).ConfigureAwait(false);
                using var loan = await BorrowAsync(id, version).ConfigureAwait(false);
                try
                {
                    if (await log.LoadAsync(version).ConfigureAwait(false) is (var loaded, { } bytes))
                        stored = new(bytes, FormMark.Of(loaded.Record));
                }
                catch (InvalidDataException)
                {
                    // The write repairs it.
                }
            }
        };

    private ValueTask<IDisposable?> BorrowAsync(GrainStateId id, StateVersion version) => Memory?.BorrowAsync(id, version) ?? default;

    private ReadPlan PlanRead<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var (fence, caller) = (fenceOfCaller(), callers?.GrainContext);
        var kind = _kinds.Of<T>(stateName, grainId, caller);
        return new(caller, caller?.GrainId == grainId ? caller : null, fence, kind, IsMoving, IsFirst: !Knows(grainState));
    }

    /// <summary>Makes the writes that must precede the loading of a state, and returns the version that is the latest then.</summary>
    private async ValueTask<StateVersion> PrepareLogAsync(GrainId grainId, StateLog log, StateVersion latest, ReadPlan plan)
    {
        // Release 0.4 did not store long names. A read does not fail for that: the next one tries again.
        if (StateRecord.IsState(latest.Record))
            await log.NameAsync(latest.Life).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (plan.TakesOver)
            latest = await log.TakeAsync(latest).ConfigureAwait(false);
        if (!plan.SettlesOpenWrites)
            return latest;
        // Not a part of the plan: the activation may have settled the log while this read was queued.
        var isObserver = plan is { Activation: null, Kind: not StateKind.Plain } && !MayBeLoading(grainId, log);
        return await _open.SettleAsync(log, latest, isObserver ? StateKind.Plain : plan.Kind, plan.Settled).ConfigureAwait(false);
    }

    private Task AdmitAsync(GrainId grainId, StateLog log, int bytes, CallPriority priority, Func<Task> call) =>
        logs.Admission.RunAsync(grainId, bytes, priority, deadline => log.Limit.RunAsync(call, deadline));

    /// <summary>Each write of a transactional state is a step of a commit that has begun.</summary>
    private CallPriority WritePriority<T>(string stateName, GrainId grainId, IGrainState<T> grainState, IGrainContext? caller) =>
        (_positions.TryGetValue(grainState, out var position) && position.IsStarted)
        || _kinds.Of<T>(stateName, grainId, caller) is StateKind.Transactional
            ? CallPriority.Started
            : CallPriority.Normal;

    /// <summary>Whether a caller outside of all grains may be the grain itself, behind a wrapper that has left its scheduler. Any other
    /// such caller only looks: if it settled the state, the grain's next write would be refused.</summary>
    private bool MayBeLoading(GrainId grainId, StateLog log) => ActivationOf is null || OpenWrites.IsUnsettled(ActivationOf(grainId), log);

    /// <summary>The activation that writes, also behind a wrapper that has left its scheduler.</summary>
    private IGrainContext? WriterOf(GrainId grainId, IGrainContext? caller) =>
        caller is null || caller.GrainId.IsClient() ? ActivationOf?.Invoke(grainId) : caller;

    private bool HasOpenTransaction<T>(string stateName, GrainId grainId, T? state, IGrainContext? caller) =>
        _kinds.Of<T>(stateName, grainId, caller) is StateKind.Transactional && TransactionRecords.MayBeOpen(state);

    private async Task AbortAsync<T>(string stateName, GrainId grainId, T? refused, Exception refusal)
    {
        var stored = await FindAsync<T>(stateName, grainId).ConfigureAwait(false) ?? Empty<T>();
        await RefusedPrepares.VoteAgainstAsync(refused, stored.State, refusal.Message).ConfigureAwait(false);
    }

    private void OnUnknown(GrainId grainId, object grainState, IGrainContext? caller)
    {
        if (_positions.TryGetValue(grainState, out var position) && position.Open.Count > 0)
            _open.OnUnknown(position, caller?.GrainId == grainId ? caller : null);
    }

    /// <inheritdoc cref="StateLog.LoadAsync"/>
    private async Task<(StateVersion Version, ReadOnlyMemory<byte>? State)> LoadAsync(GrainStateId id, StateLog log, StateVersion latest)
    {
        try
        {
            var loaded = await log.LoadAsync(latest).ConfigureAwait(false);
            if (loaded.State is null)
                codec.Problems.OnRead(id);
            return loaded;
        }
        catch (InvalidDataException)
        {
            codec.Problems.Note(id, StateProblem.Damaged);
            codec.Problems.OnVersion(id, log, latest.Slot);
            throw;
        }
    }

    private T Decode<T>(GrainStateId id, StateLog log, StateVersion version, ReadOnlyMemory<byte> bytes, string? etag)
    {
        try
        {
            return _carried.Decode<T>(id, bytes, FormMark.Of(version.Record), etag);
        }
        catch (InvalidDataException)
        {
            codec.Problems.OnVersion(id, log, version.Slot);
            throw;
        }
    }

    /// <summary>Where the activation stands: known from an earlier call of its own, or found by its ETag.</summary>
    /// <exception cref="InconsistentStateException">The activation has no ETag but there is a state, or the ETag names no present
    /// version.</exception>
    private async ValueTask<StatePosition> PositionOfAsync<T>(StateLog log, IGrainState<T> grainState)
    {
        var etag = grainState.ETag;
        if (_positions.TryGetValue(grainState, out var known) && known.Log == log && known.ETag == etag)
            return known;
        var version = await (etag is null ? log.FindAsync(0) : log.FindAsync(etag)).ConfigureAwait(false);
        if (etag is null && StateRecord.IsState(version.Record))
            throw log.Stale(etag, version.Slot, version.Record);
        var position = log.PositionAt(version, etag);
        _positions.AddOrUpdate(grainState, position);
        return position;
    }

    private void OvertakeAll(object grainState)
    {
        _waitingReads.Overtake(grainState);
        _waitingWrites.Overtake(grainState);
    }

    private void Forget<T>(IGrainState<T> grainState) =>
        (grainState.State, grainState.ETag, grainState.RecordExists) = (codec.Empty<T>(), null, false);

    private StateLog LogOf(string stateName, GrainId grainId, object grainState) =>
        _positions.TryGetValue(grainState, out var known) && known.Log.IsOf(stateName, grainId) ? known.Log : NewLog(stateName, grainId);

    private StateLog NewLog(string stateName, GrainId grainId) =>
        logs.StateOf(new(grainId, stateName, name), keepsName: IsMoving || fenceOfCaller() is not null);
}
