using Actors;
using Bank;
using Orleans.Configuration;

// Three processes: dotnet run -- n1, dotnet run -- n2, dotnet run -- n3.
var node = args.FirstOrDefault() ?? "n1";
var builder = WebApplication.CreateBuilder();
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

// Until the others notice that a node has died, calls of its grains fail, and transactions with them. Nothing is wrong with the request.
app.Use(
    async (http, next) =>
    {
        try
        {
            await next(http);
        }
        catch (Exception exception) when (exception is OrleansException or TimeoutException or RegisterException)
        {
            app.Logger.LogWarning("{Path} answers 503: {Problem}", http.Request.Path, exception.GetBaseException().Message.Split('\n')[0]);
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            http.Response.Headers.RetryAfter = "1";
            await http.Response.WriteAsync("A node may just have died. Ask again: a payment is made once.\n");
        }
    }
);

// A payment may be repeated under its id, at any node: it is made once.
var payments = app.MapGroup("/payments/{id}")
    .AddEndpointFilter(
        async (call, next) =>
            call.GetArgument<Payment>(0).IsPossible()
                ? await next(call)
                : Results.BadRequest($"Customers: {string.Join(", ", Teller.Customers)}")
    );
payments.MapPut("/", ([AsParameters] Payment payment, Teller teller) => teller.PayAsync(payment));
payments.MapPut("/later", ([AsParameters] Payment payment, IGrainFactory grains) =>
    grains.GetGrain<ILaterPayment>(payment.Id).SetAsync(payment)
);
payments.MapPut("/often", ([AsParameters] Payment payment, IGrainFactory grains) =>
    grains.GetGrain<IStandingOrder>(payment.Id).SetAsync(payment)
);

app.MapGet("/accounts/{customer}", (string customer, IGrainFactory grains) => grains.GetGrain<IAccount>(customer).ReadAsync());
app.MapGet("/inboxes/{customer}", (string customer, IGrainFactory grains) => grains.GetGrain<IInbox>(customer).ReadAsync());
app.MapPost("/receipts/{text}", (string text, IGrainFactory grains) => grains.GetGrain<IPrinter>("lobby").PrintAsync(text));
app.MapGet("/sum", (Teller teller) => teller.SumAsync());
app.MapGet("/auditor", async (ILeaderElection election, CancellationToken closed) =>
    await election.WatchAsync("auditor", closed).FirstAsync(closed)
);

// Registers, the map and locks for other programs. This asks for no login, so it is for a closed network.
if (app.Configuration.GetValue<bool>("AnonymousApi"))
    app.MapWriteOnceApi("/api").AllowAnonymous();
app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == "node" });
app.Run();
