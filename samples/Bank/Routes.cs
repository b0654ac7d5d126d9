using Actors;

namespace Bank;

public static class Routes
{
    public static void MapBank(this WebApplication app)
    {
        // Until the others notice that a node has died, calls of its grains fail, and transactions with them. The request is not at fault.
        app.Use(
            async (http, next) =>
            {
                try
                {
                    await next(http);
                }
                catch (Exception exception) when (exception is OrleansException or TimeoutException or RegisterException)
                {
                    app.Logger.LogWarning(
                        "{Path} answers 503: {Problem}",
                        http.Request.Path,
                        exception.GetBaseException().Message.Split('\n')[0]
                    );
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
    }
}
