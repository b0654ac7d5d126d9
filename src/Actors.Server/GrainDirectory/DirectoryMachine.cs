using System.Text.Json.Serialization;
using Actors.Log;
using Actors.Log.Machines;
using Actors.Protocol.Activations;
using Actors.Protocol.Log;
using Actors.Runtime;
using Actors.Server.Node;
using Microsoft.Extensions.Logging;

namespace Actors.Server.GrainDirectory;

/// <summary>
/// One state machine of a grain directory. A decision costs the same however many activations it registers, so the commands that arrive
/// while others are under way travel together. They keep their order.
/// </summary>
internal sealed class DirectoryMachine : IAsyncDisposable
{
    /// <summary>The most bytes of JSON that a command takes beside the id of its grain, and each character of that id.</summary>
    private const int CommandBytes = 300,
        CharacterBytes = 6;

    private const string Remedy =
        "Let idle grains be deactivated sooner (CollectionAge), or give some grain classes another directory "
        + "(AddWriteOnceGrainDirectory). At the quota, no further grain is activated.";

    public static readonly StateMachineOptions Options = TableQuota.Options with
    {
        Json = new(ReflectedJson.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault },
    };

    private readonly ReplicatedStateMachine<DirectoryState, IReadOnlyList<DirectoryCommand>, IReadOnlyList<DirectoryEntry?>> _machine;
    private readonly MachineLimit<DirectoryState> _limit;
    private readonly string _log;
    private readonly Lock _lock = new();
    private Batch _waiting = new();
    private int _waitingBytes;
    private Task<IReadOnlyList<DirectoryEntry?>> _last = Task.FromResult<IReadOnlyList<DirectoryEntry?>>([]);

    public DirectoryMachine(IRegisters registers, string log, MachineQuota quota, ILoggerFactory loggers)
    {
        (_log, _limit) = (log, new(quota, static state => state.Size, "registrations", Remedy));
        _machine = new(registers, log, DirectoryState.Empty, static (state, commands) => state.Apply(commands), Options, loggers: loggers)
        {
            OwnRules =
            [
                static (state, commands) => state.Apply(commands, rules: 2),
                (state, commands) => state.Apply(commands, rules: 2, _limit.Allows),
            ],
            // No activation of a cluster is older than the cluster.
            Restored = static (_, _) => DirectoryState.Empty,
            Limit = _limit,
        };
    }

    /// <summary>The directory as this silo knows it.</summary>
    public async Task<DirectoryState> QueryStaleAsync() => (await _machine.QueryStaleAsync()).State;

    /// <summary>The directory with all changes that were answered before the call.</summary>
    public async Task<DirectoryState> QueryAsync(CancellationToken cancellationToken) =>
        (await _machine.QueryAsync(cancellationToken)).State;

    /// <summary>Applies a command. If the call is cancelled, the command may still take effect.</summary>
    /// <returns>See <see cref="DirectoryState.Apply(DirectoryCommand)"/>.</returns>
    /// <exception cref="LogFullException">Too many commands wait, as they do without a quorum. Nothing was done.</exception>
    /// <exception cref="QuotaExceededException">There is no room for another entry. Nothing was done.</exception>
    public async Task<DirectoryEntry?> ExecuteAsync(DirectoryCommand command, CancellationToken cancellationToken)
    {
        Task<IReadOnlyList<DirectoryEntry?>> results;
        int index;
        lock (_lock)
        {
            var bytes = CommandBytes + (CharacterBytes * (command.Grain?.Length ?? 0));
            if (_waitingBytes + bytes > LogDriver.WaitingSizeMax)
                throw new LogFullException(_log, _waitingBytes);
            _waitingBytes += bytes;
            if (_waiting.Commands.Count > 0 && _waiting.Bytes + bytes > SlotBatch.BytesMax)
                _waiting = new Batch();
            (index, _waiting.Bytes) = (_waiting.Commands.Count, _waiting.Bytes + bytes);
            _waiting.Commands.Add(command);
            if (index == 0)
                _last = SendAsync(_waiting, _last);
            results = _last;
        }
        var other = (await results.WaitAsync(cancellationToken))[index];
        return other == DirectoryEntry.Refused ? throw _limit.Refusal(_log) : other;
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private async Task<IReadOnlyList<DirectoryEntry?>> SendAsync(Batch batch, Task previous)
    {
        await Detached.FromCaller();
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        lock (_lock)
        {
            if (_waiting == batch)
                _waiting = new Batch();
            _waitingBytes -= batch.Bytes;
        }
        await _machine.BringRulesAsync(CancellationToken.None).ConfigureAwait(false);
        return await _machine.ExecuteAsync(batch.Commands).ConfigureAwait(false);
    }

    private sealed class Batch
    {
        public readonly List<DirectoryCommand> Commands = [];
        public int Bytes;
    }
}
