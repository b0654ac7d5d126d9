using Actors.Bench.Load;
using Orleans.Placement;

namespace Actors.Bench.Storage;

/// <summary>The measured grains, by the way in which they store a value. Two thirds of each kind are on other silos than their callers:
/// Orleans' default goes by the load of the moment, and would place one kind better than the other.</summary>
internal static class StoringGrains
{
    /// <summary>The names of grain types and storages alike.</summary>
    public const string Registers = "registers",
        WriteOnce = "write-once",
        Memory = "memory",
        Redis = "redis";

    [RandomPlacement]
    internal abstract class StateGrain(IPersistentState<StoredValue> state) : Grain, IStoringGrain
    {
        public Task StoreAsync(string value)
        {
            state.State.Value = value;
            return state.WriteStateAsync();
        }
    }

    [GrainType(WriteOnce)]
    internal sealed class WriteOnceGrain([PersistentState("value", WriteOnce)] IPersistentState<StoredValue> state) : StateGrain(state);

    [GrainType(Memory)]
    internal sealed class MemoryGrain([PersistentState("value", Memory)] IPersistentState<StoredValue> state) : StateGrain(state);

    [GrainType(Redis)]
    internal sealed class RedisGrain([PersistentState("value", Redis)] IPersistentState<StoredValue> state) : StateGrain(state);

    /// <summary>Decides a fresh register for each value: the least that a durable write can cost in a grain.</summary>
    [GrainType(Registers)]
    [RandomPlacement]
    internal sealed class DecidingGrain(IRegisters registers) : Grain, IStoringGrain
    {
        private readonly Keys _keys = new();
        private long _index;

        public Task StoreAsync(string value) => registers.WriteOnce<string>(_keys.Key(0, _index++)).TryInitializeAsync(value);
    }
}
