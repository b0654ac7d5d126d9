using Actors.GrainState.Versions;
using Orleans.Storage;

namespace Actors.Server.Hosting;

/// <summary>Options of one grain storage in write-once registers.</summary>
public sealed class WriteOnceGrainStorageOptions : IStorageProviderSerializerOptions
{
    /// <summary>The maximum size of a serialized state in bytes, 1 byte to 16 MiB. Default: 16 MiB.</summary>
    /// <remarks>Writing a larger state throws <see cref="ArgumentException"/>, inside an <see cref="OrleansException"/>. Up to 64 KiB, a
    /// write takes one decision; each further 60 KiB take another one. A write of more than 1 MiB raises the notice
    /// <c>state-large</c>.</remarks>
    public int StateBytesMax { get; set; } = StateLog.StateBytesMax;

    /// <summary>Serializes the states. Default: the service of this type with the storage's name as its key, or else the silo's default
    /// serializer, which writes JSON.</summary>
    public IGrainStorageSerializer GrainStorageSerializer { get; set; } = null!;

    /// <summary>Classes that were renamed or moved since a state was stored: the former name, such as <c>Shop.CartState, Shop</c>, and the
    /// present class. Default: none.</summary>
    /// <remarks>Only states that have the name in their JSON need it: those of earlier builds, and values whose class is another than the
    /// declared one. The error of such a state tells the name. A serializer other than Orleans' JSON does not use it.</remarks>
    public IDictionary<string, Type> FormerNames { get; } = new Dictionary<string, Type>();

    /// <summary>Types in a state that System.Text.Json writes, such as <c>JsonElement</c> or an id with a converter of that library.
    /// Default: none.</summary>
    /// <remarks>A type stands for its derived types too. A write is refused if System.Text.Json would lose data of such a value. States
    /// that were stored before a type was added stay readable.</remarks>
    public ISet<Type> SystemTextJsonTypes { get; } = new HashSet<Type>();

    /// <summary>The name of another grain storage that the states migrate from: <c>docs/move.md</c> has the steps. Default: null, no
    /// migration.</summary>
    /// <remarks>Each state moves when it is first used, and the other storage gets a copy of each write.</remarks>
    public string? MoveFrom { get; set; }

    /// <summary>The time to live (TTL), 1 second to 36,500 days: a state that is not written for this time is cleared. Default: null,
    /// states do not expire.</summary>
    /// <remarks>It may be cleared later, never earlier. Reading a state does not extend its life. States that exist when the option is
    /// first set count from then. It cannot be combined with <see cref="MoveFrom"/>.</remarks>
    public TimeSpan? ExpireAfter { get; set; }

    /// <summary>The <see cref="GrainStorageSerializer"/> as the storage, its feeds and <see cref="IGrainStates"/> use it; null in a silo
    /// without our grain storage.</summary>
    internal Lazy<IGrainStorageSerializer>? Guarded { get; set; }
}
