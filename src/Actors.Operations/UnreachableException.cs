namespace Actors.Operations;

/// <summary>No node can be reached. Nothing was asked, or it is not known whether it was.</summary>
internal sealed class UnreachableException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>The HTTP address that does not answer; null if it was another one.</summary>
    public Uri? Address { get; private init; }

    /// <summary>Whether the certificate of the node, or this caller's, was refused.</summary>
    public bool IsUntrusted => InnerException is HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError };

    /// <summary>The HTTP of a node does not answer.</summary>
    public static UnreachableException At(Uri? address, Exception exception) =>
        new($"{address?.GetLeftPart(UriPartial.Authority)} does not answer: {ReasonOf(exception.GetBaseException())}.", exception)
        {
            Address = address,
        };

    private static string ReasonOf(Exception cause) =>
        cause is HttpIOException { HttpRequestError: HttpRequestError.ResponseEnded } ? "Connection closed" : cause.Message.TrimEnd('.');
}
