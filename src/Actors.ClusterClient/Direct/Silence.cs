using System.Net;
using System.Net.Sockets;
using Actors.Runtime;

namespace Actors.ClusterClient.Direct;

/// <summary>Says why a node does not answer: its name, a refusal, a timeout or a certificate.</summary>
internal static class Silence
{
    public const string Stranger = "Another node or program answers at its address";

    /// <summary>The reason for a failed call, on one line and without a period.</summary>
    public static string ReasonOf(Exception failure) =>
        failure switch
        {
            TimeoutException or OperationCanceledException => "Timeout",
            SocketException { SocketErrorCode: SocketError.ConnectionRefused } => "Connection refused",
            HttpIOException { HttpRequestError: HttpRequestError.ResponseEnded } => "Connection closed",
            HttpRequestException { StatusCode: HttpStatusCode.MisdirectedRequest } => Stranger,
            { InnerException: { } cause } => ReasonOf(cause),
            _ => failure.Message.Split('\n')[0].TrimEnd().TrimEnd('.'),
        };

    /// <summary>A silent node for a list, as in "n2 (Connection refused)". A call that has not failed yet is overdue.</summary>
    public static string WithReason(this PaxosNode caller, string node) =>
        $"{node} ({ReasonOf(caller.FailureOf(node) ?? new TimeoutException())})";

    /// <summary>The error for a step of connecting that has taken too long.</summary>
    public static SocketException Timeout(string step, TimeSpan timeout) =>
        new((int)SocketError.TimedOut, $"Timeout: no {step} within {timeout.TotalSeconds:0.##} s");
}
