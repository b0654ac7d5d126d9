using System.Text.Json;
using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Values;
using Microsoft.Extensions.Logging;

namespace Actors.Log.Machines;

/// <summary>
/// A state that outlives any node: commands are decided in one order for all, and every node applies them in that order.
/// <code>
/// await using var counter = new ReplicatedStateMachine&lt;long, long, long&gt;(
///     registers, "counter", 0, (sum, add) => (sum + add, sum + add));
/// var sum = await counter.ExecuteAsync(1);
/// </code>
/// Keep the object: from its first use until it is disposed, it follows its log.
/// </summary>
/// <remarks>
/// All calls throw <see cref="NoQuorumException"/> and <see cref="UnknownOutcomeException"/> as <see cref="IWriteOnce{T}"/> does, and
/// <see cref="StateDivergedException"/> once the machine was found not to be deterministic, and <see cref="VersionUnknownException"/> once
/// it follows later rules than this process knows.
/// </remarks>
/// <typeparam name="TState">Never changed once made, and written as JSON with snapshots. While a state or a result would not read back
/// equal, the machine takes no snapshot, keeps its log, and lists a problem.</typeparam>
/// <typeparam name="TCommand">What changes the state; written as JSON.</typeparam>
/// <typeparam name="TResult">The answer to a command. Kept for as long as a retry may come, and written as JSON with
/// snapshots.</typeparam>
public sealed class ReplicatedStateMachine<TState, TCommand, TResult> : IAsyncDisposable
{
    private readonly string _name;
    private readonly StateMachineOptions _options;
    private readonly ValueJson<TCommand> _json;
    private readonly TimeProvider _time;
    private readonly MachineRegisters _registers;
    private readonly LazyRunner<MachineRun<TState, TResult>> _running;
    private readonly LogAdmission _commands;
    private readonly AdmissionLane _queries;

    /// <param name="registers">The cluster, as a node or a client sees it.</param>
    /// <param name="name">1 to 481 bytes of UTF-8. It names the log as well.</param>
    /// <param name="initial">The state before the first command; the same on all nodes.</param>
    /// <param name="apply">
    /// The machine. It must depend on nothing but its arguments and change neither of them. If it throws, the command has failed, on all
    /// nodes alike, and changed nothing.
    /// </param>
    /// <param name="options">The defaults if null.</param>
    /// <param name="time">The clock; the system's if null.</param>
    /// <param name="loggers">For failures that no caller sees, as of a snapshot; null for the log of the silo or client.</param>
    public ReplicatedStateMachine(
        IRegisters registers,
        string name,
        TState initial,
        Func<TState, TCommand, (TState State, TResult Result)> apply,
        StateMachineOptions? options = null,
        TimeProvider? time = null,
        ILoggerFactory? loggers = null
    )
    {
        options ??= new StateMachineOptions();
        options.Validate();
        (_name, _options, _time) = (name, options with { Json = StrictJson.Of(options.Json) }, time ?? TimeProvider.System);
        _json = ValueJson<TCommand>.Of(_options.Json);
        // A state that cannot be written could never be put in a snapshot, and that would show long after.
        _ = ValueJson<TState>.Of(_options.Json).Read(JsonSerializer.SerializeToUtf8Bytes(initial, _options.Json));
        _registers = new MachineRegisters(registers, name, _options, loggers?.CreateLogger(typeof(ReplicatedStateMachine<,,>).Namespace!));
        _commands = new(_registers.Log.Gate, name, options.Log.CallTime);
        _queries = new(_registers.Log.Gate, options.Log.CallTime, $"State machine '{name}'");
        _running = new(token =>
            MachineRun<TState, TResult>.StartAsync(
                new MachineHost(_registers, _options, 1 + (OwnRules ?? LaterRules).Count, IsOwn, _time) { Demand = Demand },
                new MachineRules<TState, TResult>(initial, Apply, Upgraded, Loaded, Role, Limit),
                token
            )
        );

        (TState, TResult) Apply(TState state, ReadOnlyMemory<byte> command, int version) =>
            RestoreMark.Find(command.Span) is { } least
                ? (Restored(state, least), default!)
                : (version == 1 ? apply : (OwnRules ?? LaterRules)[version - 2])(
                    state,
                    IsOwn ? JsonSerializer.Deserialize<TCommand>(command.Span, _options.Json)! : _json.Read(command.Span)
                );
    }

