using System.Security.Claims;
using System.Text.RegularExpressions;
using Actors.Server.Data;
using Actors.Server.Diagnostics;
using Actors.Server.Features;
using Actors.Server.Maps;
using Actors.Server.Singletons;
using Actors.Server.Streaming;
using Microsoft.AspNetCore.Authentication.BearerToken;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

[assembly: AssemblyFixture(typeof(Actors.Dashboard.Tests.Application))]

namespace Actors.Dashboard.Tests;

/// <summary>A web application that maps the page in several ways, with registers in memory and a cluster that is made up.</summary>
public sealed class Application : IAsyncLifetime
{
    private WebApplication? _application;

    public string Url { get; } = $"http://127.0.0.1:{FreePorts.One()}";

    internal string Environment { get; init; } = Environments.Production;

    internal MadeUpCluster Cluster { get; } = new();

    internal MemoryRegisters Registers { get; } = new();

    internal MadeUpSchedules Schedules { get; } = new();

    internal MadeUpFailures Failures { get; } = new();

    internal MadeUpData Data { get; } = new();

    internal LogLines Log { get; } = new();

    public HttpClient Http { get; private set; } = null!;

    /// <summary>The page as it was before the application had started.</summary>
    public string Early { get; private set; } = "";

    public IServiceProvider Services => _application!.Services;

    public async ValueTask InitializeAsync()
    {
        Http = new HttpClient(new ResolvedLinks()) { BaseAddress = new Uri(Url) };
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { EnvironmentName = Environment });
        builder.Logging.ClearProviders().AddProvider(Log).AddFilter("Microsoft", LogLevel.Warning);
        builder.WebHost.UseUrls(Url);
        builder.Services.AddSingleton<IClusterFigures>(Cluster);
        builder.Services.AddSingleton<ISiloFigures>(Cluster);
        builder.Services.AddSingleton<IClusterInspector>(Cluster);
        builder.Services.AddSingleton(Cluster.NewOperator());
        builder.Services.AddSingleton<IRegisters>(Registers);
        builder.Services.AddSingleton<IClusterSchedules>(Schedules);
        builder.Services.AddSingleton<IClusterFailures>(Failures);
        builder.Services.AddSingleton<ISiloData>(Data);
        builder.Services.AddSingleton(TimeProvider.System);
        ApplicationMap.Add(builder.Services);
        builder.Services.Configure<SiloOptions>(options => options.SiloName = "n2");
        LeaderElection.Add(builder.Services);
        builder.Services.AddAuthentication(BearerTokenDefaults.AuthenticationScheme).AddBearerToken();
        builder.Services.AddAuthorizationBuilder().AddPolicy("operators", policy => policy.RequireUserName("ada"));
        builder.Services.AddSingleton<IHostedService>(new EarlyVisitor(async () => Early = await Http.GetStringAsync("/cluster")));
        _application = builder.Build();
        _application.UsePathBase("/app");
        _application.UseRouting();
        _application.UseAuthentication();
        _application.UseAuthorization();
        _application.MapWriteOnceDashboard("/cluster", o => o.TrustLocalhost = true);
        _application.MapWriteOnceDashboard("/default");
        _application.MapWriteOnceDashboard("/policy", o => o.OperatorPolicy = "operators");
        _application.MapWriteOnceDashboard("/trusting", o => (o.TrustLocalhost, o.AllowEditing) = (true, true)).RequireAuthorization();
        _application.MapWriteOnceDashboard("/guarded").RequireAuthorization();
        _application.MapWriteOnceDashboard("/open").AllowAnonymous();
        _application.MapWriteOnceDashboard("/editable", o => (o.TrustLocalhost, o.AllowEditing) = (true, true));
        _application.MapWriteOnceDashboard("/backed-up", o => (o.TrustLocalhost, o.BackupDirectory) = (true, "missing-backups"));
        _application.MapWriteOnceDashboard("/named", o => (o.OperatorPolicy, o.AllowEditing) = ("operators", true)).AllowAnonymous();
        _application.MapWriteOnceDashboard("/misspelled", o => o.OperatorPolicy = "operator").AllowAnonymous();
        _application.MapGet("/login/{name}", (string name) =>
            Results.SignIn(new(new ClaimsIdentity([new(ClaimTypes.Name, name)], "test")))
        );
        await _application.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _application!.DisposeAsync();
    }

    /// <summary>Gives each link of a page the path that a browser would ask for.</summary>
    private sealed class ResolvedLinks() : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var answer = await base.SendAsync(request, cancellationToken);
            if (answer.Content.Headers.ContentType is { MediaType: "text/html" } type)
                answer.Content = new StringContent(
                    Regex.Replace(await answer.Content.ReadAsStringAsync(cancellationToken), "(?<= (href|src|action)=\")\\.[^\"?]*", link =>
                        new Uri(request.RequestUri!, link.Value).AbsolutePath
                    ),
                    type
                );
            return answer;
        }
    }

    /// <summary>Comes when the server listens, and the start is not over.</summary>
    private sealed class EarlyVisitor(Func<Task> visit) : IHostedLifecycleService
    {
        public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StartedAsync(CancellationToken cancellationToken) => visit();

        public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
