using Actors;
using Microsoft.AspNetCore.Mvc;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Streams;
using Orleans.Streams.Core;
using Orleans.Transactions.Abstractions;

// The application of tests/chaos/deployments. Its arguments say what this silo lacks or has otherwise, and the file "events" what happens.
var builder = WebApplication.CreateBuilder(args);
var (settings, sabotage) = (builder.Configuration, builder.Configuration["Sabotage"]);
bool Has(string part) => settings["Without"]?.Split(',').Contains(part) != true;

builder.UseOrleans(silo =>
{
    if (Has("transactions"))
        silo.UseTransactions().Configure<TransactionalStateOptions>(o => o.RemoteTransactionPingFrequency = TimeSpan.FromSeconds(3));
    if (Has("reminders") || sabotage == "share")
        silo.UseWriteOnceReminders().Configure<ReminderOptions>(o => o.MinimumReminderPeriod = Ticker.Period);
    if (Has("streams"))
        silo.AddWriteOnceStreams("events");
    if (!Has("classes"))
        silo.Services.PostConfigure<GrainTypeOptions>(o => o.Classes.RemoveWhere(grain => grain.Assembly == typeof(Ticker).Assembly));
    silo.Services.PostConfigure<GrainTypeOptions>(o => o.Classes.Remove(settings["Renamed"] is null ? typeof(Letter) : typeof(Draft)));
    if (settings["Directory"] is { } directory)
        silo.AddWriteOnceGrainDirectory(directory).Services.AddSingleton<IGrainPropertiesProvider>(new OtherDirectory(directory));
    // A silo that takes a share of the reminders and does not tick them.
    if (!Has("reminders") && sabotage == "share")
        silo.AddOutgoingGrainCallFilter(call => call.MethodName == nameof(IRemindable.ReceiveReminder) ? Task.CompletedTask : call.Invoke())
            .Services.Configure<ReminderOptions>(o => o.MinimumReminderPeriod /= 2);
});
if (Has("schedule"))
    builder.Services.AddSchedule<Job>("job", settings["Cron"] ?? "*/2 * * * * *");

// The part of the product that a sabotage removes. Without its storage names, a silo has no say in expiry.
var removed = sabotage switch
{
    "consent" when settings["Odd"] is null => "StorageName",
    "admission" => "AdmissionStart",
    "status" => "DifferenceProblems",
    _ => null,
};
foreach (var service in builder.Services.Where(each => !each.IsKeyedService).ToList())
    if ((service.ImplementationType ?? service.ServiceType).Name == removed)
        builder.Services.Remove(service);

