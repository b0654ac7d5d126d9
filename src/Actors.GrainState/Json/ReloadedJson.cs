using System.Reflection.Metadata;
using Actors.GrainState.Json;
using Orleans.Storage;

[assembly: MetadataUpdateHandler(typeof(ReloadedJson))]

namespace Actors.GrainState.Json;

/// <summary>A serializer that is made anew after each hot reload, as by <c>dotnet watch</c>. It remembers the members of each class, and
/// would not store one that is added.</summary>
/// <param name="create">Makes it, and is told whether it replaces an earlier one.</param>
internal sealed class ReloadedJson(Func<bool, GuardedSerializer> create) : IGrainStorageSerializer
{
    private static int Reloads;

    private Made _made = new(Volatile.Read(ref Reloads), create(false));

    /// <summary>The serializer for the classes as they are now.</summary>
    public GuardedSerializer Present
    {
        get
        {
            var (made, reloads) = (_made, Volatile.Read(ref Reloads));
            return (made.Reloads == reloads ? made : _made = new(reloads, create(true))).Serializer;
        }
    }

    /// <summary>Reads a state with any serializer of a storage.</summary>
    /// <param name="writer">The <see cref="SerializerForm"/> that the version records; null if it records none.</param>
    public static T? Read<T>(IGrainStorageSerializer serializer, ReadOnlyMemory<byte> bytes, int? writer)
    {
        var (state, carried) = ReadCarrying<T>(serializer, bytes, writer);
        carried?.Warn();
        return state;
    }

    /// <summary>The same for a caller that may carry the members that the class lacks.</summary>
    /// <inheritdoc cref="GuardedSerializer.Deserialize" path="/returns"/>
    public static (T? State, CarriedMembers? Carried) ReadCarrying<T>(
        IGrainStorageSerializer serializer,
        ReadOnlyMemory<byte> bytes,
        int? writer
    ) =>
        serializer is ReloadedJson guarded
            ? guarded.Present.Deserialize<T>(new(bytes), writer is { } bits ? new SerializerForm(bits) : null)
            : (serializer.Deserialize<T>(new BinaryData(bytes)), null);

    /// <summary>The members that a write of a class would drop from a version. A version that the class cannot read has none.</summary>
    public static CarriedMembers? FindCarried<T>(IGrainStorageSerializer serializer, ReadOnlyMemory<byte> bytes, int? writer)
    {
        try
        {
            return serializer is ReloadedJson ? ReadCarrying<T>(serializer, bytes, writer).Carried : null;
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return null;
        }
    }

    /// <summary>Writes a state with any serializer of a storage.</summary>
    public static BinaryData Write<T>(IGrainStorageSerializer serializer, T? state, CarriedWrite? carried) =>
        serializer is ReloadedJson guarded ? guarded.Present.Inner.Serialize(state, carried) : serializer.Serialize(state);

    /// <summary>Called by a hot reload, which finds it by its name.</summary>
    public static void ClearCache(Type[]? _) => Interlocked.Increment(ref Reloads);

    /// <summary>The same, after all caches are cleared: a write in between may have seen the old members in those of reflection.</summary>
    public static void UpdateApplication(Type[]? types) => ClearCache(types);

    /// <inheritdoc/>
    public BinaryData Serialize<T>(T? input) => Present.Inner.Serialize(input);

    /// <inheritdoc/>
    public T? Deserialize<T>(BinaryData input) => Read<T>(this, input, writer: null);

    private sealed record Made(int Reloads, GuardedSerializer Serializer);
}
