using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Maps;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Dashboard.Tests;

/// <summary>The lists of grains, reminders, the map, registers and logs, and what fills the disk.</summary>
public sealed class DataPagesTests(Application application)
{
    private const string Attack = "<script>alert(1)</script>\"'&";

    private readonly MadeUpData _data = application.Data;

    [Theory]
    [InlineData(UsageBasis.Count, "Counted at 1970-01-01", ">1,234<")]
    [InlineData(UsageBasis.EarlierCount, "Last counted at 1970-01-01", ">1,234<")]
    [InlineData(UsageBasis.Estimate, "An estimate", ">≈ 1,234<")]
    internal async Task Types_say_how_they_were_counted_and_lead_to_their_grains(UsageBasis basis, string said, string count)
    {
        _data.Usage = _data.Usage with { Basis = basis };
        var page = (await GetAsync("/cluster/grains")).Says(said, count);
        Assert.Equal("/cluster/grains?prefix=cart%2F&state=cart&storage=Default", page.Link("cart"));
        (await GetAsync("/cluster/disk")).Says(said);
    }

    [Fact]
    public async Task A_page_refreshes_itself_only_while_a_count_runs()
    {
        using var answer = await application.Http.PostAsync("/cluster/disk", new FormUrlEncodedContent([]));
        (await answer.Content.ReadAsStringAsync()).Says("data-live", "17 rows so far");
        _data.Usage = _data.Usage with { Counting = null, Failure = "Node n3 is gone." };
        (await GetAsync("/cluster/disk")).Says("count failed: Node n3 is gone.").Lacks("data-live");
    }

    [Fact]
    public async Task The_disk_is_drawn_to_scale_and_leads_to_what_fills_it()
    {
        var page = await GetAsync("/cluster/disk");
        Assert.Equal(["0%", "50%", "87.5%"], page.All("<rect class=\"kind-\\w+\" x=\"([^\"]*)\""));
        Assert.Equal("/cluster/registers?prefix=orders%2F", page.Link("orders/"));
        Assert.Equal("/cluster/logs?name=kv", page.Link("kv"));
        Assert.Equal("/cluster/grains/state?grain=cart%2Fada&state=cart&storage=Default", page.Link("cart/ada"));
    }

    [Fact]
    public async Task Short_and_empty_pages_of_the_cluster_make_a_whole_list()
    {
        var grains = Enumerable.Range(100, 120).Select(i => $"{_data.Put($"many/{i}", "{}").Grain}").ToList();
        var (listed, pages) = (new List<string>(), 0);
        for (var next = "/cluster/grains?prefix=many/"; next is not null; pages++)
        {
            var page = await GetAsync(next);
            listed.AddRange(page.All("data-grain=\"([^\"]*)\""));
            next = page.All("rel=\"next\" href=\"([^\"]*)\"").SingleOrDefault();
        }
        Assert.Equal(grains, listed);
        Assert.InRange(pages, 3, 20);
    }

    [Theory]
    [InlineData("cart/42", "cart/2A")]
    [InlineData("cart/-1", "cart/FFFFFFFFFFFFFFFF")]
    [InlineData("cart/42+eu", "cart/2A+eu")]
    [InlineData("cart/{0A8F5C3E-1111-2222-3333-444455556666}", "cart/0a8f5c3e111122223333444455556666")]
    [InlineData("42", "cart/2A")]
    [InlineData("ada", "cart/ada")]
    public async Task A_key_as_the_code_has_it_leads_to_the_id(string typed, string id) =>
        (await GetAsync($"/cluster/grains?prefix={Uri.EscapeDataString(typed)}")).Says($"?prefix={Uri.EscapeDataString(id)}\"");

    [Theory]
    [InlineData("cart/7")]
    [InlineData("cart/0042")]
    public async Task A_key_that_needs_no_conversion_gets_no_hint(string typed) =>
        (await GetAsync($"/cluster/grains?prefix={typed}")).Lacks("data-hint");

    [Theory]
    [InlineData("grains?prefix=")]
    [InlineData("reminders?prefix=")]
    [InlineData("registers?prefix=")]
    [InlineData("logs?prefix=")]
    public async Task A_list_says_why_it_has_no_rows(string list)
    {
        (await GetAsync($"/cluster/{list}none/")).Says("begins with “none/”");
        (await GetAsync($"/cluster/{list}{MadeUpData.CutOff}"))
            .Says("Too few nodes", "see the cluster page")
            .Lacks("same id", "data-empty");
        (await GetAsync($"/cluster/{list}{MadeUpData.Earlier}")).Says("runs an earlier release").Lacks("data-empty");
    }

    [Fact]
    public async Task Stored_names_and_values_stay_text_in_each_list_and_on_their_own_page()
    {
        var (name, value) = ($"odd/{Attack}", $$"""{"<script>alert(1)":"<script>alert(2)"}""");
        var bytes = System.Text.Encoding.UTF8.GetBytes(value);
        _data.Put(name, value);
        _data.Reminders[(name, Attack)] = true;
        _data.Registers.TryDecide(new(name), new Proposal(ProposalId.New(), new RegisterValue(bytes, "text/html")));
        await application.Services.GetRequiredService<ApplicationMap>().UseAsync(map => map.SetAsync(name, bytes));
        foreach (var list in new[] { "grains", "reminders", "registers", "map" })
        {
            var page = (await GetAsync($"/cluster/{list}?prefix=odd/")).Says(name).Lacks("<script>alert");
            (await GetAsync(page.Link("odd/[^<]*"))).Says(name, list is "registers" ? "data-register" : "alert(2)").Lacks("<script>alert");
        }
        (await GetAsync("/cluster/logs")).Says("<b>&").Lacks("<b>");
    }

    [Fact]
    public async Task The_map_page_names_its_map() => (await GetAsync("/cluster/map")).Says("Map 'kv'");

    private Task<string> GetAsync(string address) => application.Http.GetStringAsync(address);
}