var app = builder.Build();
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.MapPut("/notes/{id}", (string id, IGrainFactory grains) => grains.GetGrain<INote>(id).WriteAsync());
app.MapPut("/carts/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ICart>(id).WriteAsync());
app.MapPut("/visits/{id}", (string id, IGrainFactory grains) => grains.GetGrain<IVisit>(id).WriteAsync());
app.MapPut("/sessions/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ISession>(id).WriteAsync());
app.MapGet("/sessions/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ISession>(id).ExistsAsync());
app.MapGet("/states/{type}", async (string type, IGrainStates states) => await states.CountAsync(type));
app.MapPut("/tickers/{id}", (string id, IGrainFactory grains) => grains.GetGrain<ITicker>(id).StartAsync());
app.MapPut("/events/{id}", (string id, IClusterClient client) =>
    client.GetStreamProvider("events").GetStream<string>("inbox", id).OnNextAsync(id)
);
app.MapPut("/transfers/{id}", (IGrainFactory grains, [FromServices] ITransactionClient transactions) =>
    transactions.RunTransaction(TransactionOption.Create, () =>
        Task.WhenAll(grains.GetGrain<IAccount>("ada").AddAsync(-1), grains.GetGrain<IAccount>("bob").AddAsync(1))
    )
);
app.MapGet("/sum", async (IGrainFactory grains, [FromServices] ITransactionClient transactions) =>
{
    var sum = 0;
    await transactions.RunTransaction(TransactionOption.Create, async () =>
        sum = await grains.GetGrain<IAccount>("ada").AddAsync(0) + await grains.GetGrain<IAccount>("bob").AddAsync(0)
    );
    return sum;
});
app.MapPut("/texts/{count}", (int count, IGrainFactory grains) => ForEachTextAsync(grains, count, text => text.WriteAsync()));
app.MapGet("/texts/{count}", (int count, IGrainFactory grains) => ForEachTextAsync(grains, count, text => text.CheckAsync()));
app.Run();

Task ForEachTextAsync(IGrainFactory grains, int count, Func<IText, Task> call) =>
    Parallel.ForAsync(0, count, new ParallelOptions { MaxDegreeOfParallelism = 32 }, (id, _) =>
        new(call(grains.GetGrain<IText>(GrainId.Create(settings["Renamed"] is null ? "draft" : "letter", $"{id}"))))
    );

public interface IStored : IGrainWithStringKey
{
    Task WriteAsync();

    Task<bool> ExistsAsync();
}

public interface INote : IStored;

public interface ICart : IStored;

public interface IVisit : IStored;

public interface ISession : IStored;

public abstract class Stored(IPersistentState<int> state) : Grain, IStored
{
    public Task WriteAsync() => state.WriteStateAsync();

    public Task<bool> ExistsAsync() => Task.FromResult(state.RecordExists);
}

public sealed class Note([PersistentState("state")] IPersistentState<int> state) : Stored(state), INote;

public sealed class Cart([PersistentState("state", "carts")] IPersistentState<int> state) : Stored(state), ICart;

public sealed class Visit([PersistentState("state", "visits")] IPersistentState<int> state) : Stored(state), IVisit;

public sealed class Session([PersistentState("state", "sessions")] IPersistentState<int> state) : Stored(state), ISession;

public interface IText : IGrainWithStringKey
{
    Task WriteAsync();

    /// <summary>Throws unless the grain has what it has written, and its reminder.</summary>
    Task CheckAsync();
}

public abstract class Text(IPersistentState<int> state) : Grain, IText, IRemindable
{
    private int Number => int.Parse(this.GetPrimaryKeyString()) + 1;

    public async Task WriteAsync()
    {
        state.State = Number;
        await state.WriteStateAsync();
        await this.RegisterOrUpdateReminder("due", TimeSpan.FromDays(1), TimeSpan.FromDays(1));
    }

    public async Task CheckAsync()
    {
        if (state.State != Number || await this.GetReminder("due") is null)
            throw new InvalidDataException($"{this.GetGrainId()} has lost its state or its reminder.");
    }

    public Task ReceiveReminder(string reminderName, TickStatus status) => Task.CompletedTask;
}

public sealed class Draft([PersistentState("state")] IPersistentState<int> state) : Text(state);

public sealed class Letter([PersistentState("state")] IPersistentState<int> state) : Text(state);

[ImplicitStreamSubscription("inbox")]
public sealed class Inbox : Grain, IGrainWithStringKey, IStreamSubscriptionObserver
{
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handles) =>
        handles.Create<string>().ResumeAsync((id, _) => Events.Note($"got {id}"));
}

public interface IAccount : IGrainWithStringKey
{
    [Transaction(TransactionOption.Join)]
    Task<int> AddAsync(int amount);
}

[GenerateSerializer]
public sealed class Balance
{
    [Id(0)]
    public int Euros { get; set; } = 100;
}

[Orleans.Concurrency.Reentrant]
public sealed class Account([TransactionalState("balance")] ITransactionalState<Balance> balance) : Grain, IAccount
{
    public Task<int> AddAsync(int amount) => balance.PerformUpdate(state => state.Euros += amount);
}

public sealed class Job : IScheduledJob
{
    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Events.Note("ran job");
}

public sealed class OtherDirectory(string name) : IGrainPropertiesProvider
{
    public void Populate(Type grainClass, GrainType grainType, Dictionary<string, string> properties)
    {
        if (grainClass == typeof(Cart))
            properties[WellKnownGrainTypeProperties.GrainDirectory] = name;
    }
}
