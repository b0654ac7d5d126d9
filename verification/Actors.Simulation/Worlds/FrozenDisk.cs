using System.Buffers;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>The rows of a disk at one moment.</summary>
internal sealed class FrozenDisk(IReadOnlyDictionary<RegisterKey, AcceptorState> rows) : IStoreView
{
    private readonly KeyValuePair<RegisterKey, AcceptorState>[] _rows = [.. rows.OrderBy(row => row.Key)];

    public StorePage ReadPage(RegisterKey? after, int bytesMax)
    {
        var (page, bytes) = (new List<KeyValuePair<RegisterKey, AcceptorState>>(), 0);
        foreach (var row in _rows.SkipWhile(row => after?.CompareTo(row.Key) >= 0))
        {
            if (bytes >= bytesMax)
                return new(page, page[^1].Key);
            page.Add(row);
            bytes += PageCodec.SizeOf(row);
        }
        return new(page, null);
    }

    long? IStoreView.Scan(RegisterKey? after, RowVisitor visit)
    {
        foreach (var (key, state) in _rows.SkipWhile(row => after?.CompareTo(row.Key) >= 0))
        {
            var encoded = new ArrayBufferWriter<byte>();
            PaxosCodec.Write(encoded, state);
            if (!visit(Encoding.UTF8.GetBytes(key.Value), encoded.WrittenSpan))
                break;
        }
        return _rows.Length;
    }

    AcceptorState IStoreView.Read(RegisterKey key) => Array.Find(_rows, row => row.Key == key).Value ?? AcceptorState.Initial;

    public void Dispose() { }
}
