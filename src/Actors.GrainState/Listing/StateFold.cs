using Actors.GrainState.Versions;
using Actors.Protocol.Register;

namespace Actors.GrainState.Listing;

/// <summary>Finds the latest version of a state among the slots of its log, for a reader that gets them in order and cannot ask for
/// others. It keeps only the parts that the version may need.</summary>
/// <param name="log">The name of the log.</param>
internal sealed class StateFold(string log)
{
    private Dictionary<long, ReadOnlyMemory<byte>>? _parts;
    private StateParts? _list;
    private Proposal? _version;
    private long _slot;

    /// <inheritdoc cref="StateFold" path="/param[@name='log']"/>
    public string Log => log;

    /// <summary>The size of the state; null if there is none.</summary>
    public int? Size =>
        !StateRecord.IsState(_version) ? null
        : _list is null ? _version.Value.Bytes.Length
        : _list.Places.Sum(place => PartAt(place).Length);

    /// <summary>Takes the winner of the next slot.</summary>
    public void Add(long slot, Proposal winner)
    {
        if (StateRecord.BytesOf(winner) is { } part)
        {
            (_parts ??= [])[slot] = part;
            return;
        }
        (_slot, _version, _list) = (slot, winner, StateRecord.PartsOf(winner.Value));
        _parts = _list?.Places.Distinct().ToDictionary(place => place, PartAt);
    }

    /// <summary>The state; null if there is none.</summary>
    public StoredState? ToState(GrainStateId id, bool withBytes) =>
        Size is { } size ? StateListing.Describe(id, _slot, _version!, size, withBytes ? Load() : null) : null;

    /// <summary>Null if parts are lost or changed.</summary>
    private ReadOnlyMemory<byte>? Load() =>
        _list is null ? _version!.Value.Bytes
        : _list.Join(Array.ConvertAll(_list.Places, PartAt)) is { } bytes ? bytes
        : default(ReadOnlyMemory<byte>?);

    private ReadOnlyMemory<byte> PartAt(long place) => _parts?.GetValueOrDefault(place) ?? default;
}
