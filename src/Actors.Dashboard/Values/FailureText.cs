using System.Net.Sockets;

namespace Actors.Dashboard.Values;

/// <summary>Says why a page has no answer. The exceptions of an outage name slots, ballots and messages, and advise programmers.</summary>
internal static class FailureText
{
    public const string Advice = "This silo may have no quorum: see the cluster page.";

    /// <param name="exception">The failure.</param>
    /// <param name="advice">What a visitor can do about an outage.</param>
    public static string Of(Exception exception, string advice = Advice) =>
        exception switch
        {
            AggregateException { InnerException: { } first } => Of(first, advice),
            NoQuorumException { LacksRoom: true } => "Too few nodes have room on their disks: see the cluster page.",
            NoQuorumException => $"Too few nodes answer. {advice}",
            UnknownOutcomeException { IsOverloaded: true } => "The cluster is overloaded. Try again later.",
            RegisterException or TimeoutException or OperationCanceledException => $"The cluster has not answered in time. {advice}",
            ObjectDisposedException => "This silo is stopping: see the cluster page of another silo.",
            OrleansException or HttpRequestException or HttpIOException or SocketException => $"A silo does not answer. {advice}",
            ArgumentException { ParamName: { } name } => exception.Message.Replace($" (Parameter '{name}')", ""),
            _ => exception.Message,
        };
}
