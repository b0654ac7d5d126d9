using System.Net;
using Actors.Protocol.Register;

namespace Actors.Silo.Tests;

/// <summary>The answers over HTTP without a decision. "No quorum" and "unknown outcome" differ, because they allow different next
/// steps.</summary>
public sealed class OutcomeTests(OutcomeTests.Servers servers) : IClassFixture<OutcomeTests.Servers>
{
    private const string Order = """{"customer":"anna","items":[{"sku":"tea","quantity":1}]}""";

    public static TheoryData<string, string, string?, string> Calls =>
        new()
        {
            { "PUT", "/registers/key", "x", "retry with the same Idempotency-Key" },
            { "GET", "/registers/key", null, "Retrying is safe" },
            { "POST", "/orders", Order, "send it again with the same id" },
            { "GET", "/orders/17", null, "Retrying is safe" },
            { "POST", "/orders/17/ship", null, "It is safe to ask again" },
            { "GET", "/user-of-the-day", null, "It is safe to ask again" },
            { "PUT", "/kv/key", "x", "retry with the same Idempotency-Key" },
            { "DELETE", "/kv/key", null, "retry with the same Idempotency-Key" },
            { "GET", "/kv/key", null, "Retrying is safe" },
            { "GET", "/locks/key", null, "Retrying is safe" },
            { "POST", "/locks/key/acquire", """{"owner":"anna"}""", "acquire again as the same owner" },
            { "POST", "/locks/key/renew", """{"token":1}""", "renew again with the same token" },
            { "POST", "/locks/key/release", """{"token":1}""", "release again with the same token" },
            { "DELETE", "/users/Leslie", null, "It is safe to ask again" },
        };

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task An_unknown_outcome_is_504_and_says_what_to_do(string method, string target, string? body, string advice)
    {
        using var answer = await SendAsync(servers.Unknown, method, target, body);
        var problem = await answer.RequireProblemAsync(HttpStatusCode.GatewayTimeout, "unknown-outcome");
        RequireAdvice(advice, problem.GetProperty("detail").GetString()!);
        // Retry-After would not help: the id of the retry matters, not its time.
        Assert.Null(answer.Headers.RetryAfter);
        Assert.True(answer.Headers.CacheControl?.NoStore);
    }

    [Theory]
    [InlineData("PUT", "x")]
    [InlineData("GET", null)]
    public async Task A_register_whose_acceptors_contradict_each_other_is_500_and_says_so(string method, string? body)
    {
        await using var server = await StubServer.StartAsync(
            new MemoryRegisters { Fault = (_, _) => throw new InvariantException("Register 'key': No round is left above 7.") }
        );
        using var answer = await SendAsync(server, method, "/registers/key", body);
        Assert.Contains(
            "No round is left",
            (await answer.RequireProblemAsync(HttpStatusCode.InternalServerError, "broken-register")).GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task No_quorum_is_503_and_says_when_to_come_back(string method, string target, string? body, string advice)
    {
        using var answer = await SendAsync(servers.NoQuorum, method, target, body);
        RequireAdvice(
            advice,
            (await answer.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, "no-quorum")).GetProperty("detail").GetString()!
        );
        Assert.NotNull(answer.Headers.RetryAfter);
    }

    /// <summary>In the words of the endpoint, and not of what is underneath.</summary>
    private static void RequireAdvice(string advice, string detail)
    {
        Assert.Contains(advice, detail, StringComparison.Ordinal);
        Assert.DoesNotContain("proposal id", detail, StringComparison.Ordinal);
        Assert.DoesNotContain("under the same id", detail, StringComparison.Ordinal);
    }

    private static Task<HttpResponseMessage> SendAsync(StubServer server, string method, string target, string? body) =>
        server.Client.SendAsync(
            server.Client.Request(
                new HttpMethod(method),
                target,
                body is null ? null
                    : body.StartsWith('{') ? Answers.Json(body)
                    : new StringContent(body)
            )
        );

    /// <summary>A server for each fault: what one leaves behind is not there for the others.</summary>
    public sealed class Servers : IAsyncLifetime
    {
        internal StubServer Unknown { get; private set; } = null!;

        internal StubServer NoQuorum { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Unknown = await StubServer.StartAsync(new MemoryRegisters { Fault = RegisterFaults.UnknownOutcome });
            NoQuorum = await StubServer.StartAsync(new MemoryRegisters { Fault = RegisterFaults.NoQuorum });
        }

        public async ValueTask DisposeAsync()
        {
            await Unknown.DisposeAsync();
            await NoQuorum.DisposeAsync();
        }
    }
}
