using Actors.Bench.Storage;
using Orleans.Placement;

namespace Actors.Bench.Overload;

internal interface ILoadedGrain : IGrainWithIntegerKey
{
    Task WriteAsync(int length, bool deactivates);
}

internal interface IRemindedGrain : IGrainWithIntegerKey
{
    /// <summary>Sets a reminder whose tick writes the state, and deactivates.</summary>
    Task RemindAsync(DateTime at);
}

/// <summary>Keeps its state in the storage that the silo measures.</summary>
[PreferLocalPlacement]
internal sealed class LoadedGrain : Grain, ILoadedGrain
{
    private readonly IPersistentState<StoredValue> _state;

    public LoadedGrain(IPersistentStateFactory states, SiloSettings silo) =>
        _state = states.Create<StoredValue>(GrainContext, new PersistentStateAttribute("value", silo.Overloaded));

    public Task WriteAsync(int length, bool deactivates)
    {
        if (deactivates)
            DeactivateOnIdle();
        _state.State.Value = StoringGrains.RandomText(length);
        return _state.WriteStateAsync();
    }
}

[KeyPlacement]
internal sealed class RemindedGrain(
    [PersistentState("value", StoringGrains.WriteOnce)] IPersistentState<StoredValue> state,
    SiloOverload load
) : Grain, IRemindedGrain, IRemindable
{
    public async Task RemindAsync(DateTime at)
    {
        var due = at - DateTime.UtcNow;
        await this.RegisterOrUpdateReminder("due", due > TimeSpan.Zero ? due : TimeSpan.Zero, TimeSpan.FromDays(1));
        DeactivateOnIdle();
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        state.State.Value = StoringGrains.RandomText(1000);
        await state.WriteStateAsync();
        load.TickOf(this.GetPrimaryKeyLong()).TrySetResult();
    }
}