    /// <summary>
    /// What the machine does instead of its first function once all processes that use it know it: version 2 and those that follow.
    /// Default: none.
    /// <code>
    /// new ReplicatedStateMachine&lt;long, long, long&gt;(registers, "counter", 0, (sum, add) => (sum + add, sum + add))
    /// {
    ///     LaterRules = [(sum, add) => (Math.Max(0, sum + add), Math.Max(0, sum + add))],
    /// };
    /// </code>
    /// Add new rules at the end, and change none that a release has had. The log decides from which slot on a version is followed, up to a
    /// minute after the last process has ended that does not know it.
    /// </summary>
    public IReadOnlyList<Func<TState, TCommand, (TState State, TResult Result)>> LaterRules { get; init; } = [];

    /// <summary>What each machine of this library has instead of <see cref="LaterRules"/>; it may be empty. The latest version
    /// begins before the first command of this process, with no time for objections. So a version that the previous release lacks needs a
    /// gate on a new format. A silo that cannot follow such a machine is not ready.</summary>
    internal IReadOnlyList<Func<TState, TCommand, (TState State, TResult Result)>>? OwnRules { get; init; }

    /// <summary>What becomes of the state where the log was restored from a backup. What followed it is lost, and callers may know of it:
    /// numbers that the machine gives out from then on must be greater than the one given here. By default, nothing changes.</summary>
    internal Func<TState, long, TState> Restored { get; init; } = static (state, _) => state;

    /// <summary>What becomes of the state where the log takes a version of <see cref="LaterRules"/>. By default, nothing changes.</summary>
    internal Func<TState, int, TState> Upgraded { get; init; } = static (state, _) => state;

    /// <summary>Called with the state with which this process begins, before it applies what followed: at the first use, and after it has
    /// fallen behind the log. Default: nothing.</summary>
    internal Action<TState> Loaded { get; init; } = static _ => { };

    /// <summary>What the machine takes part in. Default: everything.</summary>
    internal MachineRole Role { get; init; }

    /// <summary>Whether leases depend on the machine, so that its calls skip admission. Default: false.</summary>
    internal bool HasLeases { get; init; }

    /// <summary>The lease that a command renews, if any: see <see cref="LogDriver.RenewAsync"/>. Default: none.</summary>
    internal Func<TCommand, TimeSpan?> Renews { get; init; } = static _ => null;

    /// <summary>For a machine whose owner announces each caller that waits for changes. The machine announces its
    /// linearizable reads. Default: none, so the machine gets each slot at once.</summary>
    internal SlotDemand? Demand { get; init; }

    /// <summary>The quota that its rules keep. Default: none.</summary>
    internal MachineLimit<TState>? Limit { get; init; }

    /// <summary>Whether it is a machine of this library. Tests fix the JSON of those, so their values need no check.</summary>
    private bool IsOwn => OwnRules is not null;

    /// <inheritdoc cref="ILogRegisters.Ended"/>
    internal CancellationToken Ended => _registers.Log.Ended;

    /// <summary>Logs the failures of a background loop that works for this machine.</summary>
    internal Action<Exception> RestartsOf(string work) => _registers.Log.Logger.RestartsOf($"{work} of '{_name}'");

    /// <summary>An id for a command: see <see cref="IReplicatedLog{T}.NewIdAsync"/>.</summary>
    public async Task<EntryId> NewIdAsync(Guid? value = null, CancellationToken cancellationToken = default) =>
        new(value ?? Guid.NewGuid(), (await RunAsync(cancellationToken).ConfigureAwait(false)).Driver.Next);

    /// <summary>Applies a command, exactly once for an id, even if it is repeated on another node. Linearizable.</summary>
    /// <returns>The result of the command. A repetition returns the first result.</returns>
    /// <exception cref="ArgumentException">The command is too large, would not read back equal, or has text with an unpaired surrogate.
    /// Nothing has changed.</exception>
    /// <exception cref="CommandFailedException">The machine threw, and nothing has changed.</exception>
    /// <exception cref="IdReusedException">The id was used for another command.</exception>
    /// <exception cref="LogFullException">Too much waits here: see
    /// <see cref="IReplicatedLog{T}.AppendAsync(T, EntryId, CancellationToken)"/>.</exception>
    public Task<TResult> ExecuteAsync(TCommand command, EntryId id, CancellationToken cancellationToken = default) =>
        AdmitAsync(command, id, cancellationToken);

