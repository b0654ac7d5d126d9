using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>
/// Ends the log of each grain's state with its last whole version, after a majority of the nodes was lost. A later version that lacks a
/// part cannot be read, and would hide the whole one.
/// </summary>
internal sealed class IncompleteStateFilter
{
    private readonly Dictionary<long, ReadOnlyMemory<byte>> _parts = [];

    // What follows the last whole version so far.
    private readonly List<KeyValuePair<RegisterKey, AcceptorState>> _open = [];
    private string? _log;

    /// <summary>The given registers, without the slots that follow the last whole version of a state.</summary>
    /// <param name="registers">Decisions, in the order of the keys, and after those of the last call. Logs have no gaps.</param>
    public IEnumerable<KeyValuePair<RegisterKey, AcceptorState>> Take(IEnumerable<KeyValuePair<RegisterKey, AcceptorState>> registers)
    {
        foreach (var register in registers)
        {
            if (SlotKey.TryParse(register.Key, out var slot))
            {
                Enter(slot.Log);
                if (!IsWhole(slot.Slot, register.Value.Chosen!))
                {
                    _open.Add(register);
                    continue;
                }
                foreach (var earlier in _open)
                    yield return earlier;
                _open.Clear();
            }
            yield return register;
        }
    }

    private void Enter(string log)
    {
        if (log == _log)
            return;
        _log = log;
        _parts.Clear();
        _open.Clear();
    }

    /// <summary>Whether a slot has a whole version, or something else than the state of a grain.</summary>
    private bool IsWhole(long slot, Proposal winner)
    {
        if (StateRecord.BytesOf(winner) is { } part)
        {
            _parts[slot] = part;
            return false;
        }
        if (StateRecord.PartsOf(winner.Value) is not { } list)
            return true;
        using var state = new MemoryStream();
        foreach (var place in list.Places)
            state.Write(_parts.GetValueOrDefault(place).Span);
        return Blocks.Sha256Of(new(state.ToArray())) == list.Sha256;
    }
}
