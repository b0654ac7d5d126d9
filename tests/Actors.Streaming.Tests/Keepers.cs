using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.DependencyInjection;
using Orleans.EventSourcing;
using Orleans.Placement;
using Orleans.Streams;
using Orleans.Streams.Core;
using Orleans.Transactions.Abstractions;

namespace Actors.Streaming.Tests;

/// <summary>A subscriber that stores a number. For each event, its <see cref="Probe"/> hears that number.</summary>
public interface IKeeper : IGrainWithStringKey
{
    const string Space = "kept";

    Task StoreAsync(int number);

    Task<int> ReadAsync();
}

public static class Keepers
{
    public static Probe ProbeOf(GrainId keeper) => Probe.Of($"{keeper}");

    public static Task ResumeAsync(this IKeeper keeper, IStreamSubscriptionHandleFactory handles) =>
        handles
            .Create<int>()
            .ResumeAsync(async (int _, StreamSequenceToken? _) => await ProbeOf(keeper.GetGrainId()).OnNextAsync(await keeper.ReadAsync()));
}

/// <summary>Only JSON can store it.</summary>
public sealed class Plain
{
    public int Number { get; set; }
}

[GenerateSerializer]
[SuppressMessage("Usage", "ORLEANS0004", Justification = "Applications have such classes.")]
public sealed class Marked
{
    [Id(0)]
    public int Number { get; set; }

    /// <summary>May hold what Orleans cannot serialize.</summary>
    [Id(1), Newtonsoft.Json.JsonIgnore]
    public object? Anything { get; set; }

    /// <summary>Orleans' serializer leaves it out without a word.</summary>
    public int WithoutId { get; set; }
}

public abstract class Keeper<TState> : Grain<TState>, IKeeper, IStreamSubscriptionObserver
{
    public Task StoreAsync(int number)
    {
        Set(number);
        return WriteStateAsync();
    }

    public Task<int> ReadAsync() => Task.FromResult(State is null ? -1 : Get());

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => this.ResumeAsync(handleFactory);

    protected abstract void Set(int number);

    protected abstract int Get();
}

[ImplicitStreamSubscription(IKeeper.Space), PreferLocalPlacement]
public sealed class PlainKeeper : Keeper<Plain>
{
    protected override void Set(int number) => State.Number = number;

    protected override int Get() => State.Number;
}

[ImplicitStreamSubscription(IKeeper.Space), PreferLocalPlacement]
public sealed class PolymorphicKeeper : Keeper<Marked>
{
    protected override void Set(int number) => (State.Number, State.Anything) = (number, new Plain());

    protected override int Get() => State.Number;
}

[ImplicitStreamSubscription(IKeeper.Space), PreferLocalPlacement]
public sealed class NestedKeeper : Keeper<List<Plain>>
{
    protected override void Set(int number) => State.Add(new() { Number = number });

    protected override int Get() => State.Sum(plain => plain.Number);
}

[ImplicitStreamSubscription(IKeeper.Space), PreferLocalPlacement]
public sealed class PartlyMarkedKeeper : Keeper<Marked>
{
    protected override void Set(int number) => State.WithoutId = number;

    protected override int Get() => State.WithoutId;
}

/// <summary>Writes one of its states only when it deactivates.</summary>
[ImplicitStreamSubscription(IKeeper.Space), PreferLocalPlacement]
public sealed class TwoStatesKeeper(
    [PersistentState("plain")] IPersistentState<Plain> plain,
    [PersistentState("marked")] IPersistentState<Marked> marked
) : Grain, IKeeper, IStreamSubscriptionObserver
{
    public Task StoreAsync(int number)
    {
        plain.State.Number = marked.State.WithoutId = number;
        return plain.WriteStateAsync();
    }

    public Task<int> ReadAsync() => Task.FromResult(Math.Min(plain.State.Number, marked.State.WithoutId));

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => this.ResumeAsync(handleFactory);

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        marked.WriteStateAsync(cancellationToken);
}

[ImplicitStreamSubscription(IKeeper.Space), PreferLocalPlacement]
public sealed class TransactionalKeeper([TransactionalState("number")] ITransactionalState<Marked> state)
    : Grain,
        IKeeper,
        IStreamSubscriptionObserver
{
    private ITransactionClient Transactions => ServiceProvider.GetRequiredService<ITransactionClient>();

    public Task StoreAsync(int number) =>
        Transactions.RunTransaction(TransactionOption.Create, () => state.PerformUpdate(marked => marked.Number = number));

    public async Task<int> ReadAsync()
    {
        var number = 0;
        await Transactions.RunTransaction(TransactionOption.Create, async () => number = await state.PerformRead(marked => marked.Number));
        return number;
    }

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => this.ResumeAsync(handleFactory);
}

[ImplicitStreamSubscription(IKeeper.Space), PreferLocalPlacement]
public sealed class JournaledKeeper : JournaledGrain<Marked, Marked>, IKeeper, IStreamSubscriptionObserver
{
    public Task StoreAsync(int number)
    {
        RaiseEvent(new Marked { Number = number });
        return ConfirmEvents();
    }

    public Task<int> ReadAsync() => Task.FromResult(State.Number);

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => this.ResumeAsync(handleFactory);

    protected override void TransitionState(Marked state, Marked @event) => state.Number = @event.Number;
}
