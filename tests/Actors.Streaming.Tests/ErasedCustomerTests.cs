using System.Text;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Sweeps;
using Actors.Storage.RocksDb;
using Actors.Tool.Tests;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

/// <summary>Follows the manual with three servers and a guest, and then searches all files, without compression, and a new
/// backup.</summary>
public sealed class ErasedCustomerTests : IAsyncDisposable
{
    // A table leaves out what a key shares with the one before it, so these differ from their first letter on.
    private const string Ada = "ada-the-customer",
        Bob = "bob-the-customer",
        Eve = "eve-who-stays",
        Kept = "kept";

    private readonly NodeSet _nodes = new();
    private readonly ToolLine _tool = new();

    private static CancellationToken End => TestContext.Current.CancellationToken;

    private IServiceProvider Shop => _nodes.Services("shop");

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task No_file_and_no_new_backup_has_a_trace_and_other_customers_go_on()
    {
        await StartAsync();
        foreach (var name in (string[])[Ada, Bob, Eve])
        {
            await Buyer(name).JoinAsync();
            await SendAsync(name, BuyerGrain.Orders, name, $"order of {name}");
            await SendAsync(name, BuyerGrain.Offers, name, $"offer for {name}");
        }
        await SendAsync(Eve, BuyerGrain.Offers, BuyerGrain.All, "news");
        await StreamCluster.StreamOf<string>(Shop, Kept, StreamId.Create("unheard", Ada[..3])).OnNextAsync("within its retention");
        // Only the activation has this state, which it writes at its end.
        await Shop.GetRequiredService<IGrainFactory>().GetGrain<IVisitorGrain>(Ada).VisitAsync();
        Assert.Equal([Ada, Bob, Eve], await FindAsync(Ada, Bob, Eve));

        await ExpectAsync(2, $"erase buyer/{Bob} --key {Ada}");
        await ExpectAsync(0, $"erase buyer/{Bob} --key {Ada} --dry-run");
        Assert.Matches($"buyer/{Ada} +subscription +events/offers/all", _tool.Output);
        Assert.EndsWith("would erase 4 states, 2 reminders and 4 subscriptions of 2 grains\n", _tool.Output, StringComparison.Ordinal);
        await ExpectAsync(0, $"erase buyer/{Bob} --key {Ada} --yes");
        Assert.EndsWith("erased: 5 states, 2 reminders and 4 subscriptions of 3 grains\n", _tool.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("stays:", _tool.Error, StringComparison.Ordinal);
        await ExpectAsync(0, "compact");

        Assert.Matches("\nkept: events of stream provider 'kept', until [^\n]+\n$", _tool.Error);
        Assert.Single(_tool.Error.Split('\n'), line => line.StartsWith("kept:", StringComparison.Ordinal));
        Assert.Equal([Eve, "within its retention"], await FindAsync(Ada, Bob, Eve, "within its retention"));
        await SendAsync(Eve, BuyerGrain.Offers, BuyerGrain.All, "more news");
        await SendAsync(Eve, BuyerGrain.Orders, Eve, "another order");
        await ExpectAsync(0, "reminder list");
        Assert.Contains(Eve, _tool.Output, StringComparison.Ordinal);

        // A repeated request needs another compaction, and says so.
        await ExpectAsync(1, $"erase --key {Ada} --yes");
        Assert.Contains("Run 'actors compact'", _tool.Error, StringComparison.Ordinal);
        // An implicit subscription goes on after its stream was released.
        await SendAsync(Bob, BuyerGrain.Orders, Bob, "a new customer's order");

        await _nodes.StopAsync("shop");
        await ExpectAsync(1, $"erase buyer/{Eve} --yes");
        Assert.Contains("left: The subscriptions in 'PubSubStore' are not searched", _tool.Error, StringComparison.Ordinal);
        Assert.EndsWith("erased: 2 states, 1 reminder and 0 subscriptions of 1 grain\n", _tool.Output, StringComparison.Ordinal);
        await ExpectAsync(0, "compact");
        Assert.Contains("kept: events of stream provider 'events'. Only a running silo", _tool.Error, StringComparison.Ordinal);
        Assert.Empty(await FindAsync(Ada));
    }

    private async Task StartAsync()
    {
        await _nodes.StartAsync(
            (silo, node) =>
            {
                Only([], silo.UseWriteOnce(o => _nodes.Fill(o, node)));
                silo.Services.AddSingleton<RegisterStoreFactory>(name =>
                    RocksDbRegisterStore.Open(NodeDirectory.RegistersOf(_nodes.DataOf(name)), name, new() { Compress = false })
                );
            }
        );
        await _nodes.StartGuestAsync("shop", silo =>
            Only([typeof(BuyerGrain), typeof(VisitorGrain)], silo)
                .UseWriteOnceReminders()
                .AddWriteOnceStreams(BuyerGrain.Provider, o => o.Queues = 2)
                .AddWriteOnceStreams(Kept, o => (o.Queues, o.Retention) = (1, TimeSpan.FromHours(1)))
        );
        foreach (var node in _nodes.Nodes.Keys)
            _nodes.Services(node).GetRequiredService<Sweeper>().Grace = TimeSpan.FromSeconds(2);
        _tool.Options = ["--connect-timeout", "60", "--timeout", "60", "--node", _nodes.Nodes["n2"]];
    }

    private static ISiloBuilder Only(Type[] own, ISiloBuilder silo) =>
        silo.ConfigureServices(services =>
            services.PostConfigure<GrainTypeOptions>(o =>
                o.Classes.RemoveWhere(grain => grain.Assembly == typeof(BuyerGrain).Assembly && !own.Contains(grain))
            )
        );

    private IBuyerGrain Buyer(string name) => Shop.GetRequiredService<IGrainFactory>().GetGrain<IBuyerGrain>(name);

    private async Task SendAsync(string buyer, string space, string key, string text)
    {
        await StreamCluster.StreamOf<string>(Shop, BuyerGrain.Provider, StreamId.Create(space, key)).OnNextAsync(text);
        await Eventually.IsAsync($"{buyer} has '{text}'", () => Buyer(buyer).HasAsync(text));
    }

    private async Task ExpectAsync(int exitCode, string command) =>
        Assert.True(await _tool.RunAsync(command.Split(' ')) == exitCode, $"{command}: {_tool.Output}{_tool.Error}");

    private async Task<string[]> FindAsync(params string[] texts)
    {
        using var backup = new MemoryStream();
        await _nodes.Services("n1").GetRequiredService<IClusterOperator>().BackUpAsync(backup, cancellationToken: End);
        return Array.FindAll(texts, text =>
            backup.ToArray().AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0
            || _nodes.Nodes.Keys.Any(node => Files.With(_nodes.DataOf(node), text).Length > 0)
        );
    }
}

internal interface IBuyerGrain : IGrainWithStringKey
{
    Task JoinAsync();

