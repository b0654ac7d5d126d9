using Actors.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Three nodes and a guest. Only the guest has <see cref="InvoiceGrain"/>, the storage that it moves in, and the wrapped storage
/// <c>sealed</c>. Node n2 lacks some more classes, and no silo has <see cref="PramGrain"/>.</summary>
public sealed class Shop : IAsyncLifetime
{
    private static readonly Type[] NotOnSecond = [typeof(InvoiceGrain), typeof(KeeperGrain<>), typeof(CopiedGrain), typeof(SlashedGrain)];

    internal NodeSet Nodes { get; } = new();

    internal LogLines Log { get; } = new();

    internal OperatorClient Operator => field ??= new(OperatedNodes.CallerOf(Nodes.Nodes["n2"]));

    public async ValueTask InitializeAsync()
    {
        await Nodes.StartAsync(node =>
            NodeSet.Build(builder =>
            {
                builder.Logging.AddProvider(Log);
                builder.UseOrleans(silo =>
                {
                    Configure(silo.UseWriteOnce(o => Nodes.Fill(o, node)));
                    silo.Services.PostConfigure<GrainTypeOptions>(o =>
                        o.Classes.ExceptWith(node == "n2" ? NotOnSecond : [typeof(InvoiceGrain)])
                    );
                });
            })
        );
        await Nodes.StartGuestAsync("guest", silo =>
            SealingStorage.Add(Configure(silo).AddMemoryGrainStorage("old").AddWriteOnceGrainStorage("invoices", o => o.MoveFrom = "old"))
        );
        await BusyMachine.KnowEachOtherAsync(Nodes.Nodes.Keys.Append("guest").Select(Nodes.Services));
    }

    public ValueTask DisposeAsync() => Nodes.DisposeAsync();

    internal T Get<T>(string silo = "n1")
        where T : notnull => Nodes.Services(silo).GetRequiredService<T>();

    private static ISiloBuilder Configure(ISiloBuilder silo)
    {
        silo.Services.PostConfigure<GrainTypeOptions>(o => o.Classes.Remove(typeof(PramGrain)));
        // No vote is late, so no list has a reason to write.
        return silo.WithLongTimeouts().UseWriteOnceReminders().AddWriteOnceGrainStorage("archive");
    }
}

public interface IShopperGrain : IGrainWithStringKey
{
    Task SetAsync(string note);

    Task<string> GetAsync();

    Task RemindAsync(string name);
}

public interface IInvoiceGrain : IGrainWithStringKey
{
    Task<string> GetAsync();
}

[GenerateSerializer]
public sealed class Wishes
{
    [Id(0)]
    public string Note { get; set; } = "";

    [Id(1)]
    public int Count { get; set; }
}

/// <summary>Has two states, one of them named by its parameter.</summary>
internal sealed class ShopperGrain(
    [PersistentState("wishes")] IPersistentState<Wishes> wishes,
    [PersistentState("", "archive")] IPersistentState<List<string>> visits
) : Grain, IShopperGrain, IRemindable
{
    public async Task SetAsync(string note)
    {
        wishes.State.Note = note;
        await wishes.WriteStateAsync();
        visits.State.Add("visit");
        await visits.WriteStateAsync();
    }

    public Task<string> GetAsync() => Task.FromResult(wishes.State.Note);

    public Task RemindAsync(string name) => this.RegisterOrUpdateReminder(name, TimeSpan.FromDays(1), TimeSpan.FromDays(2));

    public Task ReceiveReminder(string reminderName, TickStatus status) => Task.CompletedTask;
}

[Orleans.Providers.StorageProvider(ProviderName = "invoices")]
internal sealed class InvoiceGrain : Grain<Wishes>, IInvoiceGrain
{
    public Task<string> GetAsync() => Task.FromResult(State.Note);
}
