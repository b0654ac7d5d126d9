using System.Text.Json;
using Actors.Server.Calls;
using Actors.Server.Transport;

namespace Actors.Server.Membership;

/// <summary>Tells all other nodes when silos were last alive, and learns what they know. If a node does not answer, a later
/// exchange reaches it.</summary>
/// <param name="others">The other nodes.</param>
/// <param name="post">Posts a body to <see cref="Wire.Alive"/> of a node.</param>
/// <param name="heartbeats">The heartbeats to tell, which also takes those of other nodes.</param>
/// <param name="timeout">How long each node may take.</param>
internal sealed class HeartbeatExchange(
    Func<IEnumerable<string>> others,
    Func<string, byte[], CancellationToken, Task<byte[]>> post,
    Heartbeats heartbeats,
    TimeSpan timeout,
    TimeProvider time
)
{
    /// <summary>The name under which a sender tells the time of its own clock: only differences to it count. No
    /// silo has this name.</summary>
    private const string Now = "now";

    /// <param name="heartbeats">The heartbeats to tell.</param>
    /// <param name="now">The clock of this node.</param>
    public static byte[] Encode(Heartbeats heartbeats, DateTimeOffset now)
    {
        var told = heartbeats.Ages.ToDictionary(silo => silo.Key.ToParsableString(), silo => now.UtcDateTime - silo.Value);
        told.Add(Now, now.UtcDateTime);
        return JsonSerializer.SerializeToUtf8Bytes(told, WireJson.Default.DictionaryStringDateTime);
    }

    /// <param name="heartbeats">Takes the heartbeats.</param>
    /// <param name="told">The message of another node, with the time of its clock.</param>
    /// <param name="now">The clock of this node.</param>
    /// <exception cref="JsonException">The message is something else.</exception>
    public static void Note(Heartbeats heartbeats, byte[] told, DateTimeOffset now)
    {
        if (JsonSerializer.Deserialize(told, WireJson.Default.DictionaryStringDateTime) is not { } beats)
            return;
        var senders = beats.Remove(Now, out var shown) ? shown : now.UtcDateTime;
        foreach (var (silo, alive) in beats)
            heartbeats.Note(silo, senders - alive);
    }

    /// <summary>Ends when every node has answered, or at the timeout. Never throws, because a heartbeat is only a hint.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        Task exchanges = NodeCalls.AskAllAsync(others(), ExchangeAsync, timeout, time, cancellationToken);
        await exchanges.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<bool> ExchangeAsync(string node, CancellationToken cancellationToken)
    {
        Note(heartbeats, await post(node, Encode(heartbeats, time.GetUtcNow()), cancellationToken), time.GetUtcNow());
        return true;
    }
}
