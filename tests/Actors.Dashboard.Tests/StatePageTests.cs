using System.Net;
using System.Text;
using Actors.Dashboard.Values;
using Actors.Operations;

namespace Actors.Dashboard.Tests;

/// <summary>One state, whatever its bytes.</summary>
public sealed class StatePageTests(Application application)
{
    [Fact]
    public async Task A_large_state_has_a_small_page_a_way_to_each_part_and_a_whole_download()
    {
        var items = Enumerable
            .Range(0, 20_000)
            .Select(i => $$"""{"sku":"s{{i}}","tags":[{{string.Join(',', Enumerable.Range(0, 20))}}]}""");
        var json = $$"""{"items":[{{string.Join(',', items)}}],"note":"{{new string('n', 9_000)}}!"}""";
        var page = (await ShowAsync("large", json)).Says("20,000 items");
        Assert.InRange(page.Length, 1, 400_000);
        (await application.Http.GetStringAsync(page.Link("Last"))).Says("\"s19999\"");
        (await application.Http.GetStringAsync(page.Link("more"))).Says("nnn!");
        using var download = await application.Http.GetAsync(page.Link("Download"));
        Assert.Equal(json, await download.Content.ReadAsStringAsync());
        Assert.Equal("application/octet-stream", download.Content.Headers.ContentType?.MediaType);
        Assert.Equal(
            "attachment; filename=shown-large-cart.json",
            $"{download.Content.Headers.ContentDisposition}".Split("; filename*")[0]
        );
    }

    [Fact]
    public async Task A_history_is_for_operators_and_says_why_it_has_no_backups()
    {
        const string Query = "?grain=cart/ada&state=cart";
        var page = await application.Http.GetStringAsync($"/backed-up/grains/state{Query}");
        (await application.Http.GetStringAsync(page.Link("History"))).Says("missing-backups", "cannot be read");
        (await application.Http.GetStringAsync($"/cluster/grains/state{Query}")).Lacks("History");
        (await application.Http.GetStringAsync($"/cluster/grains/history{Query}")).Says("set BackupDirectory");
        using var closed = await application.Http.GetAsync($"/open/grains/history{Query}");
        Assert.Equal(HttpStatusCode.Forbidden, closed.StatusCode);
    }

    [Theory]
    [InlineData("9007199254740993.10", "json", "9007199254740993.10")]
    [InlineData("""{"\ud800":"\udc00"}""", "json", "\\udc00")]
    [InlineData("""["a\u2028\u200f"]""", "json", "a\\u2028\\u200f")]
    [InlineData("""["Zo\u00eb\u202e"]""", "json", "Zoë\\u202e")]
    [InlineData("{}", "json", "{}")]
    [InlineData("<cart>{", "text", "<cart>{")]
    [InlineData("\0\u0001A", "bytes", "00 01 41")]
    [InlineData("", "empty", "no bytes")]
    public async Task A_state_is_shown_as_what_it_is(string stored, string kind, string shown) =>
        (await ShowAsync("any", stored)).Says($"data-value=\"{kind}\"", shown).Lacks("<cart>");

    [Theory]
    [InlineData(900, "json")]
    [InlineData(100_000, "text")]
    public async Task A_deep_state_is_shown(int depth, string kind) =>
        (await ShowAsync("deep", new string('[', depth) + new string(']', depth))).Says($"data-value=\"{kind}\"");

    [Theory]
    [InlineData("?grain=shown/absent&state=cart", "never written")]
    [InlineData("?grain=shown/absent&state=cart%20", "ends with white space")]
    [InlineData("?grain=cut-off/1&state=cart", "see the cluster page")]
    [InlineData("?grain=shown&state=cart", "names no state")]
    [InlineData("", "names no state")]
    public async Task A_state_that_cannot_be_shown_says_why(string query, string why) =>
        (await application.Http.GetStringAsync($"/editable/grains/state{query}")).Says(why);

    [Fact]
    public void The_layout_for_the_editor_changes_only_white_space()
    {
        const string Json = """{"a b":[1.10,{},[],"\\",{"c":"\" ,:[{"}],"\u00e9":1E400}""";
        var edited = JsonText.Indented(Encoding.UTF8.GetBytes(Json)).ReplaceLineEndings("\r\n");
        Assert.Equal(Json, Encoding.UTF8.GetString(JsonBytes.Compact(Encoding.UTF8.GetBytes(edited))));
        Assert.Equal("{\n  \"a\": [\n    1,\n    {}\n  ]\n}", JsonText.Indented("""{"a":[1,{}]}"""u8));
    }

    private Task<string> ShowAsync(string key, string stored) =>
        application.Http.GetStringAsync(PageText.AddressOf(application.Data.Put($"shown/{key}", Encoding.UTF8.GetBytes(stored))));
}
