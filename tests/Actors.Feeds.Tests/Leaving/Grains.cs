using Orleans.Concurrency;
using Orleans.EventSourcing;
using Orleans.Streams;
using Orleans.Transactions.Abstractions;

namespace Actors.Feeds.Tests;

public interface ITally : IGrainWithStringKey
{
    /// <summary>Returns the sum. With 0, it writes nothing.</summary>
    Task<int> AddAsync(int amount);
}

public interface IBox<T> : ITally;

[GenerateSerializer]
public sealed class Tally
{
    [Id(0)]
    public int Sum { get; set; }
}

/// <summary>Clears its state at the sum 0.</summary>
public abstract class Stored(IPersistentState<Tally> state) : Grain, ITally
{
    public async Task<int> AddAsync(int amount)
    {
        if (amount != 0)
            await ((state.State.Sum += amount) == 0 ? state.ClearStateAsync() : state.WriteStateAsync());
        return state.State.Sum;
    }
}

public sealed class Plain([PersistentState("tally")] IPersistentState<Tally> state) : Stored(state);

public sealed class Twin([PersistentState("tally")] IPersistentState<Tally> state) : Stored(state);

[GrainType("with/slash")]
public sealed class Slashed([PersistentState("slashed")] IPersistentState<Tally> state) : Stored(state);

public sealed class Box<T>([PersistentState("box")] IPersistentState<Tally> state) : Stored(state), IBox<T>;

/// <summary>Writes only when it deactivates.</summary>
public sealed class Late : Grain<Tally>, ITally
{
    public Task<int> AddAsync(int amount) => Task.FromResult(State.Sum += amount);

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) => WriteStateAsync();
}

[Reentrant]
public sealed class Account([TransactionalState("account")] ITransactionalState<Tally> state, ITransactionClient client) : Grain, ITally
{
    public async Task<int> AddAsync(int amount)
    {
        var sum = 0;
        await client.RunTransaction(TransactionOption.Create, async () => sum = await state.PerformUpdate(tally => tally.Sum += amount));
        return sum;
    }
}

public sealed class Journal : JournaledGrain<Tally, Tally>, ITally
{
    public async Task<int> AddAsync(int amount)
    {
        RaiseEvent(new Tally { Sum = amount });
        await ConfirmEvents();
        return State.Sum;
    }

    protected override void TransitionState(Tally state, Tally @event) => state.Sum += @event.Sum;
}

/// <summary>Its sum is the number of its subscriptions.</summary>
public sealed class Subscriber : Grain, ITally
{
    public async Task<int> AddAsync(int amount)
    {
        var stream = this.GetStreamProvider("events").GetStream<int>("news", this.GetPrimaryKeyString());
        if (amount > 0)
            await stream.SubscribeAsync((_, _) => Task.CompletedTask);
        return (await stream.GetAllSubscriptionHandles()).Count;
    }
}
