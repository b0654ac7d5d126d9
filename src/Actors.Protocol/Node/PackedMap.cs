using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>A hash map whose keys and values lie one after the other in a single array. Its memory grows until the map is cleared, also if
/// a value is replaced by a longer one.</summary>
internal sealed class PackedMap
{
    private const int EntriesMin = 16,
        FilterBits = 8;

    private static readonly int EntryBytes = Unsafe.SizeOf<Entry>() + sizeof(int);

    private Entry[] _entries = new Entry[EntriesMin];

    /// <summary>For each bucket the number of its newest entry, counted from 1; 0 if it is empty. The lowest bits are a filter of the
    /// bucket's hashes: most keys that are looked up are new, and each entry costs a cache miss.</summary>
    private int[] _newest = new int[EntriesMin];
    private byte[] _contents = [];
    private int _count,
        _length;

    /// <summary>About how much memory it needs.</summary>
    public int Bytes => _length + (_count * EntryBytes);

    /// <summary>The most that an entry adds to <see cref="Bytes"/>.</summary>
    public static int BytesOf(RegisterKey key, int valueLength) => EntryBytes + NameOf(key).Length + valueLength;

    /// <summary>The value of a key; empty if there is none. It is valid until the map changes.</summary>
    /// <param name="hash">The key's hash code.</param>
    public ReadOnlySpan<byte> Find(RegisterKey key, int hash)
    {
        var index = IndexOf(NameOf(key), hash);
        return index < 0 ? default : ValueOf(in _entries[index]);
    }

    /// <param name="value">At least one byte, not of this map.</param>
    public void Set(RegisterKey key, ReadOnlySpan<byte> value)
    {
        var name = NameOf(key);
        var hash = key.GetHashCode();
        var index = IndexOf(name, hash);
        // Memory first: if an allocation fails, no entry may point beyond the contents.
        var needed = _length + name.Length + value.Length;
        if (needed > _contents.Length)
            Array.Resize(ref _contents, Math.Max(needed, 2 * _contents.Length));
        if (index < 0)
        {
            if (_count == _entries.Length)
                Grow();
            index = _count++;
            _entries[index] = new Entry { Hash = hash, NameLength = name.Length };
            Link(index);
        }
        ref var entry = ref _entries[index];
        if (entry.ValueLength < value.Length)
        {
            (entry.Start, _length) = (_length, needed);
            name.CopyTo(_contents.AsSpan(entry.Start));
        }
        entry.ValueLength = value.Length;
        value.CopyTo(_contents.AsSpan(entry.Start + name.Length));
    }

    public void Clear()
    {
        Array.Clear(_newest);
        (_count, _length) = (0, 0);
    }

    private static ReadOnlySpan<byte> NameOf(RegisterKey key) => MemoryMarshal.AsBytes(key.Value.AsSpan());

    private ReadOnlySpan<byte> ValueOf(in Entry entry) => _contents.AsSpan(entry.Start + entry.NameLength, entry.ValueLength);

    private int IndexOf(ReadOnlySpan<byte> name, int hash)
    {
        var bucket = _newest[BucketOf(hash)];
        if ((bucket & FilterOf(hash)) == 0)
            return -1;
        for (var number = bucket >> FilterBits; number > 0; number = _entries[number - 1].Older)
        {
            ref readonly var entry = ref _entries[number - 1];
            if (entry.Hash == hash && _contents.AsSpan(entry.Start, entry.NameLength).SequenceEqual(name))
                return number - 1;
        }
        return -1;
    }

    private void Grow()
    {
        Array.Resize(ref _entries, 2 * _count);
        _newest = new int[_entries.Length];
        for (var index = 0; index < _count; index++)
            Link(index);
    }

    private void Link(int index)
    {
        ref var newest = ref _newest[BucketOf(_entries[index].Hash)];
        _entries[index].Older = newest >> FilterBits;
        newest = checked((index + 1) * (1 << FilterBits)) | (byte)newest | FilterOf(_entries[index].Hash);
    }

    private static int FilterOf(int hash) => 1 << (hash >>> 29);

    private int BucketOf(int hash) => hash & (_newest.Length - 1);

    private struct Entry
    {
        public int Hash,
            Start,
            NameLength,
            ValueLength,
            Older;
    }
}