    Task<bool> HasAsync(string text);
}

[ImplicitStreamSubscription(Orders)]
internal sealed class BuyerGrain(
    [PersistentState("profile")] IPersistentState<List<string>> profile,
    [PersistentState("inbox")] IPersistentState<List<string>> inbox
) : Grain, IBuyerGrain, IRemindable, IStreamSubscriptionObserver
{
    public const string Provider = "events",
        Orders = "buyer-orders",
        Offers = "offers",
        All = "all";

    public async Task JoinAsync()
    {
        profile.State.Add($"address of {this.GetPrimaryKeyString()}");
        await profile.WriteStateAsync();
        await this.RegisterOrUpdateReminder("birthday", TimeSpan.FromDays(1), TimeSpan.FromDays(1));
        foreach (var key in (string[])[this.GetPrimaryKeyString(), All])
            await this.GetStreamProvider(Provider).GetStream<string>(Offers, key).SubscribeAsync(TakeAsync);
    }

    public Task<bool> HasAsync(string text) => Task.FromResult(inbox.State.Contains(text));

    public Task OnSubscribed(IStreamSubscriptionHandleFactory handles) => handles.Create<string>().ResumeAsync(TakeAsync);

    public Task ReceiveReminder(string reminderName, TickStatus status) => Task.CompletedTask;

    private Task TakeAsync(string text, StreamSequenceToken? token)
    {
        inbox.State.Add(text);
        return inbox.WriteStateAsync();
    }
}

internal interface IVisitorGrain : IGrainWithStringKey
{
    Task VisitAsync();
}

internal sealed class VisitorGrain([PersistentState("visits")] IPersistentState<List<string>> visits) : Grain, IVisitorGrain
{
    public Task VisitAsync()
    {
        visits.State.Add($"visit of {this.GetPrimaryKeyString()}");
        return Task.CompletedTask;
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        visits.WriteStateAsync(cancellationToken);
}
