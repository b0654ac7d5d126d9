using Actors.GrainState.Versions;
using Actors.Simulation.Worlds;
using Orleans.Storage;

namespace Actors.Simulation.Purges;

/// <summary>An activation of a grain, on the product's <see cref="StateLog"/>. Others have the same state at the same time. A read returns
/// no earlier version than any process knew when it began, a confirmed change has won, one that met a conflict has not, and no
/// ETag is given twice.</summary>
internal sealed class Activation
{
    /// <summary>A state that begins so is written in parts, however small it is.</summary>
    private static readonly byte[] InParts = [0xff, .. "part of a grain state"u8];

    private readonly World _world;
    private readonly PurgeWorkload _workload;
    private readonly SeededRandom _random;
    private readonly HostRegisters _registers;
    private readonly ProposerHost _host;
    private readonly StateLog _log;
    private readonly TimeProvider _pauses;
    private readonly bool _failsWrites;
    private StatePosition? _position;
    private List<byte[]?> _over = [];

    public Activation(World world, PurgeWorkload workload, ProposerHost host, GrainStateId id, SeededRandom random, bool isPatient)
    {
        (_world, _workload, _random, _pauses) = (world, workload, random, new MachineTime(host.Node, 1));
        (_host, _registers) = (host, new HostRegisters(world, workload.Ledger, host, random));
        _failsWrites = workload.ClearsAbsent && !isPatient;
        // A slow clock does not notice that what was read is old.
        var time = new MachineTime(host.Node, random.Chance(0.5) ? 1 : workload.Haste);
        _log = new GrainLogs(() => _registers, isPatient ? TimeSpan.FromDays(1) : TimeSpan.Zero, time).StateOf(id);
    }

    private Ledger Ledger => _workload.Ledger;

    /// <summary>Reads, writes and clears, with pauses in which the log may be purged, until the faults are over.</summary>
    public async Task RunAsync()
    {
        while (!_world.Healed)
        {
            try
            {
                if (_position is null || _random.Chance(0.15))
                    await ReadAsync();
                else
                    await ChangeAsync(
                        clears: _position.ETag is null ? _workload.ClearsAbsent && _random.Chance(0.5) : _random.Chance(0.75)
                    );
            }
            catch (InconsistentStateException)
            {
                _world.Count("conflicts");
                _position = null;
            }
            catch (RegisterException)
            {
                _world.Count("unknown outcomes");
                // The next activation knows nothing of the write.
                if (_registers.Change?.ReachesOnly is not null)
                    _position = null;
            }
            await PauseAsync();
        }
    }

    /// <summary>Writes a state, whatever earlier writes with unknown outcome turn out to have won.</summary>
    public async Task TakeOverAsync()
    {
        await ReadAsync();
        try
        {
            await ChangeAsync(clears: false);
        }
        catch (InconsistentStateException)
        {
            await TakeOverAsync();
        }
    }

    public async Task ReadAsync()
    {
        var known = Ledger.Latest(_log.Name);
        var (version, bytes) = await _log.LoadAsync(await _log.FindAsync(0));
        var place = Ledger.PlaceOf(_log.Name, version.Slot, version.Life.Generation!.Value);
        var state = Ledger.ChangeAt(_log.Name, place)?.State;
        Tell($"reads {place}");
        if (place.CompareTo(known) < 0)
            _world.Report("Linearizability", $"{place} of {_log.Name} is read as the latest, and {known} was decided before");
        if (bytes is { } read ? state is null || !read.Span.SequenceEqual(state) : state is not null)
            _world.Report("Validity", $"{place} of {_log.Name} is read with another state than was written there");
        (_position, _over) = (_log.PositionAt(version, version.ETag), [state]);
        _workload.OnETag(version.ETag, state);
    }

    public async Task ChangeAsync(bool clears)
    {
        var failed = clears ? Ledger.FailedWrites(_log.Name) : [];
        _registers.Change = null;
        if (clears && await _world.Boundary.TryClearAbsentAsync(_log, _position!))
        {
            Tell("confirms the clear of an absent state");
            _world.Count("clears of absent states");
        }
        else
            await AppendAsync(clears);
        Ledger.OnCleared(_log.Name, failed);
    }

    private async Task AppendAsync(bool clears)
    {
        var (number, position) = (_workload.NextNumber(), _position!);
        byte[]? state = clears ? null : [.. _random.Chance(0.25) ? InParts : [], .. BitConverter.GetBytes(number)];
        var change = _registers.Change = new Change(number, state, [.. _over], _log.Name, _host);
        var life = Ledger.PlaceOf(_log.Name, 0, position.Life.Generation!.Value).Life;
        if (_failsWrites && !clears && position.IsAbsent && _random.Chance(0.5))
            change.ReachesOnly = _random.Pick(_world.Nodes);
        _over.Add(state);
        Tell($"begins {change}");
        try
        {
            await (state is null ? _log.ClearAsync(position) : _log.WriteAsync(position, state));
        }
        catch (InconsistentStateException)
        {
            Tell($"meets a conflict in {change}");
            Ledger.OnConflict(change);
            throw;
        }
        finally
        {
            change.HasEnded = true;
        }
        Tell($"confirms {change}");
        if (change.Place is not { } place)
            _world.Report("Winner", $"{change} of {_log.Name} is confirmed, and has not won");
        else
            _world.Count(place.Life > life ? "writes across a purge" : "changes");
        _over = [state];
        _workload.OnETag(position.ETag, state);
    }

    /// <summary>Mostly leaves a tombstone alone until a collector has closed its log, and then often hurries: that is where mistakes
    /// show.</summary>
    private async Task PauseAsync()
    {
        var (step, hurries) = (_world.Plan.FaultsEnd / 200, _random.Chance(0.5));
        if (!IsDue())
            await Task.Delay(_random.Spread(step / 5, 20 * step), _pauses);
        for (var left = _random.Next(100); left > 0 && Ledger.IsCleared(_log.Name) && !IsDue(); left--)
            await Task.Delay(step, _pauses);
        await Task.Delay(_random.Spread(step / 5, IsDue() ? step : 20 * step), _pauses);

        bool IsDue() => hurries && Ledger.IsCleared(_log.Name) && Ledger.ChangeAt(_log.Name, Ledger.Latest(_log.Name)) is null;
    }

    private void Tell(string text) => _world.Trace?.Add(_world.Now, -1, $"an activation of {_log.Name} {text}");
}
