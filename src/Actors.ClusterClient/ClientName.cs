using System.Globalization;
using Actors.Protocol.Node.Identity;

namespace Actors.ClusterClient;

/// <summary>The name of a client as a proposer: <c>client:</c>, a random UUID of 122 random bits, and the latest format that it reads. So
/// each batch tells that format. No node has such a name, because node names contain no ':'.</summary>
internal static class ClientName
{
    private const string Prefix = "client:";

    /// <summary>A name that no client has had before.</summary>
    public static string New() => $"{Prefix}{Guid.NewGuid():N}:{FormatRange.Present.Max}";

    /// <summary>The latest format that a client reads; 0 if its name does not tell.</summary>
    public static int FormatOf(string client) =>
        client.Split(':') is [_, _, var told] && int.TryParse(told, NumberStyles.None, CultureInfo.InvariantCulture, out var format)
            ? format
            : 0;

    /// <summary>Whether the proposer of this name is a client.</summary>
    public static bool Is(string proposer) => proposer.StartsWith(Prefix, StringComparison.Ordinal);
}
