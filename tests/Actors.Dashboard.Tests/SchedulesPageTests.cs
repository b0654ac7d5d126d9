using System.Net;
using Actors.Protocol.Scheduling;

namespace Actors.Dashboard.Tests;

/// <summary>The page of schedules shows what became of them. Its buttons are for authorized callers.</summary>
public sealed class SchedulesPageTests(Application application)
{
    private const string Attack = "<script>alert(1)</script>\"'&";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Occurrences_are_shown_with_their_errors()
    {
        application.Schedules.All =
        [
            new()
            {
                Name = Attack,
                Expression = "0 2 * * *",
                TimeZone = "Europe/Berlin",
                Next = new DateTimeOffset(2027, 1, 2, 1, 0, 0, TimeSpan.Zero),
                Occurrences =
                [
                    new()
                    {
                        Planned = new DateTimeOffset(2027, 1, 1, 1, 0, 0, TimeSpan.Zero),
                        State = OccurrenceState.Failed,
                        Attempts = 3,
                        Error = Attack,
                    },
                    new() { Planned = new DateTimeOffset(2026, 1, 1, 1, 0, 0, 5, TimeSpan.Zero), State = OccurrenceState.Running },
                ],
                Abandoned = [new() { Node = "web-1" }],
            },
            new() { Name = "other", Paused = true },
        ];
        var page = await application.Http.GetStringAsync("/cluster/schedules", Token);
        foreach (
            var text in new[]
            {
                "next: 2027-01-02 01:00:00",
                "data-occurrence=\"Failed\"",
                "after 3 attempts",
                "still runs on web-1",
                "name=\"planned\" value=\"2026-01-01T01:00:00.0050000",
                "value=\"pause\"",
                "value=\"resume\"",
            }
        )
            Assert.Contains(text, page, StringComparison.Ordinal);
        Assert.Equal(2, page.Split("value=\"cancel\"").Length);
        Assert.DoesNotContain("<script>alert", page, StringComparison.Ordinal);

        // Every caller may open this dashboard, and only operators may press a button.
        using var stranger = new HttpRequestMessage(HttpMethod.Get, "/open/schedules") { Headers = { Host = "foreign.example" } };
        using var answer = await application.Http.SendAsync(stranger, Token);
        Assert.DoesNotContain("value=\"run\"", await answer.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_button_cancels_the_occurrence_of_its_row()
    {
        const string planned = "2026-01-01T01:00:00.0050000+00:00";
        using var form = new FormUrlEncodedContent([new("name", "hung"), new("action", "cancel"), new("planned", planned)]);
        using var answer = await application.Http.PostAsync("/cluster/schedules", form, Token);
        Assert.Contains($"cancel {planned} hung", application.Schedules.Asked);
    }

    [Theory]
    [InlineData("/cluster", null, "same-origin", HttpStatusCode.Redirect)]
    [InlineData("/cluster", null, "cross-site", HttpStatusCode.Forbidden)]
    [InlineData("/cluster", "foreign.example", null, HttpStatusCode.Forbidden)]
    [InlineData("/open", "foreign.example", null, HttpStatusCode.Forbidden)]
    [InlineData("/guarded", null, "same-origin", HttpStatusCode.Unauthorized)]
    public async Task Only_authorized_callers_press_a_button_and_only_on_this_page(
        string root,
        string? host,
        string? site,
        HttpStatusCode answered
    )
    {
        var name = $"{Guid.NewGuid()}";
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false });
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{application.Url}{root}/schedules")
        {
            Content = new FormUrlEncodedContent([new("name", name), new("action", "run")]),
        };
        request.Headers.Host = host;
        if (site is not null)
            request.Headers.Add("Sec-Fetch-Site", site);
        using var answer = await client.SendAsync(request, Token);
        Assert.Equal(answered, answer.StatusCode);
        Assert.Equal(answered == HttpStatusCode.Redirect, application.Schedules.Asked.Contains($"run {name}"));
    }
}
