using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Actors.Server.Operator;

namespace Actors.Dashboard.Tests;

/// <summary>Who sees the application's data, and who changes it.</summary>
public sealed class EditingTests(Application application)
{
    private readonly MadeUpData _data = application.Data;
    private readonly GrainStateId _id = application.Data.Put($"edited/{Guid.NewGuid():N}", """{"secret":1}""");

    /// <summary>All callers are on the application's machine, as they seem to be behind some proxies.</summary>
    [Theory]
    [InlineData("/cluster", null, null, null)]
    [InlineData("/named", "ada", null, null)]
    [InlineData("/cluster", null, "https://foreign.example", "another site")]
    [InlineData("/guarded", "ada", null, "OperatorPolicy")]
    [InlineData("/open", null, null, "OperatorPolicy")]
    [InlineData("/named", "customer", null, "Log in as")]
    [InlineData("/named", null, null, "Log in as")]
    [InlineData("/misspelled", "ada", null, "no such authorization policy")]
    public async Task Only_operators_see_data(string root, string? user, string? origin, string? refusal)
    {
        string[] pages = ["/grains", "/grains?prefix=", "/reminders", "/map", "/disk"];
        foreach (var address in pages.Select(page => root + page).Concat([Address(root), PageText.AddressOf(_id, root, "download")]))
        {
            var (status, page) = await SendAsync(new(HttpMethod.Get, address), user, origin);
            Assert.Equal(refusal is null ? HttpStatusCode.OK : HttpStatusCode.Forbidden, status);
            page.Says(refusal ?? "");
        }
        foreach (var address in new[] { "registers", "logs", "registers?key=log/grains/a/0000000000000000", "logs?name=journal/a" })
        {
            var (_, page) = await SendAsync(new(HttpMethod.Get, $"{root}/{address}"), user, origin);
            if (refusal is null)
                page.Lacks("operator");
            else
                page.Says(refusal).Lacks("<section");
        }
    }

    [Theory]
    [InlineData("/cluster", null, null, "Editing is off")]
    [InlineData("/named", "customer", null, "Only operators")]
    [InlineData("/named", "ada", "https://foreign.example", "Cross-origin request refused")]
    [InlineData("/editable", null, "null", "Cross-origin request refused")]
    public async Task Only_an_operator_edits_only_on_this_page_and_only_if_it_is_switched_on(
        string root,
        string? user,
        string? origin,
        string refusal
    )
    {
        _data.Reminders[($"{_id.Grain}", "tick")] = true;
        foreach (var address in new[] { Address(root), $"{root}/reminders" })
        {
            var form = Form(address, ("action", "clear"), ("etag", _data.ETagOf(_id)), ("grain", $"{_id.Grain}"), ("name", "tick"));
            var (status, text) = await SendAsync(form, user, origin);
            Assert.Equal(HttpStatusCode.Forbidden, status);
            text.Says(refusal);
        }
        Assert.NotNull(_data.TextOf(_id));
        Assert.Contains(($"{_id.Grain}", "tick"), _data.Reminders);
    }

