namespace Actors;

/// <summary>A call on a register ended without an answer. If it proposed, the proposal may yet win.</summary>
/// <param name="fact">What happened.</param>
/// <param name="advice">What a caller of this library can do next; empty if there is nothing more to say.</param>
/// <param name="inner">The cause.</param>
[GenerateSerializer, Alias("actors.register-exception")]
public abstract class RegisterException(string fact, string advice, Exception? inner) : Exception($"{fact} {advice}".TrimEnd(), inner)
{
    [Id(0)]
    private readonly string? _fact = advice.Length == 0 ? null : fact;

    /// <summary>The message with other advice, for callers of a feature that is built on registers and has its own names.</summary>
    /// <param name="other">Replaces the library's advice. Unused if there is none.</param>
    public string Advising(string other) => _fact is null ? Message : $"{_fact} {other}";
}

/// <summary>Fewer acceptors than a quorum answer, or have room on their disks: try again, with the same proposal id, when more nodes
/// do.</summary>
[GenerateSerializer, Alias("actors.no-quorum-exception")]
public sealed class NoQuorumException(string fact, string advice = "", Exception? inner = null) : RegisterException(fact, advice, inner)
{
    /// <summary>Whether the disks are the cause.</summary>
    [Id(0)]
    internal bool LacksRoom { get; init; }
}

/// <summary>The deadline passed while the answer was open: ask again, with the same proposal id.</summary>
[GenerateSerializer, Alias("actors.unknown-outcome-exception")]
public sealed class UnknownOutcomeException(string fact, string advice = "", Exception? inner = null)
    : RegisterException(fact, advice, inner)
{
    /// <summary>Whether the call was shed because the cluster is overloaded. This attempt has sent nothing: retry after a pause.</summary>
    [Id(0)]
    public bool IsOverloaded { get; private init; }

    /// <summary>Whether later writes hide the outcome. This write cannot take effect any more.</summary>
    [Id(1)]
    internal bool IsSuperseded { get; init; }

    internal static UnknownOutcomeException Overloaded(string subject) =>
        new($"{subject}: the cluster is overloaded, so this attempt was not sent.", "Retry after a pause, or reduce the load.")
        {
            IsOverloaded = true,
        };

    internal static UnknownOutcomeException ShortOfMemory(string subject, Exception? cause) =>
        new($"{subject} is unchanged: this silo is short of memory.", "Retry after a pause, or give the silo more memory.", cause)
        {
            IsOverloaded = true,
        };
}
