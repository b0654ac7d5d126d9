namespace Actors.Bench.Storage;

/// <summary>The measured grains, by the way in which they store a value.</summary>
internal static class StoringGrains
{
    /// <summary>The names of grain types and storages alike.</summary>
    public const string Registers = "registers",
        WriteOnce = "write-once",
        Replicated = "replicated",
        Postgres = "postgres",
        Redis = "redis",
        Valkey = "valkey";

    /// <summary>Large states are cut from it, because drawing each would take longer than storing it.</summary>
    private static readonly Lazy<string> s_random = new(() => LargeStates.NewValue(Random.Shared, 1 << 22));

    public static string RandomText(int length) => s_random.Value.Substring(Random.Shared.Next(s_random.Value.Length - length), length);

    public static TGrain Get<TGrain>(this IGrainFactory grains, string way, long key)
        where TGrain : IGrainWithIntegerKey =>
        grains.GetGrain<TGrain>(GrainId.Create(GrainType.Create(way), GrainIdKeyExtensions.CreateIntegerKey(key)));

    [KeyPlacement]
    internal abstract class StateGrain(IPersistentState<StoredValue> state) : Grain, IStateGrain
    {
        public virtual Task StoreAsync(string value)
        {
            state.State.Value = value;
            return state.WriteStateAsync();
        }

        public async Task FillAsync(string[] values)
        {
            foreach (var value in values)
                await StoreAsync(value);
            DeactivateOnIdle();
        }

        public Task StoreRandomAsync(int length, bool deactivates)
        {
            var value = RandomText(length);
            return deactivates ? FillAsync([value]) : StoreAsync(value);
        }

        public async Task<int> MeasureAsync() => (await ReadAsync(deactivates: true)).Length;

        public Task<string> ReadAsync(bool deactivates)
        {
            if (deactivates)
                DeactivateOnIdle();
            return Task.FromResult(state.State.Value);
        }
    }

    [GrainType(WriteOnce)]
    internal sealed class WriteOnceGrain([PersistentState("value", WriteOnce)] IPersistentState<StoredValue> state) : StateGrain(state);

    [GrainType(Replicated)]
    internal sealed class ReplicatedGrain([PersistentState("value", Replicated)] IPersistentState<StoredValue> state) : StateGrain(state);

    [GrainType(Postgres)]
    internal sealed class PostgresGrain([PersistentState("value", Postgres)] IPersistentState<StoredValue> state) : StateGrain(state);

    [GrainType(Redis)]
    internal sealed class RedisGrain([PersistentState("value", Redis)] IPersistentState<StoredValue> state) : StateGrain(state);

    [GrainType(Valkey)]
    internal sealed class ValkeyGrain([PersistentState("value", Valkey)] IPersistentState<StoredValue> state, ValkeyConnection valkey)
        : StateGrain(state)
    {
        public override async Task StoreAsync(string value)
        {
            await base.StoreAsync(value);
            await valkey.SyncAsync();
        }
    }

    /// <summary>Decides a fresh register for each value: the least that a durable write can cost in a grain.</summary>
    [GrainType(Registers)]
    [KeyPlacement]
    internal sealed class DecidingGrain(IRegisters registers) : Grain, IStoringGrain
    {
        private readonly string _prefix = Guid.NewGuid().ToString("n")[..16];
        private long _index;

        public Task StoreAsync(string value) => registers.WriteOnce<string>($"{_prefix}-{_index++}").TryInitializeAsync(value);
    }
}