    [Fact]
    public async Task A_page_without_editing_has_no_form_for_it_and_no_other_site_frames_one()
    {
        (await application.Http.GetStringAsync(Address("/cluster"))).Says("Editing is off").Lacks("method=\"post\"");
        using var answer = await application.Http.GetAsync(Address("/editable"));
        Assert.Contains("frame-ancestors 'self'", answer.Headers.GetValues("Content-Security-Policy").Single(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_state_is_set_and_cleared_and_the_audit_log_has_who_and_what_but_no_value()
    {
        (await SetAsync($"\"{MadeUpData.Unreadable} secret\"", _data.ETagOf(_id))).Says("Cart cannot read");
        var page = (await SetAsync("{\r\n  \"secret\": 2\r\n}", _data.ETagOf(_id))).Says("is written", "The grain was active");
        Assert.Equal("""{"secret":2}""", _data.TextOf(_id));
        (await SendAsync(Form(Address("/named"), ("action", "clear"), ("etag", ETagIn(page))), "ada")).Page.Says("is cleared");
        Assert.Null(_data.TextOf(_id));
        Assert.Equal([$"ada set {_id}: refused", $"ada set {_id}: replaced", $"ada clear {_id}: cleared"], Audited());
        Assert.False(application.Log.Has("secret"));
    }

    [Fact]
    public async Task A_refused_text_is_kept_and_replaces_a_later_version_only_after_the_visitor_was_told()
    {
        var shown = ETagIn(await application.Http.GetStringAsync(Address("/editable")));
        _data.Put($"{_id.Grain}", "\"later\"");
        foreach (
            var (text, why) in new[] { ("{\n</textarea>", "not valid JSON: see line 2"), ($"\"{MadeUpData.Unreadable}\"", "cannot read") }
        )
        {
            var refused = (await SetAsync(text, shown)).Says(why);
            Assert.Equal((text, shown), (TextIn(refused), ETagIn(refused)));
        }
        var page = (await SetAsync("[ 3 ]", shown)).Says("has changed since it was shown", "\"later\"");
        Assert.Equal(("[ 3 ]", "\"later\""), (TextIn(page), _data.TextOf(_id)));
        await SetAsync(TextIn(page), ETagIn(page));
        Assert.Equal("[3]", _data.TextOf(_id));
    }

    [Fact]
    public async Task Without_a_quorum_the_outcome_is_unknown_and_the_text_is_kept()
    {
        var id = _data.Put(MadeUpData.CutOff + Guid.NewGuid(), "1");
        var (status, page) = await SendAsync(Form(PageText.AddressOf(id, "/editable"), ("action", "set"), ("text", "2"), ("etag", "v0")));
        Assert.Equal((HttpStatusCode.ServiceUnavailable, "2", "v0"), (status, TextIn(page), ETagIn(page)));
        page.Says("may still take effect");
        Assert.True(application.Log.Has($"{id.Grain} in \\u0027Default\\u0027: unknown"));
    }

    [Fact]
    public async Task A_reminder_is_removed_once()
    {
        _data.Reminders[($"{_id.Grain}", "a\n%41")] = true;
        var address = $"/named/reminders?prefix={_id.Grain}";
        var fields = (await SendAsync(new(HttpMethod.Get, address), "ada")).Page.All("type=\"hidden\" name=\"\\w+\" value=\"([^\"]*)\"");
        foreach (var said in new[] { "is removed", "was removed before" })
            (await SendAsync(Form(address, ("grain", fields[0]), ("name", fields[1])), "ada")).Page.Says(said, "0 reminders");
        Assert.Contains($"ada remove reminder 'a\n%41' of {_id.Grain}", Audited());
    }

    [Fact]
    public async Task The_reminders_of_a_grain_are_not_those_of_a_longer_key()
    {
        (_data.Reminders[($"{_id.Grain}", "own")], _data.Reminders[($"{_id.Grain}2", "other")]) = (true, true);
        var (_, state) = await SendAsync(new(HttpMethod.Get, Address("/editable")));
        var (_, page) = await SendAsync(new(HttpMethod.Get, state.All("href=\"([^\"]*/reminders\\?[^\"]*)\"").Single()));
        Assert.Equal(["own"], page.All("data-reminder=\"([^\"]*)\""));
        var removal = Form(page.All("<form action=\"([^\"]*)\"").Single(), ("grain", $"{_id.Grain}"), ("name", "own"));
        (await SendAsync(removal)).Page.Says("is removed", "This grain has no reminder.").Lacks("data-reminder=");
    }

    /// <summary>The character would reverse the rest of a message or a question.</summary>
    [Fact]
    public async Task A_stored_name_does_not_reorder_what_the_page_says()
    {
        var id = _data.Put($"{_id.Grain}\u202e", "\"\u202e\"");
        _data.Reminders[($"{id.Grain}", "\u202e")] = true;
        var (_, state) = await SendAsync(new(HttpMethod.Get, PageText.AddressOf(id, "/editable")));
        var (_, reminders) = await SendAsync(Form($"/editable/reminders?prefix={_id.Grain}", ("grain", $"{id.Grain}"), ("name", "other")));
        var said = (state + reminders).All("(?:data-confirm=\"|data-edit=\"409\">)([^\"<]*)");
        Assert.Equal(4, said.Count);
        Assert.All(said, text => text.Says($"{_id.Grain}\\u202e").Lacks("\u202e"));
    }

    private static string ETagIn(string page) => Assert.Single(page.All("name=\"etag\" value=\"([^\"]*)\""));

    private static string TextIn(string page) => Assert.Single(page.All("<textarea[^>]*>(.*?)</textarea>"));

    private static HttpRequestMessage Form(string address, params (string Name, string? Value)[] fields) =>
        new(HttpMethod.Post, address) { Content = new FormUrlEncodedContent(fields.ToDictionary(each => each.Name, each => each.Value)) };

    private string Address(string root) => PageText.AddressOf(_id, root);

    private IEnumerable<string> Audited() =>
        from line in application.Log.All
        where line.Category == AuditLine.Category && line.Text.Contains($"{_id.Grain}", StringComparison.Ordinal)
        let json = JsonElement.Parse(line.Text)
        select $"{json.GetProperty("caller")} {json.GetProperty("subject")}";

    private async Task<string> SetAsync(string text, string? etag) =>
        (await SendAsync(Form(Address("/named"), ("action", "set"), ("text", text), ("etag", etag)), "ada")).Page;

    private async Task<(HttpStatusCode Status, string Page)> SendAsync(
        HttpRequestMessage request,
        string? user = null,
        string? origin = null
    )
    {
        if (user is not null)
        {
            var login = await application.Http.GetFromJsonAsync<JsonElement>($"/login/{user}");
            request.Headers.Authorization = new("Bearer", login.GetProperty("accessToken").GetString());
        }
        if (origin is not null)
            request.Headers.Add("Origin", origin);
        using var answer = await application.Http.SendAsync(request);
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }
}
