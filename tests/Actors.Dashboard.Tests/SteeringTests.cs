using System.Net;

namespace Actors.Dashboard.Tests;

/// <summary>What the page answers to its buttons, and to callers that a proxy hides.</summary>
public sealed class SteeringTests(Application application)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The connection comes from this machine, and the proxy asks for localhost.</summary>
    [Theory]
    [InlineData("1.0", null)]
    [InlineData("1.1", "X-Real-IP")]
    [InlineData("1.1", "X-Forwarded-Proto")]
    [InlineData("1.1", "via")]
    public async Task A_caller_behind_a_proxy_is_not_on_this_machine(string version, string? header)
    {
        foreach (var (method, root) in new[] { (HttpMethod.Get, "/cluster"), (HttpMethod.Post, "/cluster"), (HttpMethod.Post, "/open") })
        {
            using var request = new HttpRequestMessage(method, $"{application.Url}{root}/schedules") { Version = Version.Parse(version) };
            if (header is not null)
                request.Headers.Add(header, "1.1 x");
            using var answer = await application.Http.SendAsync(request, Token);
            Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode);
        }
    }

    [Theory]
    [InlineData("run", MadeUpSchedules.Unknown, HttpStatusCode.Conflict, "knows no schedule 'unknown'")]
    [InlineData("remove", MadeUpSchedules.Unknown, HttpStatusCode.Conflict, "the cluster does not know it")]
    [InlineData("delete", "report", HttpStatusCode.BadRequest, "")]
    public async Task A_button_without_effect_says_so(string action, string name, HttpStatusCode status, string reason)
    {
        using var form = new FormUrlEncodedContent([new("name", name), new("action", action)]);
        using var answer = await application.Http.PostAsync("/cluster/schedules", form, Token);
        Assert.Equal(status, answer.StatusCode);
        Assert.Contains(reason, await answer.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
    }
}
