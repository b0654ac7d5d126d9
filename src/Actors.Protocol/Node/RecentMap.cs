using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>Recently used values in bounded memory: a young and an old generation. When the young one is full, it becomes the old one, and
/// the values of the old one are forgotten unless they were used meanwhile.</summary>
/// <remarks>It keeps bytes, not objects. Objects would live just long enough for the garbage collector to move each of them several times,
/// which took a tenth of a node's CPU time.</remarks>
/// <param name="bytesMax">The most bytes in one generation.</param>
/// <param name="write">Writes a value: at least one byte.</param>
/// <param name="read">Reads it back.</param>
internal sealed class RecentMap<T>(int bytesMax, RecentMap<T>.Writer write, RecentMap<T>.Reader read)
    where T : class
{
    private readonly ArrayBufferWriter<byte> _written = new();
    private PackedMap _young = new(),
        _old = new();

    public delegate void Writer(ArrayBufferWriter<byte> output, T value);

    public delegate T Reader(ref WireReader input);

    /// <param name="expected">See <see cref="WireReader.Expected"/>.</param>
    public T? Get(RegisterKey key, Proposal? expected = null)
    {
        var hash = key.GetHashCode();
        if (_young.Find(key, hash) is { IsEmpty: false } young)
            return Read(young, expected);
        if (_old.Find(key, hash) is not { IsEmpty: false } old)
            return null;
        var value = Read(old, expected);
        Set(key, value);
        return value;
    }

    /// <summary>Whether it has a value, without reading it.</summary>
    public bool Has(RegisterKey key) => key.GetHashCode() is var hash && !(_young.Find(key, hash).IsEmpty && _old.Find(key, hash).IsEmpty);

    /// <summary>Whether the young generation has a value, so that it need not be set again.</summary>
    public bool IsYoung(RegisterKey key) => !_young.Find(key, key.GetHashCode()).IsEmpty;

    public void Set(RegisterKey key, T value)
    {
        _written.ResetWrittenCount();
        write(_written, value);
        if (_young.Bytes + PackedMap.BytesOf(key, _written.WrittenCount) > bytesMax)
        {
            (_young, _old) = (_old, _young);
            _young.Clear();
        }
        _young.Set(key, _written.WrittenSpan);
    }

    public void Clear()
    {
        _young.Clear();
        _old.Clear();
    }

    private T Read(ReadOnlySpan<byte> bytes, Proposal? expected)
    {
        var input = new WireReader(bytes) { Expected = expected };
        return read(ref input);
    }
}
