using System.Security.Claims;
using System.Text.Encodings.Web;
using System.Text.Json;
using Actors.AspNetCore;
using Actors.Operations;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Rewrite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Silo.Tests;

/// <summary>An application with settings, errors and logins of its own, which maps the API in several ways over registers in memory. A
/// caller names its role in the header <c>Role</c>.</summary>
public class Application : IAsyncLifetime
{
    /// <summary>A customer's key, which the status names.</summary>
    public const string Secret = "customer-17";

    private WebApplication? _application;

    public string Root { get; } = $"http://127.0.0.1:{FreePorts.One()}";

    internal MemoryRegisters Registers { get; } = new();

    internal LogLines Log { get; } = new();

    internal IServiceProvider Services => _application!.Services;

    public virtual async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { EnvironmentName = "Production" });
        builder.Logging.ClearProviders().AddProvider(Log);
        builder.WebHost.UseUrls(Root);
        builder.Services.AddSingleton<IRegisters>(Registers).AddOpenApi();
        builder.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseUpper);
        builder.Services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, Roles>("roles", null);
        foreach (var role in (string[])["reader", "writer", "operator"])
            builder.Services.AddAuthorizationBuilder().AddPolicy(role, policy => policy.RequireRole(role));
        var app = _application = builder.Build();
        app.UseExceptionHandler(new ExceptionHandlerOptions { ExceptionHandler = context => context.Response.WriteAsync("own error") });
        app.UseForwardedHeaders(new() { ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedPrefix });
        app.UseRewriter(new RewriteOptions().AddRewrite("^old/(.*)", "api/$1", skipRemainingRules: true));
        app.UsePathBase("/shop");
        app.UseRouting();
        app.UseAuthentication();
        app.UseAuthorization();
        app.MapOpenApi();
        app.MapWriteOnceApi(configure: api => api.TrustLocalhost = true);
        app.MapGroup("/kv/{tenant}").MapWriteOnceApi("/registers", api => api.TrustLocalhost = true);
        app.MapWriteOnceApi("/group", Closed).RequireAuthorization();
        app.MapWriteOnceApi("/open", Closed).AllowAnonymous();
        app.MapWriteOnceApi("/public", api => (api.WriterPolicy, api.TrustLocalhost) = ("writer", false)).AllowAnonymous();
        app.MapWriteOnceApi("/roles", api =>
        {
            (api.ReaderPolicy, api.WriterPolicy, api.OperatorPolicy) = ("reader", "writer", "operator");
            api.RefuseWrite = (_, key) => key.StartsWith("theirs/", StringComparison.Ordinal) ? "It is theirs." : null;
            api.GetStatus = GetStatusAsync;
        });
        app.MapGet("/own", () => new { OwnName = 1 });
        app.MapGet("/own/failure", string () => throw new NoQuorumException("None."));
        app.MapGet("/own/problem", string () => throw new NoQuorumException("None.")).WithWriteOnceProblems();
        app.MapWriteOnceApi("/local", api => (api.TrustLocalhost, api.GetStatus) = (true, GetStatusAsync)).AllowAnonymous();
        await app.StartAsync();

        static void Closed(WriteOnceApiOptions api) => (api.TrustLocalhost, api.GetStatus) = (false, GetStatusAsync);
    }

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
        {
            await _application.StopAsync();
            await _application.DisposeAsync();
        }
        GC.SuppressFinalize(this);
    }

    private static Task<ClusterStatus> GetStatusAsync(CancellationToken token)
    {
        var problem = new ClusterProblem
        {
            Name = "stream-failures",
            Subject = $"events/{Secret}",
            Since = DateTimeOffset.UnixEpoch,
            Silos = ["n1"],
            Detail = Secret,
            Remedy = Secret,
        };
        var node = new NodeStatus
        {
            Name = "n1",
            Sync = new() { Detail = Secret },
        };
        return Task.FromResult(new ClusterStatus { Nodes = [node], Problems = [problem] });
    }

    private sealed class Roles(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory loggers, UrlEncoder encoder)
        : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
    {
        protected override Task<AuthenticateResult> HandleAuthenticateAsync() =>
            Task.FromResult(
                Request.Headers["Role"] is [{ } roles]
                    ? AuthenticateResult.Success(
                        new(
                            new(new ClaimsIdentity(roles.Split(' ').Select(role => new Claim(ClaimTypes.Role, role)), Scheme.Name)),
                            Scheme.Name
                        )
                    )
                    : AuthenticateResult.NoResult()
            );
    }
}

/// <summary>The application of the contracts: one that runs elsewhere, as <c>.ci/samples</c> has it, or else the one above.</summary>
public sealed class MappedApi : Application
{
    public const string Name = "mapped API",
        Variable = "ACTORS_TEST_API";

    private static readonly string? Given = Environment.GetEnvironmentVariable(Variable);

    /// <summary>The address of the API, with its prefix.</summary>
    public string Url => Given ?? $"{Root}/shop/api";

    public bool HasNodes => Url == Given;

    public override ValueTask InitializeAsync() => HasNodes ? ValueTask.CompletedTask : base.InitializeAsync();
}

[CollectionDefinition(MappedApi.Name)]
public sealed class MappedApiCollection : ICollectionFixture<MappedApi>;
