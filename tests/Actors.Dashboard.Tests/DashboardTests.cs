using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Actors.Log;
using Actors.Log.Locks;
using Actors.Protocol.Register;
using Actors.Server.Singletons;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Dashboard.Tests;

/// <summary>The page as a browser gets it.</summary>
public sealed partial class DashboardTests(Application application)
{
    private const string Attack = "<script>alert(1)</script>\"'&";

    private readonly HttpClient _http = application.Http;

    [Fact]
    public async Task Nodes_are_shown_with_their_rates_and_one_that_is_down_with_the_reason()
    {
        application.Cluster.Nodes = [("n1", null), ("n2", null), ("n3", $"Node 'n3' does not answer. {Attack}")];
        // The two nodes that answer learn the same 300 registers a second. An earlier test's status may still overrule the card of n1.
        var rounds = await UntilAsync("/cluster/rounds", "of 3 nodes answer</dt><dd>2<", "per second</dt><dd>300<");
        var page = await UntilAsync("/cluster", "data-status=\"n3-Silent\"", "data-node=\"n1\" data-how=\"votes\"");
        Assert.Contains("data-node=\"n3\" data-how=\"does not answer\"", page, StringComparison.Ordinal);
        Assert.Contains("data-skips=\"n1-n3-skips\"", rounds, StringComparison.Ordinal);
        Assert.Matches(
            "(?s)without redundancy: n3.*>1 problem</h2>.*data-problem=\"node-not-voting\".*since 1970-01-01.*The application<",
            page
        );
        Assert.Matches("(?s)Fault tolerance: zone zone-n3, but no node elsewhere.*2 of 3 nodes have moved", page);
        Assert.Matches("(?s)data-zone=\"zone-n1\".*>n1<.*>50 %<.*>n2 moves to b<.*data-zone=\"zone-n3\".*tone-bad\">n3 silent<", page);
        Assert.Matches("(?s)Background jobs.*>cleanup<.*>n3<.*>half<.*does not answer", page);
        Assert.Contains("data-epoch=\"7\"", page, StringComparison.Ordinal);
        Assert.Contains("Rollback to 0.9 is no longer possible", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<script>alert", page + rounds, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_front_page_has_the_work_of_guests_and_no_rounds()
    {
        application.Cluster.Nodes = [("n1", null), ("n2", null), ("n3", null)];
        var page = await UntilAsync("/cluster", "data-status=\"n3-Voting\"", "data-node=\"n3\" data-how=\"votes\"");
        string[] figures = ["0", "–", "–", "0", "4", "35", "7 ms", "7 ms", "2", "3 s"];
        Assert.Equal(figures, page.All("class=\"now[^\"]*\">([^<]*)<"));
        Assert.Equal(figures, Assert.Single(page.All("data-silo=\"g1\"(.*?)</section>")).All("<dd[^>]*>([^<]*)<"));
        Assert.Single(page.All("data-silo=\"old\"(.*?)</section>")).Says("from release 0.9 on");
        Assert.Single(page.All("data-node=\"n1\"(.*?)</section>")).Says("5.2 MB").Lacks("p99");
        page.Says("The numbers lack old.").Lacks("Fast-round", "Suspected nodes");
        // Until the next look, the page may still have the many nodes of an earlier test, which get no cards.
        await UntilAsync(page.Link("Rounds"), "Fast-round", "Suspected nodes");
    }

    [Theory]
    [InlineData("")]
    [InlineData("/rounds")]
    public async Task In_an_outage_the_first_line_says_so_and_each_card_has_the_cause(string part)
    {
        application.Cluster.Nodes = [("n1", null), ("n2", MadeUpCluster.LostDisk), ("n3", "Connection refused.")];
        var page = await UntilAsync(
            $"/cluster{part}",
            "Storage calls fail: n2 and n3 do not vote",
            "data-node=\"n1\" data-how=\"votes\"",
            "data-node=\"n2\" data-how=\"does not vote\"",
            "data-node=\"n3\" data-how=\"does not answer\""
        );
        Assert.Equal([MadeUpCluster.LostDisk, "Connection refused."], page.All("class=\"why\">([^<]*)<"));
        page.Lacks("some registers");

        application.Cluster.Nodes = [("n1", "Gone."), ("n2", "Gone."), ("n3", "Gone.")];
        await UntilAsync($"/cluster{part}", "Storage calls fail on this silo: no node answers.");
        await UntilAsync("/cluster", "No node answers guest", "Start the nodes that are down");
    }

    [Fact]
    public async Task The_first_line_does_not_repeat_a_status_whose_voters_no_longer_answer()
    {
        application.Cluster.Nodes = [("n1", null), ("n2", null), ("n3", null)];
        await UntilAsync("/cluster", "data-availability=", "data-status=\"n3-Voting\"");

        application.Cluster.JustDied = ["n2", "n3"];
        var page = await UntilAsync("/cluster", "data-node=\"n3\" data-how=\"does not answer\"", "data-status=\"n2-Voting\"");
        application.Cluster.JustDied = [];

        page.Says("This silo gets no answer from n2 and n3, so the status below may be out of date.").Lacks("data-availability=");
    }

    [Fact]
    public async Task The_card_of_a_node_that_its_peers_cannot_reach_is_not_green()
    {
        application.Cluster.Nodes = [("n1", MadeUpCluster.Unreachable), ("n2", null), ("n3", null)];
        await UntilAsync("/cluster/rounds", "of 3 nodes answer</dt><dd>3<");
        var page = await UntilAsync("/cluster", "data-status=\"n1-Refusing\"");
        Assert.Contains("data-node=\"n1\" data-how=\"does not vote\"", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fifty_nodes_have_a_row_each_and_a_chosen_one_its_plots()
    {
        application.Cluster.Nodes = [.. Enumerable.Range(1, 50).Select(i => ($"n{i}", (string?)null))];
        var page = await UntilAsync("/cluster/rounds?node=n17", "of 50 nodes answer");
        Assert.Equal(50, Row().Count(page));
        Assert.Contains("id=\"node-n17\"", page, StringComparison.Ordinal);
        Assert.DoesNotContain("id=\"node-n18\"", page, StringComparison.Ordinal);
        Assert.Contains("href=\"/cluster/rounds?node=n18\"", page, StringComparison.Ordinal);
        Assert.Contains("<strong>n3</strong> is suspected by n1, n2", page, StringComparison.Ordinal);
        Assert.True(page.Length < 100_000, $"It has {page.Length} characters, every second.");
        page = await UntilAsync("/cluster", "data-node=\"n50\"");
        Assert.True(page.Length < 100_000, $"The front page has {page.Length} characters, every second.");
    }

    [Fact]
    public async Task A_value_of_a_stranger_is_text()
    {
        var (key, won) = (
            $"<b>{Guid.NewGuid()}&",
            new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(Attack), "text/html"))
        );
        application.Cluster.Acceptors[key] =
        [
            new AcceptorView("n1", AcceptorState.Initial with { Chosen = won }),
            new AcceptorView("n2", AcceptorState.Initial),
            new AcceptorView("n3", null),
        ];
        var page = await _http.GetStringAsync($"/cluster/registers?key={Uri.EscapeDataString(key)}");
        Assert.Contains("data-register=\"decided\"", page, StringComparison.Ordinal);
        Assert.Contains(Attack, WebUtility.HtmlDecode(page), StringComparison.Ordinal);
        Assert.DoesNotContain("<script>alert", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_register_is_undecided_only_if_a_majority_has_accepted_nothing()
    {
        var accepted = AcceptorState.Initial with
        {
            Accepted = new AcceptedPair(Ballot.Fast, new Proposal(ProposalId.New(), new RegisterValue("x"u8.ToArray(), ""))),
        };
        application.Cluster.Acceptors["open"] = [new("n1", accepted), new("n2", AcceptorState.Initial), new("n3", AcceptorState.Initial)];
        application.Cluster.Acceptors["unsure"] = [new("n1", accepted), new("n2", AcceptorState.Initial), new("n3", null)];
        Assert.Contains("data-register=\"undecided\"", await _http.GetStringAsync("/cluster/registers?key=open"), StringComparison.Ordinal);
        Assert.Contains("data-register=\"unknown\"", await _http.GetStringAsync("/cluster/registers?key=unsure"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_register_is_decided_although_its_acceptors_have_forgotten_that()
    {
        var won = new Proposal(ProposalId.New(), new RegisterValue("{\"to\":\"Bern\"}"u8.ToArray(), ""));
        var accepted = AcceptorState.Initial with { Accepted = new AcceptedPair(Ballot.Fast, won) };
        application.Registers.TryDecide(new("restarted"), won);
        application.Cluster.Acceptors["restarted"] = [new("n1", accepted), new("n2", accepted), new("n3", accepted)];
        Assert.Matches(
            "(?s)data-register=\"decided\".*data-value=\"json\".*A quorum has accepted",
            await _http.GetStringAsync("/cluster/registers?key=restarted")
        );
    }

    [Theory]
    [InlineData("registers?key=", "at most 512 bytes")]
    [InlineData("logs?name=", "at most 491 bytes")]
    public async Task A_name_that_is_none_is_refused(string page, string why) =>
        Assert.Contains(why, await _http.GetStringAsync($"/cluster/{page}{new string('x', 513)}"), StringComparison.Ordinal);

    [Fact]
    public async Task A_log_is_followed_while_visitors_look()
    {
        var name = $"log/{Guid.NewGuid()}";
        var address = $"/cluster/logs?name={Uri.EscapeDataString(name)}";
        await UntilAsync(address, "Nothing was appended yet");
        await using var log = application.Registers.Log<string>(name);
        await log.AppendAsync(Attack);
        Assert.DoesNotContain("<script>alert", await UntilAsync(address, "data-slot=\"0\""), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Earlier_slots_of_a_log_are_browsed_page_by_page()
    {
        await using var log = application.Registers.Log<string>("long");
        for (var i = 0; i < 45; i++)
            await log.AppendAsync($"entry {i}");
        var page = await UntilAsync("/cluster/logs?name=long", "data-slot=\"44\"");
        page = (await _http.GetStringAsync(page.Link("Earlier slots"))).Says("\"entry 24\"", "\"entry 5\"");
        (await _http.GetStringAsync(page.Link("Earlier slots"))).Says("\"entry 4\"", "\"entry 0\"").Lacks("Earlier slots");
    }

    /// <summary>Queues and snapshots are such logs.</summary>
    [Fact]
    public async Task A_log_without_json_entries_shows_its_slots()
    {
        application.Registers.TryDecide(new SlotKey("raw", 0).Key, new(ProposalId.New(), new RegisterValue(new byte[] { 1, 255 }, "")));
        await UntilAsync("/cluster/logs?name=raw", "2 bytes: 0x01FF");
    }

    [Fact]
    public async Task Leaders_and_held_locks_are_shown()
    {
        var election = application.Services.GetRequiredService<LeaderElection>();
        await using var leads = await election.LocksOf("invoicing").AcquireAsync("invoicing");
        await using var locks = new LockService(application.Registers, "doors");
        await using (await locks.AcquireAsync(Attack))
        {
            var page = await UntilAsync("/cluster/locks?service=doors", "data-leader=\"invoicing\"", "data-lock=");
            Assert.DoesNotContain("<script>alert", page, StringComparison.Ordinal);
        }
        await UntilAsync("/cluster/locks?service=doors", "data-no-locks");
    }

    /// <summary>The advice of the library is for code that proposes.</summary>
    [Fact]
    public async Task Without_a_quorum_a_visitor_is_told_where_to_look()
    {
        application.Registers.Fault = RegisterFaults.NoQuorum.When(call => call.Key.Value.Contains("cut-off", StringComparison.Ordinal));
        var page = await UntilAsync("/cluster/locks?service=cut-off", "see the cluster page");
        Assert.DoesNotContain("same id", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_log_without_a_quorum_tells_where_to_look()
    {
        application.Registers.Fault = RegisterFaults.NoQuorum.When(call => call.Key.Value.Contains("cut-off", StringComparison.Ordinal));
        (await UntilAsync("/cluster/logs?name=cut-off", "see the cluster page")).Lacks("same id", "log/cut-off");
    }

    [Theory]
    [InlineData("", HttpStatusCode.OK)]
    [InlineData("/rounds", HttpStatusCode.OK)]
    [InlineData("/locks", HttpStatusCode.Forbidden)]
    [InlineData("/schedules", HttpStatusCode.Forbidden)]
    [InlineData("/streams", HttpStatusCode.Forbidden)]
    [InlineData("/registers?key=x", HttpStatusCode.Forbidden)]
    [InlineData("/logs?name=x", HttpStatusCode.Forbidden)]
    [InlineData("/files/dashboard.css", HttpStatusCode.OK)]
    public async Task Authorization_covers_every_address(string part, HttpStatusCode ofStranger)
    {
        Assert.Equal(HttpStatusCode.Unauthorized, await StatusAsync($"/guarded{part}"));
        Assert.Equal(ofStranger, await StatusAsync($"/open{part}", "foreign.example"));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync($"/cluster{part}"));
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync($"/cluster{part}", "foreign.example"));
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync($"/cluster{part}", forwarded: true));
    }

    [Fact]
    public async Task Everything_that_a_page_loads_is_below_it_also_under_a_path_base()
    {
        var page = await _http.GetStringAsync("/app/cluster/registers");
        var loaded = Loaded().Matches(page).Select(match => match.Groups[1].Value).Where(address => address[0] != '#').ToList();
        Assert.True(loaded.Count >= 7);
        Assert.All(loaded, address => Assert.StartsWith("/app/cluster", address, StringComparison.Ordinal));
        foreach (var address in loaded)
            Assert.Equal(HttpStatusCode.OK, await StatusAsync(address));
    }

    [Theory]
    [InlineData("/ops/cluster", "")]
    [InlineData("/ops/cluster", "/")]
    [InlineData("/ops/cluster", "/registers")]
    [InlineData("/ops/cluster", "/grains/state/")]
    [InlineData("/renamed", "/")]
    public async Task Each_link_leads_through_a_proxy_that_changes_the_path(string outside, string part)
    {
        using var proxy = new HttpClient { BaseAddress = _http.BaseAddress };
        var page = await proxy.GetStringAsync($"/cluster{part}?grain=cart/ada&state=cart&storage=Default");
        var links = page.All("(?:href|src|action)=\"([^\"#]+)\"");
        Assert.True(links.Count >= 7);
        foreach (var link in links.Select(link => new Uri(new Uri($"http://proxy{outside}{part}"), link).PathAndQuery))
        {
            Assert.StartsWith(outside, link, StringComparison.Ordinal);
            Assert.Equal(HttpStatusCode.OK, await StatusAsync($"/cluster{link[outside.Length..]}"));
        }
    }

    [Fact]
    public void Before_the_silo_has_started_the_page_says_so() =>
        Assert.Contains("data-starting", application.Early, StringComparison.Ordinal);

    [Fact]
    public async Task An_application_without_a_silo_is_told_what_it_lacks()
    {
        await using var other = WebApplication.CreateBuilder().Build();
        Assert.Contains(
            "UseWriteOnce",
            Assert.Throws<InvalidOperationException>(() => other.MapWriteOnceDashboard()).Message,
            StringComparison.Ordinal
        );
    }

    /// <summary>Looks again, as the page itself does, until it has all of some texts.</summary>
    private async Task<string> UntilAsync(string address, params string[] texts)
    {
        var page = "";
        await Eventually.IsAsync($"{address} has {string.Join(", ", texts)}", async () =>
        {
            page = await _http.GetStringAsync(address);
            return texts.All(text => page.Contains(text, StringComparison.Ordinal));
        });
        return page;
    }

    private async Task<HttpStatusCode> StatusAsync(string address, string? host = null, bool forwarded = false)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.Host = host;
        if (forwarded)
            request.Headers.Add("X-Forwarded-For", "192.0.2.1");
        using var answer = await _http.SendAsync(request);
        return answer.StatusCode;
    }

    [GeneratedRegex("<tr data-node=")]
    private static partial Regex Row();

    [GeneratedRegex("(?:href|src|action)=\"([^\"]+)\"")]
    private static partial Regex Loaded();
}
