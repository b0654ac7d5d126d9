namespace Actors.Protocol.Register;

/// <summary>The value of a register: bytes and their content type. An empty value is a value like any other.</summary>
public sealed class RegisterValue : IEquatable<RegisterValue>
{
    /// <summary>The greatest size of the bytes: 64 KiB.</summary>
    public const int MaxBytes = 64 * 1024;

    /// <summary>The bytes of a large grain state in each of its full parts.</summary>
    internal const int PartBytes = 60 * 1024;

    /// <summary>The greatest length of the content type in characters: 256.</summary>
    public const int MaxContentTypeLength = 256;

    /// <param name="bytes">At most <see cref="MaxBytes"/>. Do not change them afterwards.</param>
    /// <param name="contentType">A media type of printable ASCII, at most <see cref="MaxContentTypeLength"/> characters; empty if
    /// unknown.</param>
    /// <exception cref="ArgumentException">An argument is out of its range.</exception>
    public RegisterValue(ReadOnlyMemory<byte> bytes, string contentType)
    {
        ArgumentNullException.ThrowIfNull(contentType);
        if (bytes.Length > MaxBytes)
            throw new ArgumentException($"A register value has at most {MaxBytes} bytes; this one has {bytes.Length}.", nameof(bytes));
        if (ProblemOfContentType(contentType) is { } problem)
            throw new ArgumentException(problem, nameof(contentType));
        Bytes = bytes;
        ContentType = contentType;
    }

    /// <summary>What is wrong with a content type; null if nothing is. It may have at most <see cref="MaxContentTypeLength"/> characters of
    /// printable ASCII.</summary>
    public static string? ProblemOfContentType(string contentType) =>
        contentType.Length > MaxContentTypeLength || contentType.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? $"A content type has at most {MaxContentTypeLength} characters of printable ASCII."
            : null;

    /// <summary>The bytes.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>The media type that the proposer gave; empty if it gave none.</summary>
    public string ContentType { get; }

    /// <inheritdoc/>
    public bool Equals(RegisterValue? other) =>
        other is not null
        && (ReferenceEquals(this, other) || (ContentType == other.ContentType && Bytes.Span.SequenceEqual(other.Bytes.Span)));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as RegisterValue);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = new HashCode();
        hash.Add(ContentType);
        hash.AddBytes(Bytes.Span);
        return hash.ToHashCode();
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Bytes.Length} bytes of {(ContentType.Length == 0 ? "unknown type" : ContentType)}";
}
