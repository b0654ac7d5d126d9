namespace Actors.Operations;

/// <summary>A background job of a node, such as a scrub or a catch-up. The texts are for people, and may change in any release.</summary>
public sealed record BackgroundJobStatus
{
    /// <summary>What the job does.</summary>
    public required string Name { get; init; }

    /// <summary>How far the job has come, or what it waits for.</summary>
    public required string Progress { get; init; }

    /// <summary>Why the last attempt has failed; null after a success. The node retries by itself.</summary>
    public string? LastError { get; init; }
}
