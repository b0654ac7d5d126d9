using Actors.Protocol.Register;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Silo.Tests;

/// <summary>Who may call <c>MapWriteOnceApi</c>, and how it fits into an application.</summary>
public sealed class MappedApiTests(Application application) : IClassFixture<Application>
{
    private const string Elsewhere = "Host: shop.example",
        Json = "Content-Type: application/json";

    [Theory]
    [InlineData(Elsewhere, "forbidden")]
    [InlineData("X-Forwarded-For: 192.0.2.7", "forbidden")]
    [InlineData("X-Forwarded-For: 127.0.0.1", "forbidden")]
    [InlineData("X-Real-IP: 192.0.2.7", "forbidden")]
    [InlineData("Via: 1.1 proxy", "forbidden")]
    [InlineData("Forwarded: for=192.0.2.7", "forbidden")]
    [InlineData("Origin: https://other.example", "foreign-page")]
    [InlineData("Sec-Fetch-Site: cross-site", "foreign-page")]
    public async Task Without_authorization_only_this_machine_calls(string header, string type)
    {
        foreach (
            var call in (string[])
                ["PUT registers/closed", "GET registers/closed", "GET kv", "POST locks/a/release", "POST cluster/remove/n1"]
        )
        {
            var (status, answer) = await SendAsync(call.Replace(" ", " /api/", StringComparison.Ordinal), "", header);
            Assert.True(status == 403 && answer.Contains($"\"type\":\"{type}\"", StringComparison.Ordinal), $"{call}: {answer}");
            Assert.Contains("Policy in MapWriteOnceApi", answer, StringComparison.Ordinal);
        }
        Assert.Equal(404, (await SendAsync("GET /api/registers/closed")).Status);
    }

    /// <summary>The caller is on this machine, as behind a proxy that adds no header.</summary>
    [Theory]
    [InlineData("/roles/")]
    [InlineData("/group/cluster/")]
    [InlineData("/open/cluster/")]
    public async Task A_customer_who_is_logged_in_gets_no_call_of_another_role(string root)
    {
        var calls = (
            from endpoint in application.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where endpoint.RoutePattern.RawText!.StartsWith(root, StringComparison.Ordinal)
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            select $"{method} {System.Text.RegularExpressions.Regex.Replace(endpoint.RoutePattern.RawText!, "{.*?}", "1")}"
        ).ToList();
        Assert.True(calls.Count > 10);
        foreach (var call in calls)
        {
            var (status, answer) = await SendAsync(call, "", "Role: customer");
            Assert.True(status == 403, $"{call}: {answer}");
        }
    }

    [Theory]
    [InlineData("Production", "", "ReaderPolicy WriterPolicy OperatorPolicy")]
    [InlineData("Staging", "in a group", "ReaderPolicy WriterPolicy OperatorPolicy")]
    [InlineData("Production", "in an open group", "OperatorPolicy")]
    [InlineData("Production", "in a group with a login", "OperatorPolicy")]
    [InlineData("Production", "for operators", "ReaderPolicy WriterPolicy")]
    public async Task A_role_that_would_admit_no_caller_fails_the_start(string environment, string how, string options)
    {
        await using var app = NewApplication(environment, how, trustLocalhost: null);

        var failure = (await Assert.ThrowsAnyAsync<Exception>(() => app.StartAsync())).GetBaseException();

        Assert.Equal(
            [
                .. options.Split(' ').Select(option => $"api.{option} = \"POLICY\""),
                "api.TrustLocalhost = true",
                "api.TrustLocalhost = false",
            ],
            failure.Message.Split('\n').Skip(1).Select(line => line.Split(';')[0].Trim())
        );
    }

    /// <summary>An admitted operator gets 404, because this application is no silo.</summary>
    [Theory]
    [InlineData("Production", "", true, 404, 404)]
    [InlineData("Production", "in an open group", true, 404, 404)]
    [InlineData("Production", "in an open group", false, 404, 403)]
    [InlineData("Development", "", null, 404, 404)]
    [InlineData("Development", "in an open group", false, 404, 403)]
    public async Task The_application_says_whether_localhost_counts(string environment, string how, bool? trust, int read, int backup)
    {
        await using var app = NewApplication(environment, how, trust);
        await app.StartAsync();
        var root = new Uri(app.Urls.First());
        Assert.Equal(read, (await RawRequest.SendAsync(root, ["GET /api/registers/a HTTP/1.1"], "")).Status);
        Assert.Equal(backup, (await RawRequest.SendAsync(root, ["POST /api/cluster/backups HTTP/1.1"], "")).Status);
        await app.StopAsync();
    }

