using System.Text;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Listing;

/// <summary>Finds the keys of <see cref="RangeKind.Splits"/> by bisection, one character after another. It reads no row.</summary>
internal sealed class RangeSplits(IRegisterStore store, RangeRequest request)
{
    /// <summary>Ends the search inside a block, which no key divides.</summary>
    private const int ProbesMax = 1000;

    private const char AsciiEnd = '\u0080',
        FirstSurrogate = '\uD800';

    private readonly List<KeyValuePair<RegisterKey, AcceptorState>> _splits = [];
    private readonly double _share = 1.0 / request.RowsMax;
    private double _passed;
    private int _probes;

    /// <exception cref="StoreException">The store is closed.</exception>
    public StorePage Read()
    {
        Bisect(request.Prefix, ('\0', 0), (FirstSurrogate, 1));
        return new(_splits, null);
    }

    /// <summary>Splits the keys whose character after a stem is between two bounds. A bound has the share that precedes it.</summary>
    private void Bisect(string stem, (char Next, double Share) first, (char Next, double Share) end)
    {
        if (end.Share - first.Share <= _share || _probes >= ProbesMax || Encoding.UTF8.GetByteCount(stem) > SlotKey.LogBytesMax)
            return;
        if (end.Next == first.Next + 1)
        {
            Bisect(stem + first.Next, ('\0', first.Share), (FirstSurrogate, end.Share));
            return;
        }
        var next = first.Next < AsciiEnd && end.Next > AsciiEnd ? AsciiEnd : (char)((first.Next + end.Next) / 2);
        var key = new RegisterKey(stem + next);
        var share = Math.Clamp(ShareBefore(key), first.Share, end.Share);
        Bisect(stem, first, (next, share));
        if (share - _passed >= _share / 2 && share < 1)
        {
            _splits.Add(new(key, AcceptorState.Initial));
            _passed = share;
        }
        Bisect(stem, (next, share), end);
    }

    private double ShareBefore(RegisterKey key)
    {
        if (request.After?.CompareTo(key) >= 0)
            return 0;
        _probes++;
        return 1 / request.TimesLargerThan(key, store) ?? 0;
    }
}
