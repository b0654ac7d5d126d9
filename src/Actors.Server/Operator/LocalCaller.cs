using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Operator;

/// <summary>Tells callers on the application's own machine from others, for endpoints that have no authorization.</summary>
internal static class LocalCaller
{
    /// <summary>How the headers of proxies begin. ASP.NET Core renames those that it has applied to <c>X-Original-…</c>: then the address
    /// of the connection is only what a caller claims.</summary>
    private static readonly string[] ProxyHeaders = ["Forwarded", "Via", "X-Forwarded", "X-Original-", "X-Real-IP", "X-Envoy-"];

    /// <summary>Whether it counts that a caller is local. A proxy on this machine that adds no header makes every caller look so.</summary>
    /// <param name="services">Those of the application.</param>
    /// <param name="isTrusted">Whether the application says that it has no such proxy.</param>
    public static bool Counts(IServiceProvider services, bool isTrusted) =>
        isTrusted || services.GetRequiredService<IHostEnvironment>().IsDevelopment();

    /// <summary>A proxy on this machine calls for others, and a foreign name that leads here belongs to a foreign page.</summary>
    public static bool IsLocal(this HttpContext context) =>
        (context.Connection.RemoteIpAddress is null || IPAddress.IsLoopback(context.Connection.RemoteIpAddress))
        && !IsProxied(context.Request)
        && (
            context.Request.Host.Host == "localhost"
            || (IPAddress.TryParse(context.Request.Host.Host, out var host) && IPAddress.IsLoopback(host))
        );

    /// <summary>Whether a proxy gives itself away. With few settings, nginx does so by HTTP/1.0 alone, which no browser uses, and its
    /// latest versions not at all.</summary>
    private static bool IsProxied(HttpRequest request) =>
        HttpProtocol.IsHttp10(request.Protocol)
        || request.Headers.Keys.Any(name => ProxyHeaders.Any(proxy => name.StartsWith(proxy, StringComparison.OrdinalIgnoreCase)));
}
