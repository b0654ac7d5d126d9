using System.Net;
using System.Text.RegularExpressions;
using Actors.Node.Http;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;

namespace Actors.Silo.Tests;

/// <summary>What each role may call. The list comes from the application itself, so that a new endpoint without a role fails.</summary>
public sealed class RoleTests(LoginServer server) : IClassFixture<LoginServer>
{
    /// <summary>Every endpoint but the files of the pages, which are open.</summary>
    private IEnumerable<RouteEndpoint> Endpoints =>
        server.Server.Endpoints.OfType<RouteEndpoint>().Where(endpoint => endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null);

    [Fact]
    public async Task Every_endpoint_has_its_role()
    {
        var table = Endpoints
            .SelectMany(endpoint => MethodsOf(endpoint).Select(method => $"{RoleOf(endpoint), -9} {method, -6} {PathOf(endpoint)}"))
            .Distinct()
            .Order(StringComparer.Ordinal);
        Assert.Equal(await File.ReadAllLinesAsync(Path.Combine(AppContext.BaseDirectory, "Golden", "roles.txt")), table);
    }

    [Fact]
    public async Task A_smaller_role_is_refused_everywhere()
    {
        var refused = 0;
        foreach (var endpoint in Endpoints.Where(endpoint => endpoint.Metadata.GetMetadata<IAllowAnonymous>() is null))
        foreach (var method in MethodsOf(endpoint))
        {
            var target = PathOf(endpoint);
            using (var answer = await server.SendAsync(null, method, target))
                await answer.RequireProblemAsync(HttpStatusCode.Unauthorized, "no-login");
            var needed = Enum.Parse<CallerRole>(RoleOf(endpoint));
            foreach (var role in Enum.GetValues<CallerRole>().Where(role => role < needed))
            {
                using var answer = await server.SendAsync($"{role}".ToLowerInvariant(), method, target);
                await answer.RequireProblemAsync(HttpStatusCode.Forbidden, "forbidden");
                refused++;
            }
        }
        Assert.True(refused > 20);
    }

    [Theory]
    [InlineData("reader", "GET", "/registers/a", HttpStatusCode.NotFound)]
    [InlineData("reader", "GET", "/registers/log/a", HttpStatusCode.Forbidden)]
    [InlineData("reader", "GET", "/registers/orders/a/acceptors", HttpStatusCode.Forbidden)]
    [InlineData("operator", "GET", "/registers/log/a", HttpStatusCode.NotFound)]
    [InlineData("writer", "PUT", "/registers/any", HttpStatusCode.Created)]
    [InlineData("shop", "GET", "/registers/a", HttpStatusCode.NotFound)]
    [InlineData("shop", "PUT", "/registers/shop/a", HttpStatusCode.Created)]
    [InlineData("shop", "PUT", "/registers/shop%2Fb", HttpStatusCode.Created)]
    [InlineData("shop", "PUT", "/registers/other", HttpStatusCode.Forbidden)]
    [InlineData("shop", "PUT", "/registers/shop", HttpStatusCode.Forbidden)]
    [InlineData("shop", "POST", "/orders", HttpStatusCode.Forbidden)]
    [InlineData("operator", "GET", "/nodes", HttpStatusCode.OK)]
    [InlineData("reader", "GET", "/no/such/thing", HttpStatusCode.NotFound)]
    [InlineData(null, "GET", "/no/such/thing", HttpStatusCode.Unauthorized)]
    [InlineData("stranger", "GET", "/registers/a", HttpStatusCode.Unauthorized)]
    [InlineData(null, "GET", "/health/live", HttpStatusCode.OK)]
    [InlineData("stranger", "GET", "/health/live", HttpStatusCode.OK)]
    public async Task Each_caller_does_what_its_role_allows(string? caller, string method, string target, HttpStatusCode status)
    {
        using var answer = await server.SendAsync(caller, method, target);
        Assert.Equal(status, answer.StatusCode);
    }

    private static string RoleOf(RouteEndpoint endpoint) =>
        endpoint.Metadata.GetMetadata<IAllowAnonymous>() is not null ? "open"
        : endpoint.Metadata.GetOrderedMetadata<IAuthorizeData>() is [{ Policy: { } role }] ? role
        : "MISSING";

    /// <summary>The server turns HEAD into GET.</summary>
    private static IReadOnlyList<string> MethodsOf(RouteEndpoint endpoint) =>
        endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods is { Count: > 0 } methods
            ? [.. methods.Except(["HEAD"])]
            : ["GET"];

    /// <summary>A path that leads to the endpoint: 1 is a name and a number.</summary>
    private static string PathOf(RouteEndpoint endpoint) => $"/{Regex.Replace(endpoint.RoutePattern.RawText!, "{.*?}", "1").Trim('/')}";
}
