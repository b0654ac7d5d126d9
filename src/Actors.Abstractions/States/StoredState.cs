namespace Actors;

/// <summary>One version of a grain's state, as it is stored.</summary>
/// <param name="Id">The grain, the state and the storage.</param>
/// <param name="ETag">Names the version. The grain sees the same ETag.</param>
/// <param name="Size">The length of the serialized state in bytes.</param>
/// <param name="Bytes">The serialized state: JSON, unless the storage has another serializer. Null if the state is damaged.</param>
public record StoredState(GrainStateId Id, string ETag, int Size, ReadOnlyMemory<byte>? Bytes)
{
    /// <summary>The same in all versions from the creation of the state until it is cleared; null if it is unknown.</summary>
    internal uint? Lineage { get; init; }

    /// <summary>The form of the serializer that wrote the version; null if it is unknown.</summary>
    internal int? Form { get; init; }

    /// <summary>Whether both have the same class, id, ETag and size, and the same memory as their bytes.</summary>
    public virtual bool Equals(StoredState? other) =>
        EqualityContract == other?.EqualityContract && (Id, ETag, Size, Bytes).Equals((other.Id, other.ETag, other.Size, other.Bytes));

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Id, ETag);
}

/// <summary>One version of a grain's state, as an object.</summary>
/// <typeparam name="T">The class of the state.</typeparam>
public sealed record StoredState<T> : StoredState
{
    private readonly Lazy<T> _state;

    /// <param name="stored">The version.</param>
    /// <param name="read">Makes the object, when <see cref="State"/> is first used.</param>
    public StoredState(StoredState stored, Func<T> read)
        : base(stored) => _state = new(read);

    /// <summary>The state. It is read when it is first used, so a state that does not fit the class ends no list.</summary>
    /// <exception cref="InvalidDataException">The state does not fit the class, or is damaged.</exception>
    public T State => _state.Value;

    /// <summary>For messages. It does not read <see cref="State"/>.</summary>
    public override string ToString() => $"{Id}, ETag {ETag}, {Size} bytes";
}

/// <summary>A part of a list of states.</summary>
/// <param name="States">The states. There may be fewer than the limit, or none, although more follow.</param>
/// <param name="Next">The token for the next page; null if this is the last one. It does not expire.</param>
/// <param name="Nameless">How many states this page has passed that may belong to the list or not. Release 0.4 stored only a hash of a name
/// that has more than 400 characters when percent-encoded. Such a state gets its name when its grain next reads it.</param>
public sealed record StatePage(IReadOnlyList<StoredState> States, string? Next, int Nameless = 0);

/// <summary>The result of a count of states.</summary>
/// <param name="States">Their number.</param>
/// <param name="Bytes">The sum of their <see cref="StoredState.Size"/>.</param>
/// <param name="Nameless">See <see cref="StatePage.Nameless"/>.</param>
public sealed record StateCount(long States, long Bytes, long Nameless);
