using System.Text.Json;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Transport;

namespace Actors.Server.Backups;

/// <summary>The part of one node in restoring a backup.</summary>
/// <param name="registers">The running store of the application's registers.</param>
internal sealed class RestoreNode(Func<PaxosNode> registers)
{
    private const int IdBytes = 16;

    /// <summary>Whether this class answers an endpoint.</summary>
    public static bool Answers(string path) =>
        path is Wire.FindRestore or Wire.BeginRestore or Wire.RestorePage or Wire.VerifyRestored or Wire.EndRestore or Wire.OpenRestored;

    /// <summary>The body of <see cref="Wire.RestorePage"/> and <see cref="Wire.VerifyRestored"/>.</summary>
    public static byte[] Encode(Guid attempt, IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> page) =>
        [.. attempt.ToByteArray(), .. PageCodec.Encode(new StorePage(page, null))];

    /// <summary>Answers a request of another node, or of this one.</summary>
    /// <exception cref="InvalidOperationException">The store refuses.</exception>
    public async Task<byte[]> AnswerAsync(string path, byte[] asked)
    {
        var store = registers();
        switch (path)
        {
            case Wire.FindRestore:
                var found = await store.AskAcceptorsAsync(acceptors => acceptors.Restore.Find(IdOf(asked)));
                return JsonSerializer.SerializeToUtf8Bytes(found, WireJson.Default.RestoreRecord);
            case Wire.BeginRestore:
                var begun = WireJson.Read(asked, WireJson.Default.RestoreRecord);
                await store.DoAsync(acceptors => acceptors.Restore.Begin(begun.Backup, begun.Attempt, begun.IsDrill));
                break;
            case Wire.RestorePage:
                var (attempt, kept) = Decode(asked, store);
                await store.DoAsync(acceptors => acceptors.Restore.Take(attempt, kept));
                break;
            case Wire.VerifyRestored:
                var (verified, expected) = Decode(asked, store);
                await store.DoAsync(acceptors => acceptors.Restore.Verify(verified, expected));
                break;
            case Wire.EndRestore:
                await store.DoAsync(acceptors => acceptors.Restore.End(IdOf(asked)));
                break;
            default:
                await store.DoAsync(acceptors => acceptors.Restore.Open(IdOf(asked)));
                break;
        }
        return [];
    }

    /// <summary>The attempt, and this node's share of a page.</summary>
    private static (Guid Attempt, List<KeyValuePair<RegisterKey, AcceptorState>> Kept) Decode(byte[] asked, PaxosNode store)
    {
        var (attempt, page) = (new Guid(asked.AsSpan(0, IdBytes)), PageCodec.Decode(asked.AsSpan(IdBytes)));
        var (layout, own) = (store.Layout, store.Layout.IndexOf(store.Name));
        return (attempt, [.. page.Registers.Where(register => layout.Keeps(own, register.Key))]);
    }

    private static Guid IdOf(byte[] asked) => JsonSerializer.Deserialize(asked, WireJson.Default.Guid);
}
