using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Concurrency;
using Orleans.Storage;

namespace Actors.Server.Tests;

// Changes and lists reach every kind of grain and storage. The operator asks a node that lacks the classes.
public sealed partial class StoredDataTests
{
    [Fact]
    public async Task A_generic_grain_is_counted_listed_by_its_class_and_deactivated()
    {
        var (grains, states) = (shop.Get<IGrainFactory>(), shop.Get<IGrainStates>());
        var (number, text) = (grains.GetGrain<IKeeperGrain<int>>("ada"), grains.GetGrain<IKeeperGrain<string>>("ada"));
        await number.SetAsync(7);
        await text.SetAsync("tea");

        Assert.Equal(2, (await shop.Get<IGrainStates>("n2").CountAsync("keeper", End)).States);
        Assert.Equal(2, (await shop.Operator.ListAllStatesAsync("keeper`1", pageSize: 10, withBytes: false)).Count);
        Assert.Equal(2, (await shop.Operator.ListAllStatesAsync("keeper", pageSize: 1, withBytes: false)).Count);
        var stored = await states.ListAsync<List<int>>("keeper", End).SingleAsync(End);
        Assert.Equal((number.GetGrainId(), 7), (stored.Id.Grain, stored.State[0]));

        Assert.True((await shop.Operator.ChangeStateAsync(new(stored.Id, null, stored.ETag), End)).WasActive);
        Assert.Equal((0, "tea"), (await number.GetAsync(), await text.GetAsync()));
    }

    [Fact]
    public async Task All_copies_of_a_stateless_worker_end()
    {
        var (states, id) = (shop.Get<IGrainStates>(), new GrainStateId(GrainId.Parse("copied/prices"), "wishes"));
        var etag = await states.WriteAsync(id, new Wishes { Note = "old" }, etag: null, End);
        Assert.Equal(["old"], await AskAllAsync());

        Assert.True((await shop.Operator.ChangeStateAsync(new(id, null, etag), End)).WasActive);

        Assert.Equal([""], await AskAllAsync());

        async Task<IEnumerable<string>> AskAllAsync()
        {
            string[] silos = ["n1", "n1", "n1", "guest", "guest", "guest"];
            var meeting = CopiedGrain.Expect(silos.Length);
            var calls = silos.Select(silo => shop.Get<IGrainFactory>(silo).GetGrain<ICopiedGrain>("prices").GetAsync(meeting));
            return (await Task.WhenAll(calls)).Distinct();
        }
    }

    [Fact]
    public async Task A_grain_type_may_have_a_slash()
    {
        var grain = shop.Get<IGrainFactory>().GetGrain<ISlashedGrain>("eu/ada");
        await grain.SetAsync("tea");
        var stored = await shop.Get<IGrainStates>().ListAsync<Wishes>("Sales/Quote", End).SingleAsync(End);
        Assert.Equal(grain.GetGrainId(), stored.Id.Grain);

        var result = await shop.Operator.ChangeStateAsync(new(stored.Id, """{"Note":"milk"}"""u8.ToArray(), stored.ETag), End);

        Assert.Equal((typeof(Wishes).FullName, "milk"), (result.CheckedAs, await grain.GetAsync()));
    }

    [Fact]
    public async Task An_idle_grain_is_not_activated()
    {
        var id = new GrainStateId(GrainId.Parse("copied/idle"), "wishes");
        var made = await shop.Operator.ChangeStateAsync(new(id, "{}"u8.ToArray(), null), End);
        Assert.False(made.WasActive || await shop.Get<Data.ActiveGrains>("n2").DeactivateAsync(id.Grain));
    }

    [Fact]
    public async Task A_wrapped_storage_takes_what_its_wrapper_stores_at_the_silo_that_has_it()
    {
        var id = new GrainStateId(GrainId.Parse("sealed/ada"), "wishes", "sealed");
        var envelope = JsonSerializer.SerializeToUtf8Bytes(SealingStorage.Seal(new Wishes { Note = "tea" }));

        var plain = await shop.Operator.ChangeStateAsync(new(id, """{"Note":"tea"}"""u8.ToArray(), null) { MayHaveMore = true }, End);
        var made = await shop.Operator.ChangeStateAsync(new(id, envelope, null), End);

        Assert.Contains(nameof(SealingStorage), plain.Refusal, StringComparison.Ordinal);
        var read = new GrainState<Wishes>(new());
        await StorageOf("guest", "sealed").ReadStateAsync(id.State, id.Grain, read);
        Assert.Equal("tea", read.State!.Note);
        Assert.Equal(StateChangeOutcome.Cleared, (await shop.Operator.ChangeStateAsync(new(id, null, made.ETag), End)).Outcome);
    }

