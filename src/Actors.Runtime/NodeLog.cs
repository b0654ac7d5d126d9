using Microsoft.Extensions.Logging;

namespace Actors.Runtime;

/// <summary>The log messages of a node.</summary>
internal static partial class NodeLog
{
    [LoggerMessage(Message = "Node {Node}, incarnation {Incarnation}, store {StoreId}: replication factor {Acceptors}, nodes {Nodes}.")]
    public static partial void Started(
        this ILogger logger,
        LogLevel level,
        string node,
        long incarnation,
        Guid storeId,
        int acceptors,
        string nodes
    );

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} does not vote: {Problem}")]
    public static partial void Refuses(this ILogger logger, string node, string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} is being restored, and votes when the restore has ended.")]
    public static partial void Restores(this ILogger logger, string node);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A proposer of node {Node} failed, and has been restarted. Its open calls end with an unknown outcome."
    )]
    public static partial void ProposerRestarted(this ILogger logger, Exception exception, string node);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Node {Node} refused a message that violates the protocol. {Violation} "
            + "The sender is malicious or has a bug. Logged at most every 10 s."
    )]
    public static partial void Violated(this ILogger logger, string node, string violation);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} votes again.")]
    public static partial void VotesAgain(this ILogger logger, string node);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Node {Node} gets no votes from {Suspect} and continues without it. Check that {Suspect} runs, and read its log."
    )]
    public static partial void Suspected(this ILogger logger, string node, string suspect);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} gets votes from {Suspect} again.")]
    public static partial void Back(this ILogger logger, string node, string suspect);
}