    /// <summary>Applies a command under the caller's id, or under a new one.</summary>
    internal async Task<TResult> AdmitAsync(TCommand command, EntryId? id, CancellationToken cancellationToken)
    {
        var (payload, form) = IsOwn
            ? (JsonSerializer.SerializeToUtf8Bytes(command, _options.Json), _json.Given)
            : _json.WriteNarrow(command);
        if (payload.Length > SlotBatch.BytesMax)
            throw new ArgumentException(
                $"A command has at most {SlotBatch.BytesMax} bytes of JSON; this one has {payload.Length}.",
                nameof(command)
            );
        if (HasLeases)
            return await SendAsync(payload, id, Renews(command), cancellationToken).ConfigureAwait(false);
        using var turn = await _commands.EnterAsync(id, payload.Length, cancellationToken).ConfigureAwait(false);
        try
        {
            if (!IsOwn && !await _registers.AllowsFieldsAsync(turn.Token).ConfigureAwait(false) && form != _json.Given)
                throw FieldsRefusal(command);
            return await SendAsync(payload, id, renews: null, turn.Token).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            turn.OnFailure(failure);
            throw;
        }
    }

    private ArgumentException FieldsRefusal(TCommand command) =>
        new(
            $"State machine '{_name}' was begun by release 0.9 or earlier, which ignores public fields, so the command was not sent. "
                + new ValueDifference(_json.Given.Options).Find(
                    command,
                    _json.Read(JsonSerializer.SerializeToUtf8Bytes(command, _options.Json))
                ),
            nameof(command)
        );

    private async Task<TResult> SendAsync(byte[] payload, EntryId? given, TimeSpan? renews, CancellationToken cancellationToken)
    {
        var id = given ?? await NewIdAsync(null, cancellationToken).ConfigureAwait(false);
        var (run, applied) = await AppendAsync(id, payload, renews, cancellationToken).ConfigureAwait(false);
        if (applied.Admission == Admission.Expired || run.Find(id.Value) is not { } outcome)
            throw new UnknownOutcomeException(
                $"State machine '{_name}': command {id.Value} has been tried since slot {id.Since}, and now is slot {applied.FirstSlot}: "
                    + "this attempt had no effect, and the outcome of earlier attempts is no longer known. Look at the state."
            );
        // The other's result would tell the caller of something that it did not ask for, and that what it did ask for was done.
        if (!outcome.IsOf(payload))
            throw new IdReusedException(
                $"State machine '{_name}': {id.Value} was used for another command. The earlier command took effect; this command did "
                    + "not. Use a new id for each command."
            );
        return outcome.Error is null ? outcome.Result! : throw new CommandFailedException(outcome.Error);
    }

    /// <summary>Applies a command under a new id: a repeated call is another command.</summary>
    /// <inheritdoc cref="ExecuteAsync(TCommand, EntryId, CancellationToken)"/>
    public Task<TResult> ExecuteAsync(TCommand command, CancellationToken cancellationToken = default) =>
        AdmitAsync(command, null, cancellationToken);

    /// <summary>Returns the state with all commands that were answered before the call. Linearizable. Costs one look at the end of the
    /// log.</summary>
    public Task<StateAt<TState>> QueryAsync(CancellationToken cancellationToken = default) =>
        HasLeases ? CatchUpAsync(cancellationToken) : _queries.RunAsync(0, CatchUpAsync, cancellationToken);

    private async Task<StateAt<TState>> CatchUpAsync(CancellationToken cancellationToken)
    {
        Demand?.OnRead();
        while (true)
        {
            var run = await RunAsync(cancellationToken).ConfigureAwait(false);
            var end = await _registers.Log.FindEndAsync(run.Driver.Next, cancellationToken).ConfigureAwait(false);
            try
            {
                await run.Driver.CatchUpAsync(end, cancellationToken).ConfigureAwait(false);
                return run.Now;
            }
            catch (LogTrimmedException) when (!run.IsOfUse)
            {
                // It fell behind; the next one begins with a newer snapshot.
            }
        }
    }

    /// <summary>The state as this replica knows it, without asking the cluster. It may be old: see
    /// <see cref="StateAt{TState}.Slot"/>.</summary>
    public async Task<StateAt<TState>> QueryStaleAsync(CancellationToken cancellationToken = default) =>
        (await RunAsync(cancellationToken).ConfigureAwait(false)).Now;

