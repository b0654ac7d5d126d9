using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Protocol.Node;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace Actors.Tool.Tests;

/// <summary>Answers operators as the port of a node does: HTTP/2. What it answers is up to the test.</summary>
internal sealed class FakeNode : IAsyncDisposable
{
    private readonly WebApplication _app;

    private FakeNode(WebApplication app) => _app = app;

    /// <summary>The port on which it listens.</summary>
    public int Port => new Uri(_app.Urls.First()).Port;

    /// <summary>As a configuration names a node: its base port is two below.</summary>
    public string Address => $"127.0.0.1:{Port - 2}";

    /// <summary>What was asked: method, path below the endpoint, and who.</summary>
    public ConcurrentQueue<string> Asked { get; } = [];

    /// <summary>By method and path. A null path hangs; one that is missing is a problem of type not-found.</summary>
    public ConcurrentDictionary<string, Func<HttpContext, Task>> Answers { get; } = [];

    /// <summary>The answer to how the cluster is.</summary>
    public ClusterStatus Status
    {
        set => Answers["GET cluster"] = context => context.Response.WriteAsJsonAsync(value, JsonSerializerOptions.Web);
    }

    /// <param name="certificate">What it shows; null for clear text.</param>
    /// <param name="port">Where it listens; 0 for any port.</param>
    public static async Task<FakeNode> StartAsync(X509Certificate2? certificate = null, int port = 0)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port, listen =>
            {
                listen.Protocols = HttpProtocols.Http2;
                if (certificate is not null)
                    listen.UseHttps(ShownCertificate.Import(certificate));
            }));
        var app = builder.Build();
        var node = new FakeNode(app);
        app.Run(node.AnswerAsync);
        await app.StartAsync();
        return node;
    }

    /// <summary>A node with a backup, a report, an item and a slot.</summary>
    public static async Task<FakeNode> StartWithDataAsync()
    {
        var node = await StartAsync();
        var header = new BackupHeader(Guid.NewGuid(), DateTimeOffset.UnixEpoch, ["n1", "n2", "n3"], 3, 0, 1);
        node.Status = ClusterNodesTests.StatusOf(node);
        node.Answers["POST cluster/backups"] = context => context.Response.WriteAsJsonAsync(header);
        node.Answers[$"GET cluster/backups/{header.Id}"] = context =>
            context.Response.Body.WriteAsync(PageCodec.Encode(new StorePage([], null))).AsTask();
        node.Answers["GET support"] = context => context.Response.WriteAsync("{}");
        node.Answers["GET kv"] = context => context.Response.WriteAsync("""{"items":[{"key":"a","value":"Москва 東京"}],"version":1}""");
        node.Answers["GET logs/orders"] = context => context.Response.WriteAsync("""{"slot":0,"entries":[1]}""" + "\n");
        return node;
    }

    /// <summary>Answers with a problem.</summary>
    public static Func<HttpContext, Task> Problem(int status, string type, string detail) =>
        context =>
        {
            context.Response.StatusCode = status;
            return context.Response.WriteAsJsonAsync(
                new { type, detail },
                JsonSerializerOptions.Web,
                "application/problem+json",
                context.RequestAborted
            );
        };

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private Task AnswerAsync(HttpContext context)
    {
        var path = context.Request.Path.Value!["/v1/operator/".Length..];
        Asked.Enqueue($"{context.Request.Method} {path} {context.Request.Headers["actors-operator"]}");
        return Answers.TryGetValue($"{context.Request.Method} {path}", out var answer)
            ? answer(context)
            : Problem(StatusCodes.Status404NotFound, "not-found", "There is no such call.")(context);
    }
}
