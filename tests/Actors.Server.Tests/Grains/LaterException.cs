namespace Actors.Server.Tests;

/// <summary><see cref="NoQuorumException"/> as a later version may have it.</summary>
[GenerateSerializer, Alias(Name)]
public sealed class LaterException(string fact, string advice) : RegisterException(fact, advice, null)
{
    /// <summary>As long as the real one.</summary>
    public const string Name = "actors.no-quorum-later-one";

    [Id(1)]
    public string? More { get; set; }
}
