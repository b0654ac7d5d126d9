using System.Net;
using System.Security.Claims;
using System.Text.Json;
using Actors.Server.Compaction;
using Actors.Server.Features;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Silo.Tests;

/// <summary>An application of one node with every entrance for operators. Its only operator is ada.</summary>
public sealed class OperatedApplication : IAsyncLifetime
{
    private readonly TempDirectory _data = new();
    private readonly int _port = FreePorts.Consecutive(4);
    private WebApplication _application = null!;

    internal LogLines Log { get; } = new();

    /// <summary>While it is set, schedules and compactions throw it.</summary>
    public Exception? Bug { get; set; }

    public IServiceProvider Services => _application.Services;

    public HttpClient Port =>
        field ??= new()
        {
            BaseAddress = new($"http://127.0.0.1:{_port + 2}/v1/operator/"),
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
            DefaultRequestHeaders = { { "actors-operator", "ada" } },
        };

    /// <summary>A caller of the API and the dashboard, on another machine.</summary>
    public HttpClient Web(string user) =>
        new()
        {
            BaseAddress = new($"http://127.0.0.1:{_port + 3}/api/"),
            DefaultRequestHeaders = { { "User", user }, { "Via", "1.1 proxy" } },
        };

    /// <summary>The lines of the audit log that a call adds, as "caller: subject".</summary>
    public async Task<List<string>> AuditOfAsync(Func<Task> call)
    {
        var before = Log.All.Count;
        await call();
        return
        [
            .. from line in Log.All.Skip(before)
            where line.Category == "Actors.Audit"
            let json = JsonElement.Parse(line.Text)
            select $"{json.GetProperty("caller")}: {json.GetProperty("subject")}",
        ];
    }

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { EnvironmentName = "Production" });
        builder.Logging.ClearProviders().AddProvider(Log);
        builder.WebHost.UseUrls($"http://127.0.0.1:{_port + 3}");
        builder.UseOrleans(silo => silo.UseWriteOnceLocalhost(_port, _data.Path));
        Breakable<IClusterSchedules, ClusterSchedules>(builder.Services);
        Breakable<CompactionJobs, CompactionJobs>(builder.Services);
        builder.Services.AddAuthentication().AddBearerToken();
        builder.Services.AddAuthorizationBuilder().AddPolicy("operators", policy => policy.RequireUserName("ada"));
        _application = builder.Build();
        _application.Use(
            (context, next) =>
            {
                context.User = new(new ClaimsIdentity([new(ClaimTypes.Name, $"{context.Request.Headers["User"]}")], "test"));
                return next(context);
            }
        );
        _application.UseAuthorization();
        _application.MapWriteOnceApi("/api", api => api.OperatorPolicy = "operators").RequireAuthorization();
        _application
            .MapWriteOnceDashboard("/page", page => (page.OperatorPolicy, page.AllowEditing) = ("operators", true))
            .RequireAuthorization();
        _application.MapWriteOnceDashboard("/open", page => page.OperatorPolicy = "operators").AllowAnonymous();
        await _application.StartAsync();
        // A cluster in use refuses a restore.
        (await Port.PutAsync("registers/used", null)).EnsureSuccessStatusCode();
    }

    public async ValueTask DisposeAsync()
    {
        Port.Dispose();
        await _application.StopAsync();
        await _application.DisposeAsync();
        _data.Dispose();
    }

    private void Breakable<TService, TClass>(IServiceCollection services)
        where TService : class
        where TClass : class, TService =>
        services
            .AddKeyedSingleton<TClass>("intact")
            .AddTransient<TService>(all => Bug is { } bug ? throw bug : all.GetRequiredKeyedService<TClass>("intact"));
}

[CollectionDefinition]
public sealed class OperatedCollection : ICollectionFixture<OperatedApplication>;
