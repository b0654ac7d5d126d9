using System.Net;
using System.Net.Sockets;

namespace Actors.Runtime;

/// <summary>Says why a node does not answer: its name, a refusal, a timeout or a certificate.</summary>
internal static class Silence
{
    public const string Stranger = "Another node or program answers at its address";

    /// <summary>The reason for a failed call, on one line and without a period.</summary>
    public static string ReasonOf(Exception failure) =>
        failure switch
        {
            TimeoutException or OperationCanceledException => "Timeout",
            HttpProtocolException when failure.Message.Contains(nameof(SocketsHttpHandler.KeepAlivePingDelay), StringComparison.Ordinal) =>
                "Timeout",
            SocketException { SocketErrorCode: SocketError.ConnectionRefused } => "Connection refused",
            HttpIOException { HttpRequestError: HttpRequestError.ResponseEnded } => "Connection closed",
            HttpRequestException { StatusCode: HttpStatusCode.MisdirectedRequest } => Stranger,
            { InnerException: { } cause } => ReasonOf(cause),
            _ => failure.Message.Split('\n')[0].TrimEnd().TrimEnd('.'),
        };

    /// <summary>The error for a step of connecting that has taken too long.</summary>
    public static SocketException Timeout(string step, TimeSpan timeout) =>
        new((int)SocketError.TimedOut, $"Timeout: no {step} within {timeout.TotalSeconds:0.##} s");
}
