using System.Diagnostics;
using System.Net;
using Actors.Node.Http;
using Actors.Node.Lifetime;
using Actors.Server.Http;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Callers;
using Actors.Silo.Http.Nodes;
using Actors.Silo.Http.Problems;
using Actors.Silo.Nodes;
using Orleans.Dashboard;

namespace Actors.Silo.Http.Pages;

/// <summary>The Orleans dashboard. It needs an Orleans client, and the two would take a sixth of the CPU time of a start. So they are made
/// when the first visitor comes.</summary>
internal sealed class DashboardPages(
    SiloSettings settings,
    LocalNodes nodes,
    OwnMachine machine,
    ILoggerFactory loggers,
    IHostApplicationLifetime lifetime
) : IHostedService
{
    private static readonly TimeSpan ConnectsWithin = TimeSpan.FromSeconds(10),
        RetryInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Task<Served>? _served;

    /// <exception cref="ProblemException">The dashboard is not served, or not yet.</exception>
    public async Task ServeAsync(HttpContext context)
    {
        if (machine.Refusal is { } open)
            throw new ProblemException(
                StatusCodes.Status403Forbidden,
                DemoProblems.NoDashboard,
                "The dashboard is not served here",
                $"This server disables the dashboard: {open}."
            );
        RequireNodeExtensions.Require(context);
        var (host, pages) = await ConnectedAsync(context.RequestAborted);
        var services = context.RequestServices;
        await using var scope = host.Services.CreateAsyncScope();
        context.RequestServices = scope.ServiceProvider;
        // The dashboard has routes of its own.
        context.SetEndpoint(null);
        try
        {
            await pages(context);
        }
        // Orleans' pages take the address of a silo from the caller, and expect it to be right.
        catch (InvalidOperationException exception) when (exception.InnerException is FormatException address)
        {
            throw new ProblemException(
                StatusCodes.Status404NotFound,
                DemoProblems.NodeNotFound,
                "There is no such silo",
                $"{address.Message}. {PagesExtensions.Dashboard} shows all silos."
            );
        }
        catch (OrleansException exception)
        {
            throw new ProblemException(
                StatusCodes.Status503ServiceUnavailable,
                NodeProblems.NotReady,
                "A silo does not answer the dashboard",
                $"The silo may have stopped: {PagesExtensions.Dashboard} shows all silos. {exception.Message.Split('\n')[0].TrimEnd()}"
            );
        }
        finally
        {
            context.RequestServices = services;
        }
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>The client leaves before the silos stop.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (_served is not { IsCompletedSuccessfully: true } served)
            return;
        using var host = (await served).Host;
        await host.StopAsync(cancellationToken);
    }

    /// <exception cref="ProblemException">It is not connected in time, or the process stops.</exception>
    private async Task<Served> ConnectedAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await ConnectOnce().WaitAsync(ConnectsWithin, cancellationToken);
        }
        catch (Exception exception)
            when (exception is TimeoutException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            throw new ProblemException(
                StatusCodes.Status503ServiceUnavailable,
                NodeProblems.Starting,
                "The dashboard is starting",
                "The dashboard is not connected to a node yet. Try again."
            );
        }
    }

    /// <summary>Connects, unless that has succeeded or is under way.</summary>
    private Task<Served> ConnectOnce()
    {
        lock (_lock)
        {
            if (_served is { IsFaulted: false, IsCanceled: false })
                return _served;
            // The client outlives the request that it is made for.
            using (ExecutionContext.SuppressFlow())
                return _served = Task.Run(ConnectAsync);
        }
    }

    private async Task<Served> ConnectAsync()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddSingleton(loggers);
        builder.Services.AddSingleton<IHostLifetime, NodeLifetime>();
        builder.Services.AddRouting();
        builder.Services.AddSingleton(new DiagnosticListener("Microsoft.AspNetCore"));
        builder.UseOrleansClient(orleans =>
        {
            SiloClustering.Configure(orleans, settings, nodes.All.Select(node => node.Gateway).OfType<IPEndPoint>());
            orleans.UseConnectionRetryFilter(
                static async (_, cancellationToken) =>
                {
                    await Task.Delay(RetryInterval, cancellationToken);
                    return true;
                }
            );
            orleans.AddDashboard();
        });
        var host = builder.Build();
        try
        {
            await host.StartAsync(lifetime.ApplicationStopping);
            var pages = new ApplicationBuilder(host.Services);
            pages.UseRouting();
            pages.UseEndpoints(static endpoints => endpoints.MapOrleansDashboard(PagesExtensions.Dashboard));
            // One of the pages shows what the process logs.
            foreach (var page in host.Services.GetServices<ILoggerProvider>())
                loggers.AddProvider(page);
            return new Served(host, pages.Build());
        }
        catch
        {
            host.Dispose();
            throw;
        }
    }

    private sealed record Served(IHost Host, RequestDelegate Pages);
}