    [Fact]
    public async Task A_state_without_a_class_is_changed_at_a_silo_with_its_storage()
    {
        var id = new GrainStateId(GrainId.Parse("gone/ada"), "wishes", "sealed");
        await StorageOf("guest", "sealed").WriteStateAsync(id.State, id.Grain, new GrainState<Wishes>(new()));
        var stored = await shop.Get<IGrainStates>().FindAsync<Envelope>(id, End);
        Assert.Equal(StateChangeOutcome.Cleared, (await shop.Operator.ChangeStateAsync(new(id, null, stored!.ETag), End)).Outcome);
    }
}

public interface IKeeperGrain<T> : IGrainWithStringKey
{
    Task SetAsync(T value);

    Task<T?> GetAsync();
}

internal sealed class KeeperGrain<T>([PersistentState("kept")] IPersistentState<List<T>> kept) : Grain, IKeeperGrain<T>
{
    public Task SetAsync(T value)
    {
        kept.State = [value];
        return kept.WriteStateAsync();
    }

    public Task<T?> GetAsync() => Task.FromResult(kept.State.FirstOrDefault());
}

public interface ICopiedGrain : IGrainWithStringKey
{
    /// <summary>Answers once all calls of a meeting run, so each has a copy of its own.</summary>
    Task<string> GetAsync(Guid meeting);
}

[StatelessWorker(3, removeIdleWorkers: false)]
internal sealed class CopiedGrain([PersistentState("wishes")] IPersistentState<Wishes> wishes) : Grain, ICopiedGrain
{
    private static readonly System.Collections.Concurrent.ConcurrentDictionary<Guid, CountdownEvent> Meetings = [];

    public static Guid Expect(int calls)
    {
        var meeting = Guid.NewGuid();
        Meetings[meeting] = new(calls);
        return meeting;
    }

    public async Task<string> GetAsync(Guid meeting)
    {
        Meetings[meeting].Signal();
        // After a deactivation, two calls may wait for one copy.
        if (wishes.RecordExists)
            await Eventually.IsAsync("all calls run", () => Task.FromResult(Meetings[meeting].IsSet));
        return wishes.State.Note;
    }
}

public interface ISlashedGrain : IGrainWithStringKey
{
    Task SetAsync(string note);

    Task<string> GetAsync();
}

[GrainType("Sales/Quote")]
internal sealed class SlashedGrain([PersistentState("wishes")] IPersistentState<Wishes> wishes) : Grain, ISlashedGrain
{
    public Task SetAsync(string note)
    {
        wishes.State.Note = note;
        return wishes.WriteStateAsync();
    }

    public Task<string> GetAsync() => Task.FromResult(wishes.State.Note);
}

public interface ISealedGrain : IGrainWithStringKey
{
    Task<string> GetAsync();
}

internal sealed class SealedGrain([PersistentState("wishes", "sealed")] IPersistentState<Wishes> wishes) : Grain, ISealedGrain
{
    public Task<string> GetAsync() => Task.FromResult(wishes.State.Note);
}

public sealed class Envelope
{
    public string Sealed { get; set; } = "";
}

/// <summary>Stores each state in an <see cref="Envelope"/>, as an application does that encrypts them.</summary>
internal sealed class SealingStorage(IGrainStorage inner) : IGrainStorage
{
    public static void Add(ISiloBuilder silo)
    {
        var services = silo.AddWriteOnceGrainStorage("sealed").Services;
        var ours = services.Single(service => service.ServiceType == typeof(IGrainStorage) && "sealed".Equals(service.ServiceKey));
        services.Remove(ours);
        services.AddKeyedSingleton<IGrainStorage>("sealed", (provider, key) =>
            new SealingStorage((IGrainStorage)ours.KeyedImplementationFactory!(provider, key))
        );
    }

    public static Envelope Seal<T>(T state) => new() { Sealed = Convert.ToHexString(JsonSerializer.SerializeToUtf8Bytes(state)) };

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var stored = new GrainState<Envelope>(new());
        await inner.ReadStateAsync(stateName, grainId, stored);
        (grainState.ETag, grainState.RecordExists) = (stored.ETag, stored.RecordExists);
        if (stored.RecordExists)
            grainState.State = JsonSerializer.Deserialize<T>(Convert.FromHexString(stored.State!.Sealed));
    }

    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var stored = new GrainState<Envelope>(Seal(grainState.State), grainState.ETag);
        await inner.WriteStateAsync(stateName, grainId, stored);
        (grainState.ETag, grainState.RecordExists) = (stored.ETag, true);
    }

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => throw new NotSupportedException();
}
