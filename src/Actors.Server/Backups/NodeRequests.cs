using System.Runtime.ExceptionServices;
using Actors.Protocol.Node;
using Actors.Server.Calls;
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
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        // This node works in the caller's thread, so the others are asked first. A late request still has to arrive: it may end a backup.
        var replies = await NodeCalls.AskAllAsync(
            nodes.OrderBy(other => other == node),
            (other, _) => other == node ? own.AnswerAsync(path, body) : ask(other, path, body, cancellationToken),
            timeout,
            time,
            cancellationToken
        );
        Array.Sort(replies, (one, other) => string.CompareOrdinal(one.Node, other.Node));
        return (replies.Answers(), [.. replies.Select(ProblemOf).OfType<string>()]);
    }

    /// <summary>Asks all nodes.</summary>
    /// <exception cref="ClusteringException">Not all have answered.</exception>
    public async Task AskAllAsync(string path, byte[] body, CancellationToken cancellationToken)
    {
        var (_, problems) = await AskAsync(own.Layout.Nodes, path, body, AnswerMax, cancellationToken);
        if (problems.Count > 0)
            throw new ClusteringException(string.Join(" ", problems));
    }

    /// <summary>Invalid input and bugs in this node's own part keep their exceptions.</summary>
    private static string? ProblemOf(Reply<byte[]> reply)
    {
        if (reply.Failure is not (null or TimeoutException or HttpRequestException or BadHttpRequestException or StoreException))
            ExceptionDispatchInfo.Throw(reply.Failure);
        return NodeCalls.IsSilence(reply.Failure) ? $"{reply.Problem} Run the same command again once that node answers." : reply.Problem;
    }
}