    [Theory]
    [InlineData("/group", "Role: customer", false)]
    [InlineData("/open", "Accept: */*", false)]
    [InlineData("/roles", "Role: reader writer", false)]
    [InlineData("/roles", "Role: reader operator", true)]
    [InlineData("/local", Elsewhere, false)]
    [InlineData("/local", "Accept: */*", true)]
    public async Task Only_operators_get_the_details_of_problems(string prefix, string header, bool isOperator)
    {
        var (status, answer) = await SendAsync($"GET {prefix}/cluster", "", header);
        Assert.True(status == 200 && answer.Contains("stream-failures", StringComparison.Ordinal), answer);
        Assert.Equal(isOperator, answer.Contains(Application.Secret, StringComparison.Ordinal));
    }

    /// <summary>An admitted operator gets 404, because this application is no silo.</summary>
    [Theory]
    [InlineData("PUT /group/registers/KEY", null, 401)]
    [InlineData("PUT /group/registers/KEY", "user", 201)]
    [InlineData("GET /group/registers/log/KEY", "user", 403)]
    [InlineData("POST /group/cluster/remove/n1", "operator", 403)]
    [InlineData("PUT /open/registers/KEY", null, 201)]
    [InlineData("POST /open/cluster/backups", null, 403)]
    [InlineData("GET /public/kv", null, 200)]
    [InlineData("PUT /public/kv/KEY", null, 403)]
    [InlineData("PUT /public/kv/KEY", "writer", 201)]
    [InlineData("GET /roles/kv", null, 401)]
    [InlineData("GET /roles/kv", "reader", 200)]
    [InlineData("PUT /roles/kv/KEY", "reader", 403)]
    [InlineData("PUT /roles/kv/KEY", "writer", 201)]
    [InlineData("GET /roles/registers/log/KEY", "reader", 403)]
    [InlineData("GET /roles/registers/log/KEY", "reader operator", 404)]
    [InlineData("POST /roles/cluster/backups", "writer", 403)]
    [InlineData("POST /roles/cluster/backups", "operator", 404)]
    public async Task The_application_says_who_calls_from_elsewhere(string call, string? role, int status)
    {
        var (told, answer) = await SendAsync(
            call.Replace("KEY", Answers.NewKey(), StringComparison.Ordinal),
            "",
            [Elsewhere, .. role is null ? [] : new[] { $"Role: {role}" }]
        );
        Assert.True(told == status, answer);
    }

    [Theory]
    [InlineData("PUT /roles/registers/theirs%2Fa", "")]
    [InlineData("PUT /roles/kv/theirs/a", "")]
    [InlineData("DELETE /roles/kv/theirs/a", "")]
    [InlineData("POST /roles/locks/theirs/a/acquire", """{"owner":"ada"}""")]
    [InlineData("POST /roles/kv", """{"else":[{"key":"theirs/a","remove":true}]}""")]
    public async Task The_application_refuses_keys(string call, string body) =>
        Assert.Contains("It is theirs.", (await SendAsync(call, body, "Role: writer", Json)).Answer, StringComparison.Ordinal);

    /// <summary>A browser sends these for any page, with its cookies and without asking.</summary>
    [Theory]
    [InlineData("POST /roles/cluster/remove/n1", "Origin: https://other.example", 403)]
    [InlineData("POST /roles/cluster/backups", "Sec-Fetch-Site: same-origin", 403)]
    [InlineData("POST /roles/locks/a/acquire", "Content-Type: text/plain", 415)]
    [InlineData("POST /roles/locks/a/acquire", "Origin: https://other.example", 415)]
    public async Task A_form_changes_nothing(string call, string header, int status) =>
        Assert.Equal(status, (await SendAsync(call, """{"owner":"ada"}""", "Role: writer operator", header)).Status);

