using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>
/// The names of the logs that belong to grains. That of a state is <c>grains/{storage}/{state}/{grain}</c>, each part percent-encoded. A
/// name that is too long for a key becomes <c>grains/sha256/{hash}</c>. Then the first slot of the log <c>grain-names/{hash}</c> has the
/// name: in the state's own log, release 0.4 would take it for a version.
/// </summary>
internal static class GrainLogNames
{
    /// <summary>The greatest length of a name that is not hashed.</summary>
    public const int LengthMax = 400;

    public const string States = GrainLogKinds.States,
        HashedStates = States + Hashed,
        Fences = GrainLogKinds.Fences,
        Names = GrainLogKinds.Names;

    private const string Hashed = GrainLogKinds.Hashed,
        NameType = "application/vnd.actors.grain-name";

    /// <exception cref="ArgumentException">A name is not well-formed Unicode.</exception>
    public static string Of(GrainStateId id) => Shorten(States, WholeOf(id));

    /// <inheritdoc cref="Of(GrainStateId)" path="/exception"/>
    public static string FenceOf(GrainId grain) => Shorten(Fences, Fences + Escape(grain));

    /// <summary>The id of the grain in a slot of its fence; null if the name is hashed, or is none of a fence.</summary>
    public static string? GrainOfFence(RegisterKey key) =>
        SlotKey.TrySplit(key, out var log, out _)
        && log.StartsWith(Fences)
        && !log[Fences.Length..].Contains('/')
        && Uri.UnescapeDataString(log[Fences.Length..]) is var grain
        && grain.Contains('/')
            ? grain
            : null;

    /// <summary>Whether the name of a grain's fence is only a hash.</summary>
    /// <inheritdoc cref="Of(GrainStateId)" path="/exception"/>
    public static bool HasHashedFence(GrainId grain) => FenceOf(grain).StartsWith(Fences + Hashed, StringComparison.Ordinal);

    /// <summary>What the logs of one state name in one storage begin with, unless they are hashed.</summary>
    /// <inheritdoc cref="Of(GrainStateId)" path="/exception"/>
    public static string SectionOf(string storage, string state) => $"{States}{Escape(storage)}/{Escape(state)}/";

    /// <summary>The state in a log; null if its name is hashed, or is none of a state.</summary>
    public static GrainStateId? Parse(ReadOnlySpan<char> log)
    {
        Span<Range> parts = stackalloc Range[5];
        return
            log.StartsWith(States) && log.Split(parts, '/') == 4 && GrainId.TryParse(Uri.UnescapeDataString(log[parts[3]]), out var grain)
            ? new(grain, Uri.UnescapeDataString(log[parts[2]]), Uri.UnescapeDataString(log[parts[1]]))
            : null;
    }

    /// <summary>The log that has the name of a hashed log of a state; null for any other log.</summary>
    public static string? NameLogOf(ReadOnlySpan<char> log) =>
        log.StartsWith(HashedStates) && log[HashedStates.Length..] is var hash && !hash.Contains('/') ? string.Concat(Names, hash) : null;

    /// <summary>The value that names a state; null if not even a register can hold the name.</summary>
    public static RegisterValue? NameRecordOf(GrainStateId id) =>
        Encoding.UTF8.GetBytes(WholeOf(id)) is { Length: <= RegisterValue.MaxBytes } name ? new(name, NameType) : null;

    /// <summary>The state that a value names; null if it names none.</summary>
    public static GrainStateId? Parse(Proposal? name) =>
        name?.Value.ContentType == NameType ? Parse(Encoding.UTF8.GetString(name.Value.Bytes.Span)) : null;

    /// <summary>Escaping ill-formed text could give two names one form.</summary>
    /// <inheritdoc cref="Of(GrainStateId)" path="/exception"/>
    public static string Escape(string name) =>
        WellFormed.Problem("The name of a storage, a state or a grain", name) is { } problem
            ? throw new ArgumentException(problem, nameof(name))
            : Uri.EscapeDataString(name);

    private static string WholeOf(GrainStateId id) => SectionOf(id.Storage, id.State) + Escape(id.Grain);

    private static string Escape(GrainId grain) =>
        Utf8.IsValid(grain.Key.AsSpan())
            ? Escape(grain.ToString())
            : throw new ArgumentException($"The key of grain {grain} is not well-formed UTF-8.", nameof(grain));

    private static string Shorten(string kind, string name) =>
        name.Length > LengthMax ? $"{kind}{Hashed}{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)))}" : name;
}
