using System.Net;
using Actors.Runtime;
using Orleans.Runtime.Messaging;

namespace Actors.Server.Calls;

/// <summary>The answer of a node or guest, or the failure of the call. A failed call may still take effect.</summary>
internal readonly record struct Reply<T>(string Node, T? Value, Exception? Failure = null)
{
    /// <summary>The failure as a sentence that names the node; null if the node has answered.</summary>
    public string? Problem => Failure is null ? null : NodeCalls.ReasonOf(Node, Failure);
}

/// <summary>Asks nodes or guests, by any transport. Each call has a timeout, each failure becomes a <see cref="Reply{T}"/>, and only the
/// caller's cancellation throws. <see cref="QuorumCalls"/> waits for fewer than all replies.</summary>
internal static class NodeCalls
{
    /// <summary>Asks all nodes at once, and returns their replies in the same order.</summary>
    public static Task<Reply<T>[]> AskAllAsync<T>(
        IEnumerable<string> nodes,
        Func<string, CancellationToken, Task<T>> ask,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    ) => Task.WhenAll(nodes.Select(node => AskAsync(node, token => ask(node, token), timeout, time, cancellationToken)));

    /// <param name="ask">Makes the call. Its token is cancelled when the answer is no longer awaited.</param>
    public static async Task<Reply<T>> AskAsync<T>(
        string node,
        Func<CancellationToken, Task<T>> ask,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var abandoned = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            var call = ask(abandoned.Token);
            call.Ignore();
            return new(node, await call.WaitForAnswerAsync(timeout, time, cancellationToken).ConfigureAwait(false));
        }
        catch (Exception exception)
        {
            abandoned.Cancel();
            cancellationToken.ThrowIfCancellationRequested();
            return new(node, default, exception);
        }
    }

    /// <summary>Makes a call without a result, and returns whether the node has confirmed it.</summary>
    public static async Task<bool> TellAsync(string node, Func<CancellationToken, Task> tell, TimeSpan timeout, TimeProvider time)
    {
        return (await AskAsync(node, ConfirmAsync, timeout, time, CancellationToken.None).ConfigureAwait(false)).Value;

        async Task<bool> ConfirmAsync(CancellationToken token)
        {
            await tell(token).ConfigureAwait(false);
            return true;
        }
    }

    /// <summary>The answers by node, without the failures.</summary>
    public static Dictionary<string, T> Answers<T>(this IEnumerable<Reply<T>> replies) =>
        replies.Where(reply => reply.Failure is null).ToDictionary(reply => reply.Node, reply => reply.Value!);

    /// <summary>The problems of all failed calls, as one text.</summary>
    public static string Problems<T>(this IEnumerable<Reply<T>> replies) =>
        string.Join(" ", replies.Select(reply => reply.Problem).OfType<string>().Order(StringComparer.Ordinal));

    /// <summary>Whether a call has failed without any answer of the node.</summary>
    public static bool IsSilence(Exception? failure) =>
        failure
            is TimeoutException
                or HttpRequestException { StatusCode: null or HttpStatusCode.MisdirectedRequest }
                or ConnectionFailedException
                or (OrleansMessageRejectionException and not SiloUnavailableException);

    /// <summary>Why a call has failed, for people. Orleans' messages go on with the stack of another silo.</summary>
    public static string ReasonOf(string node, Exception failure)
    {
        var message = failure.Message.Split('\n')[0].TrimEnd();
        return IsSilence(failure) ? $"Node {node} does not answer ({CauseOf(failure)})."
            : message.Contains($"'{node}'", StringComparison.Ordinal) ? message
            : $"{node}: {message}";
    }

    /// <summary>Why a call has no answer, in a few words and without a period. Orleans' own messages have the addresses of silos, the whole
    /// request, and the names of further exceptions.</summary>
    public static string CauseOf(Exception failure) =>
        failure.GetBaseException() switch
        {
            SiloUnavailableException => "Its silo is not active",
            OrleansException => "Its silo cannot be reached",
            _ => Silence.ReasonOf(failure),
        };
}
