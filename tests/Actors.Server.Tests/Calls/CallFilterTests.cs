using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>An application whose filters demand a tenant, except in Orleans' own calls.</summary>
public sealed class CallFilterTests
{
    private const string Line = "if (context.IsWriteOnceSystemCall())";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task With_the_line_all_hosts_work_and_the_filter_still_guards_the_registers()
    {
        await using var layout = new Layout { EachHost = new Tenants { HasLine = true }.AddTo, EachSilo = silo => silo.WithLongTimeouts() };
        await layout.Nodes.StartAsync(node => layout.ApplicationNode(node));
        await layout.StartGuestAsync("guest");
        using var client = layout.Client();
        await client.StartAsync(Token);

        var awaited = client.Services.GetRequiredService<IRegisters>().WaitAsync(new RegisterKey("order"), Token);
        await layout.Get<IRegisters>("guest").WriteOnce<string>("order").TryInitializeAsync("shipped", Token);
        await awaited;

        Assert.Empty((await ListStatesAsync(layout)).States);
        Assert.Null(await FindRefusalAsync(layout));
        Assert.False(layout.Log.Has(Line));
        var register = client.Services.GetRequiredService<IGrainFactory>().GetGrain<IWriteOnceGrain>("order");
        await Assert.ThrowsAsync<UnauthorizedAccessException>(register.ReadAsync);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => register.WaitAsync(Token));
        await client.StopAsync(Token);
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(true, false), InlineData(false, true)]
    public async Task A_single_silo_starts_and_shows_the_line_while_a_filter_refuses(bool incoming, bool outgoing)
    {
        var filter = new Tenants
        {
            Incoming = incoming,
            Outgoing = outgoing,
            SparesSystemTargets = outgoing,
            Refusal = message => incoming ? new OrleansException(message) : new UnauthorizedAccessException(message),
        };
        await using var layout = new Layout(nodes: 1) { EachHost = filter.AddTo };
        await layout.Nodes.StartAsync(node => layout.ApplicationNode(node, "Acceptors=1"));

        await layout.Log.WaitAsync(Line);
        await Eventually.IsAsync("the status has the line", async () => (await FindRefusalAsync(layout))?.Remedy.Contains(Line) == true);

        filter.HasLine = true;
        await Eventually.IsAsync("the problem ends", async () => await FindRefusalAsync(layout) is null);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_errors_of_a_command_a_guest_and_a_client_show_the_line()
    {
        await using var layout = new Layout { EachHost = new Tenants().AddTo };
        await layout.Nodes.StartAsync(node => layout.ApplicationNode(node));
        using var client = layout.Client();
        await client.StartAsync(Token);

        Func<Task>[] calls =
        [
            () => ListStatesAsync(layout),
            () => client.Services.GetRequiredService<IRegisters>().WriteOnce<string>("order").ReadAsync(Token),
            () =>
                layout.StartGuestAsync("guest", silo =>
                    silo.Configure<WriteOnceNodeOptions>(o => o.StartTimeout = TimeSpan.FromSeconds(10))
                ),
        ];

        foreach (var call in calls)
            await Eventually.IsAsync("the error has the line", async () =>
                (await Record.ExceptionAsync(call))?.Message.Contains(Line) == true
            );
        await client.StopAsync(Token);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Servers_show_the_line_for_a_guest_whose_incoming_filter_refuses()
    {
        await using var layout = new Layout(nodes: 1);
        await layout.Nodes.StartAsync(node => layout.Server(node, "Acceptors=1"));
        layout.EachHost = new Tenants { Outgoing = false }.AddTo;
        await layout.StartGuestAsync("guest");

        await Eventually.IsAsync("the status names the guest", async () =>
            await FindRefusalAsync(layout) is { Silos: [var silo] } && silo == layout.Get<ILocalSiloDetails>("guest").Name
        );
    }

    private static async Task<ClusterProblem?> FindRefusalAsync(Layout layout) =>
        (await layout.Get<IClusterOperator>("n1").GetCompleteStatusAsync()).Problems.SingleOrDefault(problem =>
            problem.Name == ProblemNames.CallsRefused
        );

    private static async Task<StateRows> ListStatesAsync(Layout layout)
    {
        using var way = new SocketsHttpHandler();
        using var node = OperatorClient.At(NodePorts.Parse(layout.Nodes.Nodes["n1"]).Transport, way, hasTls: false, "ada@laptop");
        return await node.CallAsync(DataOperations.ListStates, new(), Token);
    }

    private sealed class Tenants : IIncomingGrainCallFilter, IOutgoingGrainCallFilter
    {
        public bool HasLine { get; set; }

        public bool Incoming { get; init; } = true;

        public bool Outgoing { get; init; } = true;

        public bool SparesSystemTargets { get; init; }

        public Func<string, Exception> Refusal { get; init; } = message => new UnauthorizedAccessException(message);

        public void AddTo(IHostApplicationBuilder host) =>
            host.Services.AddSingleton<IIncomingGrainCallFilter>(this).AddSingleton<IOutgoingGrainCallFilter>(this);

        public Task Invoke(IIncomingGrainCallContext context) => Incoming ? GuardAsync(context) : context.Invoke();

        public Task Invoke(IOutgoingGrainCallContext context) => Outgoing ? GuardAsync(context) : context.Invoke();

        private Task GuardAsync(IGrainCallContext context) =>
            (HasLine && context.IsWriteOnceSystemCall())
            || (SparesSystemTargets && context.TargetId.IsSystemTarget())
            || context.InterfaceMethod.DeclaringType!.Namespace!.StartsWith(nameof(Orleans), StringComparison.Ordinal)
                ? context.Invoke()
                : throw Refusal("The call has no tenant.");
    }
}
