using System.Text;

namespace Actors.Protocol.Register;

/// <summary>The name of a register: 1 to <see cref="MaxBytes"/> bytes of UTF-8, compared byte by byte. A slash has no
/// special meaning.</summary>
public readonly record struct RegisterKey : IComparable<RegisterKey>
{
    /// <summary>The greatest length in UTF-8 bytes: 512.</summary>
    public const int MaxBytes = 512;

    /// <exception cref="ArgumentException">The name is empty, longer than <see cref="MaxBytes"/> bytes, or not
    /// well-formed Unicode.</exception>
    public RegisterKey(string value)
    {
        ArgumentNullException.ThrowIfNull(value);
        Value = Describe(value) is { } problem ? throw new ArgumentException(problem, nameof(value)) : value;
    }

    /// <summary>The name.</summary>
    public string Value { get; }

    /// <summary>Reads a key from its UTF-8 bytes.</summary>
    /// <exception cref="ArgumentException">The key is empty, too long, or not well-formed UTF-8.</exception>
    public static RegisterKey FromUtf8(ReadOnlySpan<byte> bytes) => new(StrictUtf8.Encoding.GetString(bytes));

    /// <summary>The order of the UTF-8 bytes, in which stores keep their registers.</summary>
    public int CompareTo(RegisterKey other)
    {
        ReadOnlySpan<char> own = Value,
            others = other.Value;
        var common = own.CommonPrefixLength(others);
        return common == own.Length || common == others.Length ? own.Length - others.Length : Rank(own[common]) - Rank(others[common]);

        // In UTF-16 alone, the characters that take two units sort before the last ones that take one.
        static int Rank(char unit) => char.IsSurrogate(unit) ? unit + 0x10000 : unit;
    }

    private static string? Describe(string value)
    {
        if (WellFormed.Problem("A register key", value) is { } problem)
            return problem;
        return Encoding.UTF8.GetByteCount(value) switch
        {
            0 => "A register key must not be empty.",
            > MaxBytes and var bytes => $"A register key has at most {MaxBytes} bytes of UTF-8; this one has {bytes}.",
            _ => null,
        };
    }

    /// <inheritdoc/>
    public override string ToString() => Value;
}
