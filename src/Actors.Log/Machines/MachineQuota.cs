namespace Actors.Log.Machines;

/// <summary>The most that a map or a lock service may hold. A change that would grow it beyond the quota is refused and has no effect; any
/// other change is made. The quota travels in each command, so all nodes judge a command alike, whatever their own quotas are.</summary>
/// <param name="Bytes"> The maximum size in bytes, 1 to 1 TiB. The size includes the bytes of values, 2 bytes for each character of text,
/// and <see cref="BytesPerKey"/> for each key. Default: 64 MiB. </param>
/// <param name="Keys">The maximum number of keys or locks, 1 to 100,000,000. Default: 100,000.</param>
public sealed record MachineQuota(long Bytes = MachineQuota.BytesDefault, int Keys = MachineQuota.KeysDefault)
{
    /// <summary>The default of <see cref="Bytes"/>: 64 MiB.</summary>
    public const long BytesDefault = 64 * 1024 * 1024;

    /// <summary>The default of <see cref="Keys"/>: 100,000.</summary>
    public const int KeysDefault = 100_000;

    /// <summary>What each key counts besides its text and its value: 256, about what it costs in memory.</summary>
    public const int BytesPerKey = 256;

    private const long BytesMax = 1L << 40;
    private const int KeysMax = 100_000_000;

    /// <summary>Both defaults.</summary>
    public static readonly MachineQuota Default = new();

    /// <summary>What is wrong with the quota, null if nothing is.</summary>
    public string? Problem() =>
        Bytes is < 1 or > BytesMax ? $"A quota must have 1 to {BytesMax} bytes; this one has {Bytes}."
        : Keys is < 1 or > KeysMax ? $"A quota must have 1 to {KeysMax} keys; this one has {Keys}."
        : null;

    /// <summary>What a text counts.</summary>
    internal static long SizeOf(string text) => sizeof(char) * text.Length;

    /// <summary>Whether a machine may grow or shrink in this way.</summary>
    internal bool Allows((long Bytes, int Keys) before, (long Bytes, int Keys) after) =>
        after.Bytes <= Math.Max(Bytes, before.Bytes) && after.Keys <= Math.Max(Keys, before.Keys);

    /// <summary>Whether a machine has 80 % of the bytes or of the keys.</summary>
    internal bool IsNear((long Bytes, int Keys) size) => 5 * size.Bytes >= 4 * Bytes || 5L * size.Keys >= 4L * Keys;

    /// <exception cref="ArgumentException">The quota is out of its range.</exception>
    internal MachineQuota Validated() => Problem() is { } problem ? throw new ArgumentException(problem, "quota") : this;
}
