using Microsoft.Extensions.DependencyInjection;
using Orleans.Concurrency;
using Orleans.DurableJobs;
using Orleans.GrainDirectory;
using Orleans.Journaling;
using Orleans.Streams;
using Orleans.Streams.Core;
using Orleans.Transactions.Abstractions;

namespace Actors.Features.Tests;

public interface IItems : IGrainWithStringKey
{
    Task AddAsync(string item);

    Task<List<string>> ReadAsync();

    Task ClearAsync();
}

public interface ICart : IItems;

public interface ISession : IItems;

public abstract class Items(IPersistentState<List<string>> items) : Grain, IItems
{
    public Task AddAsync(string item)
    {
        items.State.Add(item);
        return items.WriteStateAsync();
    }

    public Task<List<string>> ReadAsync() => Task.FromResult(items.State);

    public Task ClearAsync() => items.ClearStateAsync();
}

public sealed class Cart([PersistentState("items")] IPersistentState<List<string>> items) : Items(items), ICart;

public sealed class Session([PersistentState("items", "sessions")] IPersistentState<List<string>> items) : Items(items), ISession;

public interface IBill : IGrainWithStringKey
{
    Task SendAsync();
}

public sealed class Bill(Events events) : Grain, IBill, IRemindable
{
    public Task SendAsync() => this.RegisterOrUpdateReminder("due", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));

    public Task ReceiveReminder(string reminderName, TickStatus status) =>
        events.NoteAsync($"bill {this.GetPrimaryKeyString()} is {reminderName}");
}

public interface IAccount : IGrainWithStringKey
{
    /// <summary>Returns the new balance, and refuses to overdraw the account.</summary>
    [Transaction(TransactionOption.CreateOrJoin)]
    Task<int> AddAsync(int euros);

    [Transaction(TransactionOption.Create)]
    Task PayAsync(IAccount receiver, int euros);
}

[Reentrant]
public sealed class Account([TransactionalState("balance")] ITransactionalState<Balance> balance) : Grain, IAccount
{
    public Task<int> AddAsync(int euros) =>
        balance.PerformUpdate(state => state.Euros + euros < 0 ? throw new InvalidOperationException("Overdrawn.") : state.Euros += euros);

    public async Task PayAsync(IAccount receiver, int euros)
    {
        await receiver.AddAsync(euros);
        await AddAsync(-euros);
    }
}

[GenerateSerializer]
public sealed class Balance
{
    [Id(0)]
    public int Euros { get; set; }
}

[ImplicitStreamSubscription("payments")]
public sealed class Ledger(Events events) : Grain, IGrainWithStringKey, IStreamSubscriptionObserver
{
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handles) =>
        handles.Create<int>().ResumeAsync((int euros, StreamSequenceToken? _) => events.NoteAsync($"paid {euros}"));
}

public interface IPrinter : IGrainWithStringKey
{
    Task<long> GetTokenAsync();
}

[GrainDirectory("strong")]
public sealed class Printer([Fence] IActivationFence fence) : Grain, IPrinter
{
    public Task<long> GetTokenAsync() => Task.FromResult(fence.Token);
}

public interface IDepot : IGrainWithStringKey
{
    Task OrderAsync(string parcel);

    Task<List<string>> GetShippedAsync();
}

public sealed class Depot([FromKeyedServices("shipped")] IDurableSet<string> shipped, ILocalDurableJobManager jobs, Events events)
    : DurableGrain,
        IDepot,
        IDurableJobHandler
{
    public Task OrderAsync(string parcel) =>
        jobs.ScheduleJobAsync(
            new()
            {
                Target = this.GetGrainId(),
                JobName = parcel,
                DueTime = DateTimeOffset.UtcNow,
            },
            CancellationToken.None
        );

    public Task<List<string>> GetShippedAsync() => Task.FromResult(shipped.ToList());

    public async Task ExecuteJobAsync(IJobRunContext context, CancellationToken attemptCancellationToken)
    {
        shipped.Add(context.Job.Name);
        await WriteStateAsync(attemptCancellationToken);
        await events.NoteAsync($"shipped {context.Job.Name}");
    }
}
