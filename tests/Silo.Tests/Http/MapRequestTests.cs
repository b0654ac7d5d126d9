using System.Net;
using Actors.Silo.Configuration;

namespace Actors.Silo.Tests;

/// <summary>Who may read and change the map, and what is refused.</summary>
public sealed class MapRequestTests(LoginServer server) : IClassFixture<LoginServer>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("reader", """{ "then": [{ "key": "shop/a", "value": "1" }] }""", HttpStatusCode.Forbidden)]
    [InlineData("shop", """{ "then": [{ "key": "shop/a", "value": "1" }, { "key": "other", "value": "1" }] }""", HttpStatusCode.Forbidden)]
    [InlineData(
        "shop",
        """{ "then": [{ "key": "shop/a", "value": "1" }], "else": [{ "key": "b", "remove": true }] }""",
        HttpStatusCode.Forbidden
    )]
    [InlineData(
        "shop",
        """{ "if": [{ "key": "other", "exists": false }], "then": [{ "key": "shop/a", "value": "1" }] }""",
        HttpStatusCode.OK
    )]
    [InlineData("writer", """{ "then": [{ "key": "any", "value": "1" }] }""", HttpStatusCode.OK)]
    public async Task A_writer_changes_only_its_own_keys(string caller, string body, HttpStatusCode status)
    {
        using var answer = await SendAsync(caller, HttpMethod.Post, "/kv", body);
        Assert.Equal(status, answer.StatusCode);
        if (status == HttpStatusCode.Forbidden)
            await answer.RequireProblemAsync(status, "forbidden");
    }

    [Theory]
    [InlineData("""{ "then": [{ "key": "a" }] }""", "then[0]: An item needs 'value'")]
    [InlineData("""{ "then": [{ "key": "a", "value": "", "valueBase64": "" }] }""", "then[0]: An item needs 'value'")]
    [InlineData("""{ "then": [{ "key": "", "value": "" }] }""", "then[0]: A key must have 1 to 512 characters")]
    [InlineData("""{ "then": [{ "key": "a", "value": "", "expiresAfter": 0 }] }""", "then[0]: An item can be removed after 1 to")]
    [InlineData("""{ "else": [{ "key": "a", "remove": true, "value": "" }] }""", "else[0]: A key that is removed must not have a value")]
    [InlineData("""{ "if": [{ "key": "a", "version": 1, "exists": true }] }""", "if[0]: A condition must have 'version' or 'exists'")]
    [InlineData("""{ "then": [{ "key": "a", "value": "1" }, { "key": "a", "remove": true }] }""", "changes 'a' 2 times.")]
    [InlineData("""{ "then": [null] }""", "")]
    [InlineData("[]", "")]
    public async Task A_wrong_transaction_is_refused_with_its_place(string body, string detail)
    {
        using var answer = await SendAsync("writer", HttpMethod.Post, "/kv", body);
        var problem = await answer.RequireProblemAsync(HttpStatusCode.BadRequest, "malformed-request");
        Assert.Contains(detail, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/kv?limit=0", null, null)]
    [InlineData("/kv?limit=1001", null, null)]
    [InlineData("/kv?limit=x", null, null)]
    [InlineData("/kv", "Last-Event-ID", "x")]
    [InlineData("/kv", "Last-Event-ID", "-1")]
    public async Task A_wrong_question_is_refused(string target, string? header, string? value)
    {
        using var answer = await SendAsync(
            "reader",
            HttpMethod.Get,
            target,
            null,
            (header, value),
            ("Accept", header is null ? null : "text/event-stream")
        );
        await answer.RequireProblemAsync(HttpStatusCode.BadRequest, "malformed-request");
    }

    [Theory]
    [InlineData("/kv/a", "0", "malformed-request")]
    [InlineData("/kv/a", "soon", "malformed-request")]
    [InlineData("/kv/a", "1e9", "malformed-request")]
    [InlineData("/registers/a", "30", "unsupported-header")]
    public async Task A_time_that_cannot_be_kept_is_refused(string target, string seconds, string type)
    {
        using var answer = await SendAsync("writer", HttpMethod.Put, target, "x", ("Expires-After", seconds));
        await answer.RequireProblemAsync(HttpStatusCode.BadRequest, type);
    }

    [Fact]
    public async Task A_caller_has_only_so_many_watches_open()
    {
        await using var limited = await StubServer.StartAsync(new MemoryRegisters(), (LoginSettings.RateKey, "2"));
        using var first = await WatchAsync();
        using var second = await WatchAsync();
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (first.StatusCode, second.StatusCode));
        // Another second has begun, in which it may send one more request.
        await Eventually.IsAsync("it may ask again", async () =>
        {
            using var list = await limited.Client.GetAsync("/kv", Token);
            return list.IsSuccessStatusCode;
        });
        using (var third = await WatchAsync())
            await third.RequireProblemAsync(HttpStatusCode.TooManyRequests, "too-many-requests");
        first.Dispose();
        await Eventually.IsAsync("it may watch again", async () =>
        {
            using var fourth = await WatchAsync();
            return fourth.IsSuccessStatusCode;
        });

        Task<HttpResponseMessage> WatchAsync()
        {
            var request = new HttpRequestMessage(HttpMethod.Get, "/kv") { Headers = { { "Accept", "text/event-stream" } } };
            return limited.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Token);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        string caller,
        HttpMethod method,
        string target,
        string? body,
        params (string? Name, string? Value)[] headers
    )
    {
        var request = new HttpRequestMessage(method, target) { Content = body is null ? null : Answers.Json(body) };
        request.Headers.Authorization = new("Bearer", caller);
        foreach (var (name, value) in headers)
            if (name is not null && value is not null)
                request.Headers.TryAddWithoutValidation(name, value);
        return await server.Server.Client.SendAsync(request, Token);
    }
}
