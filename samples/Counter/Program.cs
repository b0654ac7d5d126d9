using System.Net;
using Actors;
using Actors.Log.Machines;
using Counter;

// Three processes are the nodes, which keep everything: dotnet run -- n1, dotnet run -- n2, dotnet run -- n3.
// Any number of guests share the work, and may come and go: dotnet run -- g1, dotnet run -- g2, and so on.
var name = args.FirstOrDefault() ?? "n1";
if (name is not ("n1" or "n2" or "n3" or ['g', _, ..]) || !byte.TryParse(name[1..], out var number))
{
    Console.Error.WriteLine($"'{name}' is not a node's name. Give n1, n2 or n3, or a guest from g1 to g255.");
    return 2;
}
var votes = name[0] == 'n';
var builder = WebApplication.CreateBuilder();
builder.WebHost.UseUrls($"http://127.0.0.1:{(votes ? 5100 : 5200) + number}");
builder.UseOrleans(silo =>
{
    silo.UseWriteOnce(o =>
    {
        o.Votes = votes;
        o.Node = name;
        for (var n = 1; n <= 3; n++)
            o.Nodes[$"n{n}"] = $"127.0.0.1:{7190 + 10 * n}";
        if (votes)
            o.DataDirectory = $"data/{name}";
    });
    if (!votes)
        silo.ConfigureEndpoints(IPAddress.Loopback, siloPort: 8000 + number, gatewayPort: 9000 + number);
});

// A counter that all nodes share: a function, replicated. It counts on while any two of the three run.
builder.Services.AddSingleton(services => new ReplicatedStateMachine<long, long, long>(
    services.GetRequiredService<IRegisters>(),
    "counter",
    0,
    (sum, add) => (sum + add, sum + add)
));

var app = builder.Build();
app.MapPost("/counter", async (ReplicatedStateMachine<long, long, long> counter) => await counter.ExecuteAsync(1));
app.MapGet("/counter", async (ReplicatedStateMachine<long, long, long> counter) => (await counter.QueryAsync()).State);
app.MapPost("/carts/{cart}/{item}", (string cart, string item, IGrainFactory grains) => grains.GetGrain<ICart>(cart).AddAsync(item));
app.MapGet("/silos", async (IGrainFactory grains) =>
    (await grains.GetGrain<IManagementGrain>(0).GetHosts()).Values.CountBy(status => $"{status}").ToDictionary()
);

// Without a login: the sample listens only on loopback, and has no proxy.
app.MapWriteOnceApi("/api", api => api.TrustLocalhost = true);
app.MapWriteOnceDashboard("/cluster", page => page.TrustLocalhost = true);
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.Run();
return 0;
