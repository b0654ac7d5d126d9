using System.Net.Sockets;
using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors.Infrastructure;

/// <summary>Tells the failures that need a stack trace from the failures that their message explains.</summary>
internal static class Bugs
{
    private const string Mark = "actors.expected";

    /// <summary>Marks an exception of a general type as a refusal that its message explains.</summary>
    public static T Expected<T>(this T exception)
        where T : Exception
    {
        exception.Data[Mark] = true;
        return exception;
    }

    /// <summary>False for failures of the network, the disk and the input, for a stop, and for this library's own refusals.</summary>
    public static bool IsBug(this Exception exception) =>
        exception switch
        {
            InvariantException => true,
            AggregateException several => several.InnerExceptions.Any(IsBug),
            OperationCanceledException or TimeoutException or ObjectDisposedException or OrleansException => false,
            IOException or HttpRequestException or SocketException or UnauthorizedAccessException => false,
            InvalidDataException or JsonException => false,
            _ => !exception.Data.Contains(Mark) && exception.GetType().Namespace?.Split('.') is not ["Actors", ..],
        };
}