    /// <summary>Takes the latest rules. If other processes need time to object, returns at once, and goes on asking.</summary>
    internal Task BringRulesAsync(CancellationToken cancellationToken) =>
        ChangeRulesAsync(
            run =>
            {
                run.BringVersion();
                return Task.FromResult(true);
            },
            cancellationToken
        );

    /// <summary>Waits until the machine follows the rules that a call needs, and asks for them once if it does not.</summary>
    /// <exception cref="VersionPendingException">Another process objects. Nothing asks again.</exception>
    internal Task RequireRulesAsync(int version, CancellationToken cancellationToken) =>
        ChangeRulesAsync(
            async run =>
                await run.TryBringAsync(version, cancellationToken).ConfigureAwait(false)
                || (run.IsOfUse ? throw run.Misfit ?? new VersionPendingException(_name, version) : false),
            cancellationToken
        );

    /// <param name="then">What follows the attempt to take the rules at once. Returns false to repeat both.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    private async Task ChangeRulesAsync(Func<MachineRun<TState, TResult>, Task<bool>> then, CancellationToken cancellationToken)
    {
        while (true)
        {
            var run = await RunAsync(cancellationToken).ConfigureAwait(false);
            try
            {
                await run.TakeOwnRulesAsync(cancellationToken).ConfigureAwait(false);
                if (await then(run).ConfigureAwait(false))
                    return;
            }
            catch (Exception) when (!cancellationToken.IsCancellationRequested && (!run.IsOfUse || _running.IsDisposed))
            {
                // It fell behind, and the next one begins with a newer snapshot.
                ObjectDisposedException.ThrowIf(_running.IsDisposed, this);
            }
        }
    }

    /// <summary>Stops following. What is under way ends with "unknown outcome".</summary>
    public async ValueTask DisposeAsync()
    {
        await _running.DisposeAsync().ConfigureAwait(false);
        _registers.Log.Machines?.SetStartFailure(_registers, null);
    }

    /// <inheritdoc cref="MachineRegisters.EraseAsync(CancellationToken)"/>
    internal Task EraseAsync(CancellationToken cancellationToken) => _registers.EraseAsync(cancellationToken);

    /// <inheritdoc cref="MachineRegisters.IsErasedAsync"/>
    internal Task<bool> IsErasedAsync(CancellationToken cancellationToken) => _registers.IsErasedAsync(cancellationToken);

    private async Task<(MachineRun<TState, TResult> Run, AppliedEntry Applied)> AppendAsync(
        EntryId id,
        ReadOnlyMemory<byte> payload,
        TimeSpan? renews,
        CancellationToken cancellationToken
    )
    {
        var began = _time.GetTimestamp();
        var run = await RunAsync(cancellationToken).ConfigureAwait(false);
        for (var isRepeated = false; ; isRepeated = true)
            try
            {
                if (isRepeated)
                    run = await RunAsync(cancellationToken).ConfigureAwait(false);
                await run.TakeOwnRulesAsync(cancellationToken).ConfigureAwait(false);
                var turn = renews is { } lease
                    ? run.Driver.RenewAsync(id, payload, lease, cancellationToken)
                    : run.Driver.AppendAsync(id, payload, cancellationToken);
                return (run, await turn.ConfigureAwait(false));
            }
            catch (UnknownOutcomeException exception)
                when (exception.InnerException is LogTrimmedException && !run.IsOfUse && _time.GetElapsedTime(began) < _options.Log.Timeout)
            {
                // It fell behind. The next one begins with a newer snapshot, and recognises the command if it was decided.
            }
            catch (Exception exception)
                when (isRepeated && exception is not (UnknownOutcomeException or NoQuorumException or OperationCanceledException))
            {
                // It says that nothing was done, which is true of this attempt only.
                throw new UnknownOutcomeException(
                    $"State machine '{_name}': whether command {id.Value} was done is unknown: {exception.Message}",
                    "Retry under the same id.",
                    exception
                );
            }
    }

    private async Task<MachineRun<TState, TResult>> RunAsync(CancellationToken cancellationToken)
    {
        var run = await _running.GetAsync(run => run.IsOfUse, cancellationToken).ConfigureAwait(false);
        return run.Misfit is null ? run : throw run.Misfit;
    }
}
