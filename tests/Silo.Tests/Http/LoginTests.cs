using System.Net;
using System.Text.Json;
using Actors.Pages.Cluster;
using Actors.Silo.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Actors.Silo.Tests;

/// <summary>How callers log in, and what is told of them.</summary>
public sealed class LoginTests(LoginServer server) : IClassFixture<LoginServer>
{
    [Fact]
    public async Task A_browser_logs_in_on_a_page()
    {
        using var browser = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false })
        {
            BaseAddress = server.Server.Client.BaseAddress,
        };
        browser.DefaultRequestHeaders.Add("Accept", "text/html");
        using (var asked = await browser.GetAsync("/browse?key=a"))
            Assert.Equal("/login?back=%2Fbrowse%3Fkey%3Da", asked.Headers.Location?.ToString());
        Assert.Contains(
            "value=\"/browse?key=a\"",
            await browser.GetStringAsync("/login?back=%2Fbrowse%3Fkey%3Da"),
            StringComparison.Ordinal
        );

        await LogInAsync("stranger", "/browse", "/browse");
        Assert.Contains("not valid", await browser.GetStringAsync("/login"), StringComparison.Ordinal);
        await LogInAsync("reader", "//evil.example", "/");
        Assert.Equal(HttpStatusCode.Redirect, (await browser.GetAsync("/browse")).StatusCode);
        Assert.Contains("You are reader", await browser.GetStringAsync("/login"), StringComparison.Ordinal);
        await LogInAsync("operator", "/browse", "/browse");
        Assert.Contains("<h1", await browser.GetStringAsync("/browse"), StringComparison.Ordinal);
        await LogInAsync("", null, "/");
        Assert.Equal(HttpStatusCode.Redirect, (await browser.GetAsync("/browse")).StatusCode);

        async Task LogInAsync(string key, string? back, string leadsTo)
        {
            var form = new Dictionary<string, string> { ["key"] = key };
            if (back is not null)
                form["back"] = back;
            using var answer = await browser.PostAsync("/login", new FormUrlEncodedContent(form));
            Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
            Assert.Equal(leadsTo, answer.Headers.Location?.ToString());
            var cookie = answer.Headers.GetValues("Set-Cookie").Single();
            Assert.Contains("samesite=strict", cookie, StringComparison.Ordinal);
            Assert.Contains("httponly", cookie, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Operators_writers_and_denials_are_in_the_audit_log()
    {
        (await server.SendAsync("operator", "POST", "/nodes/audited/heal")).Dispose();
        (await server.SendAsync("writer", "PUT", "/registers/audited")).Dispose();
        (await server.SendAsync("reader", "PUT", "/registers/denied?key=secret")).Dispose();
        await Eventually.IsAsync("all are told", () =>
            Task.FromResult(server.Server.AuditOf("/nodes/audited/heal").Count + server.Server.AuditOf("/registers/audited").Count == 2)
        );
        var (done, denied) = (server.Server.AuditOf("/nodes/audited/heal").Single(), server.Server.AuditOf("/registers/denied").Single());
        Assert.Equal(("done", "operator", 404), Of(done));
        Assert.Equal(("denied", "reader", 403), Of(denied));
        Assert.Contains("needs the role writer", denied.GetProperty("reason").GetString(), StringComparison.Ordinal);
        Assert.DoesNotContain("secret", denied.GetRawText(), StringComparison.Ordinal);

        static (string?, string?, int) Of(JsonElement line) =>
            (line.GetProperty("event").GetString(), line.GetProperty("caller").GetString(), line.GetProperty("status").GetInt32());
    }

    [Fact]
    public async Task The_switches_of_pages_are_in_the_audit_log()
    {
        await using var visit = server.Server.Visit("ada");
        var switches = visit.ServiceProvider.GetRequiredService<INodeSwitches>();
        var node = switches.Nodes[0].Node;
        var linesBefore = -1;
        switches.Changed += () => linesBefore = server.Server.AuditOf($"/nodes/{node}/heal").Count;
        await switches.HealAsync(node);
        var line = server.Server.AuditOf($"/nodes/{node}/heal").Single();
        Assert.Equal(0, linesBefore);
        Assert.Equal(("ada", "PAGE"), (line.GetProperty("caller").GetString(), line.GetProperty("method").GetString()));

        await Assert.ThrowsAsync<ArgumentException>(() => switches.CutAsync("unplugged"));
        Assert.Empty(server.Server.AuditOf("/nodes/unplugged/cut"));
    }

    [Fact]
    public async Task A_token_of_another_server_says_what_its_caller_may_do()
    {
        var key = new SymmetricSecurityKey(new byte[32]) { KeyId = "test" };
        await using var tokens = await StubServer.StartAsync(
            new MemoryRegisters(),
            (LoginSettings.KindKey, "jwt"),
            ($"{LoginSettings.JwtKey}:ValidIssuer", "issuer"),
            ($"{LoginSettings.JwtKey}:ValidAudience", "actors"),
            ($"{LoginSettings.JwtKey}:SigningKeys:0:Issuer", "issuer"),
            ($"{LoginSettings.JwtKey}:SigningKeys:0:Value", Convert.ToBase64String(key.Key))
        );
        Assert.Equal(HttpStatusCode.Created, await PutAsync("actors", "writer", "/registers/shop/a"));
        Assert.Equal(HttpStatusCode.Forbidden, await PutAsync("actors", "writer", "/registers/a"));
        Assert.Equal(HttpStatusCode.Forbidden, await PutAsync("actors", "reader", "/registers/shop/b"));
        Assert.Equal(HttpStatusCode.Forbidden, await PutAsync("actors", "king", "/registers/shop/b"));
        Assert.Equal(HttpStatusCode.Forbidden, await PutAsync("actors", "2", "/registers/shop/b"));
        Assert.Equal(HttpStatusCode.Unauthorized, await PutAsync("others", "writer", "/registers/shop/b"));

        async Task<HttpStatusCode> PutAsync(string audience, string role, string target)
        {
            var token = new JsonWebTokenHandler().CreateToken(
                new SecurityTokenDescriptor
                {
                    Issuer = "issuer",
                    Audience = audience,
                    Claims = new Dictionary<string, object>
                    {
                        ["sub"] = "till",
                        ["role"] = role,
                        ["prefix"] = new[] { "shop/", "till/" },
                    },
                    SigningCredentials = new SigningCredentials(key, SecurityAlgorithms.HmacSha256),
                }
            );
            using var request = new HttpRequestMessage(HttpMethod.Put, target) { Headers = { Authorization = new("Bearer", token) } };
            using var answer = await tokens.Client.SendAsync(request);
            return answer.StatusCode;
        }
    }

    [Fact]
    public async Task Each_caller_has_a_limit_of_its_own()
    {
        await using var limited = await StubServer.StartAsync(new MemoryRegisters(), (LoginSettings.RateKey, "2"));
        HttpResponseMessage[] answers = [];
        // Requests of one second count; on a slow machine they may fall into several.
        await Eventually.IsAsync("one is too many", async () =>
        {
            answers = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => limited.Client.GetAsync("/registers/a")));
            return answers.Any(answer => answer.StatusCode == HttpStatusCode.TooManyRequests);
        });
        await answers
            .First(answer => answer.StatusCode == HttpStatusCode.TooManyRequests)
            .RequireProblemAsync(HttpStatusCode.TooManyRequests, "too-many-requests");
        foreach (var probe in await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => limited.Client.GetAsync("/health/live"))))
            Assert.Equal(HttpStatusCode.OK, probe.StatusCode);
    }

    [Theory]
    [InlineData("/registers/none")]
    [InlineData("/health/live")]
    [InlineData("/login")]
    [InlineData("/_content/Actors.Pages/pages.css")]
    public async Task Every_answer_tells_browsers_what_they_may_do(string target)
    {
        using var answer = await server.SendAsync("reader", "GET", target);
        Assert.Equal("nosniff", answer.Headers.GetValues("X-Content-Type-Options").Single());
        Assert.Equal("same-origin", answer.Headers.GetValues("Cross-Origin-Resource-Policy").Single());
        Assert.StartsWith("default-src '", answer.Headers.GetValues("Content-Security-Policy").Single(), StringComparison.Ordinal);
    }
}
