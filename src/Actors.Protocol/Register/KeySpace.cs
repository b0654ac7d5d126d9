namespace Actors.Protocol.Register;

/// <summary>
/// The rule for names of registers: it tells which code may write which register. Any code may read all. The types that make system keys
/// (<see cref="SlotKey"/> and those for the nodes' identity) take their prefixes from here, so this rule covers every such key.
/// </summary>
public sealed class KeySpace
{
    /// <summary>Slots of logs: see <see cref="SlotKey"/>.</summary>
    public const string Log = "log/";

    /// <summary>Local records of nodes: see <see cref="SlotKey.FloorKey"/>.</summary>
    public const string LogFloor = "log-floor/";

    /// <summary>What identifies a node.</summary>
    public const string Node = "node/";

    /// <summary>What all nodes of a cluster agree on.</summary>
    public const string Cluster = "cluster/";

    /// <summary>The configurations of the cluster.</summary>
    public const string Config = "config/";

    /// <summary>Whether the next format may begin.</summary>
    public const string Format = "format/";

    /// <summary>Reserved for later versions.</summary>
    public const string Bucket = "bucket/";

    /// <inheritdoc cref="Bucket"/>
    public const string Membership = "membership/";

    /// <inheritdoc cref="Bucket"/>
    public const string Future = "system/";

    /// <summary>Which of the silos that start together joins next.</summary>
    public const string Turns = Future + "turns/";

    /// <summary>The log with all versions of a cluster's membership table.</summary>
    public static string MembershipLog(string clusterId) => Membership + clusterId;

    private static readonly string[] SystemPrefixes =
    [
        Log,
        LogFloor,
        Node,
        Cluster,
        Config,
        Format,
        Bucket,
        Membership,
        Future,
        Log + Membership,
    ];

    private readonly string[] _owned;

    /// <param name="owned">The prefixes that the application's own code writes. Each ends with '/', and none is a system prefix.</param>
    /// <exception cref="ArgumentException">A prefix is invalid.</exception>
    public KeySpace(params IEnumerable<string> owned)
    {
        _owned = [.. owned];
        foreach (var prefix in _owned)
            if (prefix.Length < 2 || prefix[^1] != '/' || KindOfAny(new RegisterKey(prefix)) != KeyKind.Free)
                throw new ArgumentException(
                    $"'{prefix}' is not a prefix that an application can own: it must end with '/' and not begin with one of {SystemText}.",
                    nameof(owned)
                );
    }

    /// <summary>All prefixes that no application may write.</summary>
    public static IReadOnlyList<string> System => SystemPrefixes;

    /// <summary>The prefixes that the application's own code writes.</summary>
    public IReadOnlyList<string> Owned => _owned;

    private static string SystemText => string.Join(", ", SystemPrefixes.Take(SystemPrefixes.Length - 1));

    /// <summary>The kind of a name if no application owns any prefix.</summary>
    public static KeyKind KindOfAny(RegisterKey key) =>
        key.Value.AsSpan(0, key.Value.IndexOf('/') + 1) switch
        {
            Node or Cluster or Config or Format or Bucket or Membership or Future => KeyKind.Identity,
            Log when key.Value.StartsWith(Log + Membership, StringComparison.Ordinal) => KeyKind.Identity,
            Log or LogFloor => KeyKind.System,
            _ => KeyKind.Free,
        };

    /// <summary>Whether a lease may depend on the register: it is neither the application's own, nor a grain's state.</summary>
    internal static bool MayHoldLease(RegisterKey key) => !SlotKey.IsOfGrain(key) && KindOfAny(key) != KeyKind.Free;

    /// <summary>Refuses a key that no application may write.</summary>
    /// <exception cref="ArgumentException">It is a system key.</exception>
    public static void RequireWritable(RegisterKey key)
    {
        if (ProblemOf(key, KindOfAny(key)) is { } problem)
            throw new ArgumentException(problem, nameof(key));
    }

    /// <summary>The kind of a name.</summary>
    public KeyKind KindOf(RegisterKey key) =>
        KindOfAny(key) is var kind && kind == KeyKind.Free && BeginsWithOne(key, _owned) ? KeyKind.Owned : kind;

    /// <summary>Why a public endpoint must not write a key; null if it may.</summary>
    public string? ProblemOf(RegisterKey key) => ProblemOf(key, KindOf(key));

    private static string? ProblemOf(RegisterKey key, KeyKind kind) =>
        kind switch
        {
            KeyKind.Free => null,
            KeyKind.Owned => $"Register '{key}' belongs to the application, which alone writes it. It can be read. Choose another key.",
            _ => $"Register '{key}' belongs to the system: no caller writes keys that "
                + $"begin with one of {SystemText}. It can be read. Choose another key.",
        };

    private static bool BeginsWithOne(RegisterKey key, string[] prefixes)
    {
        foreach (var prefix in prefixes)
            if (key.Value.StartsWith(prefix, StringComparison.Ordinal))
                return true;
        return false;
    }
}

/// <summary>Tells which code may write a register, by its name: see <see cref="KeySpace"/>.</summary>
public enum KeyKind
{
    /// <summary>Every caller.</summary>
    Free,

    /// <summary>The application that has registered its prefix. The public endpoints of that application refuse it.</summary>
    Owned,

    /// <summary>The library: for a slot of a log, or for a prefix that is reserved for later versions.</summary>
    System,

    /// <summary>The nodes of the cluster, never a client: for what identifies nodes, and for what they agree on.</summary>
    Identity,
}
