using Actors;
using Orders;

// Three processes: dotnet run -- n1, dotnet run -- n2, dotnet run -- n3. All of them read the list of nodes from appsettings.json.
var builder = WebApplication.CreateBuilder();

// Aspire sets these in the environment.
if (builder.Configuration["Orleans:Clustering:Node"] is null)
{
    var node = args.FirstOrDefault(arg => arg.StartsWith('n')) ?? "n1";
    if (node is not ("n1" or "n2" or "n3"))
    {
        Console.Error.WriteLine($"'{node}' is not a node's name. Give n1, n2 or n3.");
        return 2;
    }
    builder.WebHost.UseUrls($"http://127.0.0.1:{5110 + int.Parse(node[1..])}");
    builder.Configuration["Orleans:Clustering:Node"] = node;
    builder.Configuration["Orleans:Clustering:DataDirectory"] = $"data/{node}";
}
builder.UseOrleans();

var app = builder.Build();

// The customer cancels at one node while the warehouse ships at another: one of them wins, and both learn which.
app.MapPost("/orders/{id}/ship", (string id, IGrainFactory grains) => SettleAsync(grains, id, OrderOutcome.Shipped));
app.MapPost("/orders/{id}/cancel", (string id, IGrainFactory grains) => SettleAsync(grains, id, OrderOutcome.Cancelled));
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.Run();
return 0;

static async Task<IResult> SettleAsync(IGrainFactory grains, string id, OrderOutcome wanted)
{
    var outcome = grains.GetGrain<IWriteOnceGrain>($"orders/{id}/outcome").AsWriteOnce<OrderOutcome>();
    var decision = await outcome.TryInitializeAsync(wanted);
    return decision.Value == wanted ? Results.Ok($"{wanted}") : Results.Conflict($"Too late: {decision.Value}");
}