    [Theory]
    [InlineData("/api", "a%2Fb/%252F/../c", "a/b/%2F/../c")]
    [InlineData("/shop/api", "a%2Fb/%252F/../c", "a/b/%2F/../c")]
    [InlineData("/%53hop/API", "a%2Fb/%252F", "a/b/%2F")]
    [InlineData("/kv/registers/registers", "registers/a%2Fb/%252F", "registers/a/b/%2F")]
    [InlineData("/kv/a%2F%C3%A9/registers", "%252F", "%2F")]
    [InlineData("/open", "a%2Fb/%252F", "a/b/%2F", "X-Forwarded-Prefix: /behind/a/proxy")]
    [InlineData("/old", "a/b%20c", "a/b c")]
    public async Task A_key_is_the_same_under_any_prefix(string prefix, string written, string key, string header = "Accept: */*")
    {
        var own = Answers.NewKey();
        var (status, answer) = await SendAsync($"PUT {prefix}/registers/{written}{own}", "", header);
        Assert.True(status == 201, answer);
        Assert.Contains(new RegisterKey(key + own), application.Registers.Decided.Keys);
    }

    [Theory]
    [InlineData("PUT /api/kv/../registers/a", 400, "malformed-key")]
    [InlineData("GET /api/kv/a/..", 400, "malformed-key")]
    [InlineData("PUT /api/registers/a/acceptors", 405, "Allow: GET\r")]
    [InlineData("POST /api/kv/a", 405, "Allow: GET, HEAD, PUT, DELETE\r")]
    [InlineData("GET /api/locks/a/b/renew", 405, "Allow: POST\r")]
    [InlineData("GET /api/locks", 404, "not-found")]
    [InlineData("GET /api/kv?limit=1001", 400, "limit must be a number from 1 to 1000")]
    [InlineData("POST /api/cluster/add/n4", 400, "lacks the parameter address")]
    public async Task A_request_without_a_call_gets_a_problem(string call, int status, string text)
    {
        var (told, answer) = await SendAsync(call);
        Assert.True(told == status && answer.Contains(text, StringComparison.Ordinal), answer);
    }

    [Fact]
    public async Task The_application_keeps_its_json_and_its_errors()
    {
        Assert.Contains("\"OWN_NAME\":1", (await SendAsync("GET /own")).Answer, StringComparison.Ordinal);
        Assert.Contains("own error", (await SendAsync("GET /own/failure")).Answer, StringComparison.Ordinal);
        Assert.Contains("\"type\":\"no-quorum\"", (await SendAsync("GET /own/problem")).Answer, StringComparison.Ordinal);
        Assert.DoesNotContain("problem", (await SendAsync("GET /api/other")).Answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_document_of_the_application_has_the_calls()
    {
        var document = (await SendAsync("GET /openapi/v1.json")).Answer;
        foreach (var path in (string[])["registers/{key}", "registers/{key}/acceptors", "kv", "locks/{name}/acquire", "cluster/backups"])
            Assert.Contains($"\"/api/{path}\"", document, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_application_without_registers_is_told_what_to_call()
    {
        await using var empty = WebApplication.CreateSlimBuilder().Build();
        Assert.Contains(
            "UseWriteOnce",
            Assert.Throws<InvalidOperationException>(() => empty.MapWriteOnceApi()).Message,
            StringComparison.Ordinal
        );
    }

    private static WebApplication NewApplication(string environment, string how, bool? trustLocalhost)
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { EnvironmentName = environment });
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddSingleton<IRegisters>(new MemoryRegisters());
        var app = builder.Build();
        app.MapGet("/before", () => "");
        var group = app.MapGroup("");
        (how.Contains("group", StringComparison.Ordinal) ? group : (IEndpointRouteBuilder)app).MapWriteOnceApi("/api", api =>
            (api.TrustLocalhost, api.OperatorPolicy) = (trustLocalhost, how == "for operators" ? "operators" : null)
        );
        if (how == "in an open group")
            group.AllowAnonymous();
        if (how == "in a group with a login")
            group.RequireAuthorization();
        return app;
    }

    private Task<(int Status, string Answer)> SendAsync(string call, string body = "", params string[] headers) =>
        RawRequest.SendAsync(new Uri(application.Root), [$"{call} HTTP/1.1", .. headers], body);
}
