using System.Text.Json;
using Actors.Demo;
using Actors.Node.Configuration;
using Actors.Node.Http;
using Actors.Server.Operator;
using Actors.Silo.Configuration;
using Actors.Silo.Http;
using Actors.Silo.Http.Login;
using Actors.Silo.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Silo.Tests;

/// <summary>The product's own HTTP in this process, with no node behind it.</summary>
internal sealed class StubServer : IAsyncDisposable
{
    private readonly WebApplication _application;

    private StubServer(WebApplication application, string url, LogLines log) =>
        (_application, Client, Log) = (application, new HttpClient { BaseAddress = new Uri(url) }, log);

    public HttpClient Client { get; }

    /// <summary>All that it serves.</summary>
    public IReadOnlyList<Endpoint> Endpoints => _application.Services.GetRequiredService<EndpointDataSource>().Endpoints;

    /// <summary>What it has logged.</summary>
    public LogLines Log { get; }

    /// <summary>The lines of the audit log that tell of a path. Each line must be a JSON object.</summary>
    public IReadOnlyList<JsonElement> AuditOf(string path) =>
        [
            .. Log
                .All.Where(line => line.Category == AuditLine.Category)
                .Select(line => JsonSerializer.Deserialize<JsonElement>(line.Text))
                .Where(line => line.GetProperty("path").GetString() == path),
        ];

    /// <summary>What a page of that visitor gets.</summary>
    public AsyncServiceScope Visit(string visitor)
    {
        var scope = _application.Services.CreateAsyncScope();
        var user = new Caller(visitor, CallerRole.Operator).ToClaims("test");
        (
            (IHostEnvironmentAuthenticationStateProvider)scope.ServiceProvider.GetRequiredService<AuthenticationStateProvider>()
        ).SetAuthenticationState(Task.FromResult(new AuthenticationState(user)));
        return scope;
    }

    /// <param name="registers">What it serves.</param>
    /// <param name="more">Configuration besides where it listens, which is a port of loopback by default.</param>
    public static async Task<StubServer> StartAsync(IRegisters registers, params (string Key, string Value)[] more)
    {
        var url = $"http://127.0.0.1:{FreePorts.One()}";
        var settings = SiloSettings.From(
            new ConfigurationBuilder()
                .AddInMemoryCollection(
                    new Dictionary<string, string?> { [HttpSettings.UrlsKey] = url, [$"{SiloSettings.UsersKey}:0"] = "Leslie" }
                )
                .AddInMemoryCollection(Pairs(more))
                .Build()
        );
        var builder = WebApplication.CreateBuilder(
            new WebApplicationOptions
            {
                ApplicationName = "Silo",
                EnvironmentName = Environments.Production,
                ContentRootPath = AppContext.BaseDirectory,
            }
        );
        var log = new LogLines();
        builder.Logging.ClearProviders().AddProvider(log);
        builder.Services.AddNodes(settings);
        builder.Services.AddSingleton(registers);
        builder.Services.AddSingleton<IOrderDesks, Desks>();
        builder.Configuration.AddInMemoryCollection(Pairs(more));
        builder.AddApi(settings);
        var application = builder.Build();
        application.UseApi(settings);
        await application.StartAsync();
        return new StubServer(application, application.Urls.First().Replace("0.0.0.0", "127.0.0.1", StringComparison.Ordinal), log);
    }

    private static IEnumerable<KeyValuePair<string, string?>> Pairs((string Key, string Value)[] more) =>
        more.Select(each => KeyValuePair.Create(each.Key, (string?)each.Value));

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _application.DisposeAsync();
    }

    /// <summary>Asks two desks for each answer, as if the node of the first one had stopped in between.</summary>
    private sealed class Desks(IRegisters registers, TimeProvider time, OrderHistory history) : IOrderDesks
    {
        public Task<OrderPage> ListAsync(OrderState? state, string? after, int limit, CancellationToken cancellationToken) =>
            new OrderList(registers).ListAsync(state, after, limit, cancellationToken);

        public async Task<T> AskAsync<T>(Func<OrderDesk, CancellationToken, Task<T>> ask, CancellationToken cancellationToken)
        {
            await ask(new OrderDesk(registers, time, history), cancellationToken);
            return await ask(new OrderDesk(registers, time, history), cancellationToken);
        }
    }
}
