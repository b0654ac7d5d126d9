namespace Actors.Operations;

/// <summary>A node does not do what this caller asks for.</summary>
/// <param name="message">Why.</param>
/// <param name="isOfOneNode">Whether another node may do it.</param>
internal sealed class RefusedException(string message, bool isOfOneNode = false) : Exception(message)
{
    public bool IsOfOneNode { get; } = isOfOneNode;

    /// <summary>Whether the node lacks the route or the subject of the request.</summary>
    public bool IsNotFound { get; init; }
}
