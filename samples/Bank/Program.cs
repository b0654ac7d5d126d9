using Bank;
using Orleans.Configuration;

// Three processes: dotnet run -- n1, dotnet run -- n2, dotnet run -- n3.
var node = args.FirstOrDefault() ?? "n1";
var builder = WebApplication.CreateBuilder();
if (node is not ("n1" or "n2" or "n3") && builder.Configuration["Urls"] is null)
{
    Console.Error.WriteLine($"'{node}' is not a node's name. Give n1, n2 or n3.");
    return 2;
}
builder.WebHost.UseUrls(builder.Configuration["Urls"] ?? $"http://127.0.0.1:{5130 + int.Parse(node[1..])}");
builder.UseOrleans(silo =>
{
    // Clustering, and the state of grains.
    silo.UseWriteOnce(o =>
    {
        // On several machines, the settings under Orleans:Clustering name the nodes, and the zone of this one.
        if (o.Nodes.Count > 0)
            return;
        o.Node = node;
        for (var n = 1; n <= 3; n++)
            o.Nodes[$"n{n}"] = $"127.0.0.1:{7390 + 10 * n}";
        o.DataDirectory = $"data/{node}";
    });
    silo.UseTransactions(); // Account
    silo.UseWriteOnceReminders(); // StandingOrder
    silo.AddWriteOnceJournalStorage().UseJournaledDurableJobs(); // LaterPayment
    silo.AddWriteOnceStreams("events"); // Inbox
    silo.AddWriteOnceGrainDirectory("strong"); // Printer

    // For a demonstration: standing orders are paid every 10 seconds, and accounts wait no minute for a node that has died.
    silo.Configure<ReminderOptions>(o => o.MinimumReminderPeriod = StandingOrder.Period);
    silo.Configure<TransactionalStateOptions>(o =>
        o.PrepareTimeout = o.RemoteTransactionPingFrequency = o.ConfirmationRetryDelay = TimeSpan.FromSeconds(3)
    );
});
builder.Services.AddClusterSingleton<Auditor>("auditor");
builder.Services.AddSingleton<Teller>();

var app = builder.Build();
app.MapBank();

// Registers, the map and locks for other programs. This asks for no login, so it is for a closed network.
// The calls of operators admit no caller.
if (app.Configuration.GetValue<bool>("AnonymousApi"))
    app.MapWriteOnceApi("/api", api => api.TrustLocalhost = false).AllowAnonymous();
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.Run();
return 0;
