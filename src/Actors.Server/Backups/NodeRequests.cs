using Actors.Protocol.Node;
using Actors.Server.Clustering;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Backups;

/// <summary>Asks several nodes at once, this one among them.</summary>
/// <param name="node">This node.</param>
/// <param name="ask">Posts a request to another node: the name of the node, an endpoint of <see cref="BackupNode"/>, and the body.</param>
/// <param name="own">This node's own part.</param>
/// <param name="time">The clock.</param>
internal sealed class NodeRequests(
    string node,
    Func<string, string, byte[], CancellationToken, Task<byte[]>> ask,
    BackupNode own,
    TimeProvider time
)
{
    /// <summary>The time that a node has for an answer, if it is in no hurry.</summary>
    public static readonly TimeSpan AnswerMax = TimeSpan.FromSeconds(10);

    /// <summary>This node.</summary>
    public string Node => node;

    /// <summary>Asks some nodes.</summary>
    /// <returns>The answers by node, and what the other nodes have said instead.</returns>
    public async Task<(IReadOnlyDictionary<string, byte[]> Answers, IReadOnlyList<string> Problems)> AskAsync(
        IEnumerable<string> nodes,
        string path,
        byte[] body,
        TimeSpan patience,
        CancellationToken cancellationToken
    )
    {
        // This node works in the caller's thread, so the others are asked first.
        var all = await Task.WhenAll(nodes.OrderBy(other => other == node).Select(AskOneAsync));
        Array.Sort(all, (one, other) => string.CompareOrdinal(one.Node, other.Node));
        return (
            all.Where(one => one.Answer is not null).ToDictionary(one => one.Node, one => one.Answer!),
            [.. all.Select(one => one.Problem).OfType<string>()]
        );

        async Task<(string Node, byte[]? Answer, string? Problem)> AskOneAsync(string other)
        {
            try
            {
                var asked = other == node ? own.AnswerAsync(path, body) : ask(other, path, body, cancellationToken);
                return (other, await asked.WaitAsync(patience, time, cancellationToken), null);
            }
            catch (Exception exception) when (exception is HttpRequestException { StatusCode: null } or TimeoutException)
            {
                return (
                    other,
                    null,
                    $"{other} does not answer ({exception.Message.TrimEnd('.')}). Run the same command again once it does."
                );
            }
            catch (Exception exception) when (exception is HttpRequestException or BadHttpRequestException or StoreException)
            {
                return (other, null, $"{other}: {exception.Message}");
            }
        }
    }

    /// <summary>Asks all nodes.</summary>
    /// <exception cref="ClusteringException">Not all have answered.</exception>
    public async Task AskAllAsync(string path, byte[] body, CancellationToken cancellationToken)
    {
        var (_, problems) = await AskAsync(own.Layout.Nodes, path, body, AnswerMax, cancellationToken);
        if (problems.Count > 0)
            throw new ClusteringException(string.Join(" ", problems));
    }
}
