using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text.Json;
using Actors.Protocol.Register;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Dashboard.Tests;

/// <summary>What each kind of visitor gets. All are on the application's machine, as they seem to be behind some proxies. Each test has
/// an application of its own.</summary>
public sealed class VisitorTests
{
    private const string Secret = "of-another-customer";

    /// <summary>The fields that any page or button takes.</summary>
    private const string Fields =
        "key=x&name=x&prefix=&service=locks&grain=cart/x&state=cart&storage=Default&provider=events&id=1&planned=2027-01-01T00:00:00Z";

    private static readonly string[] Buttons = ["run", "pause", "resume", "cancel", "remove", "send", "set", "clear"];

    [Theory]
    [InlineData("Production")]
    [InlineData("Development")]
    public async Task A_customer_who_is_logged_in_sees_no_data_and_presses_no_button(string environment)
    {
        await using var application = await StartAsync(environment);
        await LogInAsync(application, "customer");
        application.Cluster.Problem = new()
        {
            Name = "stream-failures",
            Subject = Secret,
            Since = DateTimeOffset.UnixEpoch,
            Silos = [],
            Detail = Secret,
            Remedy = Secret,
        };
        application.Cluster.Acceptors["x"] =
        [
            new(
                "n1",
                AcceptorState.Initial with
                {
                    Chosen = new(ProposalId.New(), new RegisterValue("of-another-customer"u8.ToArray(), "")),
                }
            ),
        ];
        foreach (var root in (string[])["/guarded", "/trusting", "/open", "/named", "/misspelled"])
        {
            var open = new List<string>();
            foreach (var (method, path) in RoutesOf(application, root))
            foreach (var button in method == "GET" ? [""] : Buttons)
            {
                var (status, text) = await SendAsync(application, method, path, button);
                text.Lacks(Secret, "method=\"post\"");
                if (status != HttpStatusCode.Forbidden)
                    open.Add($"{method} {path[root.Length..].TrimEnd('/')}");
            }
            Assert.Equal(["GET ", "GET /files/dashboard.css", "GET /rounds"], open.Order(StringComparer.Ordinal));
            (await application.Http.GetStringAsync(root)).Says("stream-failures");
        }
        Assert.Empty(application.Schedules.Asked.Concat(application.Failures.Asked));

        await LogInAsync(application, "ada");
        (await application.Http.GetStringAsync("/named")).Says(Secret);
        (await application.Http.GetStringAsync("/named/registers?key=x")).Says(Secret);
        await SendAsync(application, "POST", "/named/schedules", "pause");
        Assert.Equal(["pause x"], application.Schedules.Asked);
    }

    [Fact]
    public async Task Outside_development_localhost_alone_opens_nothing()
    {
        await using var application = await StartAsync(Environments.Production);
        foreach (var (method, path) in RoutesOf(application, "/default").Concat(RoutesOf(application, "/policy")))
        {
            var (status, text) = await SendAsync(application, method, path, "pause");
            Assert.Equal(HttpStatusCode.Forbidden, status);
            text.Says("OperatorPolicy", "TrustLocalhost");
        }
        await LogInAsync(application, "ada");
        Assert.Equal(HttpStatusCode.OK, (await SendAsync(application, "GET", "/policy/grains")).Status);
    }

    [Fact]
    public async Task In_development_localhost_is_an_operator()
    {
        await using var application = await StartAsync(Environments.Development);
        Assert.Equal(HttpStatusCode.OK, (await SendAsync(application, "GET", "/default/grains")).Status);
        await SendAsync(application, "POST", "/default/schedules", "pause");
        Assert.Equal(["pause x"], application.Schedules.Asked);
    }

    [Fact]
    public async Task An_outage_is_told_without_the_words_of_an_exception()
    {
        const string Raw = "Request [S127.0.0.1:7100:1 sys.client/1]";
        await using var application = await StartAsync(Environments.Production);
        Exception[] outages =
        [
            new TimeoutException(Raw),
            new SiloUnavailableException(Raw),
            new OrleansException(Raw),
            new HttpRequestException(Raw, new SocketException()),
            new OperationCanceledException(Raw),
            new ObjectDisposedException(Raw),
            new NoQuorumException(Raw),
            new UnknownOutcomeException(Raw),
            new AggregateException(new NoQuorumException(Raw)),
        ];
        foreach (var outage in outages)
        {
            application.Failures.Outage = outage;
            (await application.Http.GetStringAsync("/cluster/streams")).Says("see the cluster page").Lacks("sys.client");
        }
    }

    private static async Task<Application> StartAsync(string environment)
    {
        var application = new Application { Environment = environment };
        await application.InitializeAsync();
        return application;
    }

    private static async Task LogInAsync(Application application, string user)
    {
        var login = await application.Http.GetFromJsonAsync<JsonElement>($"/login/{user}");
        application.Http.DefaultRequestHeaders.Authorization = new("Bearer", login.GetProperty("accessToken").GetString());
    }

    /// <summary>All that is mapped, so that a new page is tried too.</summary>
    private static List<(string Method, string Path)> RoutesOf(Application application, string root)
    {
        List<(string, string)> routes =
        [
            .. from endpoint in application.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            let path = endpoint.RoutePattern.RawText!.Replace("{file}", "dashboard.css", StringComparison.Ordinal)
            where path.StartsWith(root, StringComparison.Ordinal)
            from method in endpoint.Metadata.GetRequiredMetadata<IHttpMethodMetadata>().HttpMethods
            select (method, path),
        ];
        Assert.True(routes.Count > 20);
        return routes;
    }

    private static async Task<(HttpStatusCode Status, string Text)> SendAsync(
        Application application,
        string method,
        string path,
        string button = ""
    )
    {
        using var request = new HttpRequestMessage(new(method), $"{path}?{Fields}");
        if (method == "POST")
            request.Content = new StringContent($"{Fields}&action={button}", null, "application/x-www-form-urlencoded");
        using var answer = await application.Http.SendAsync(request);
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }
}
