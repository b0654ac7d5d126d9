using System.Text;
using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Register;

namespace Actors.Tool.Tests;

/// <summary>Lists of states, registers and reminders, and the figures of usage.</summary>
public sealed class ListTests : DataTests
{
    private static readonly DateTimeOffset Noon = new(2026, 3, 4, 12, 0, 0, TimeSpan.Zero);

    private static readonly Usage Counted = new(
        UsageBasis.Count,
        Noon,
        [
            new(UsageKind.States, "cart", 3000, 1_500_000)
            {
                State = "items",
                Storage = "Default",
                States = 1000,
                StateBytes = 200_000,
            },
            new(UsageKind.Registers, "orders/", 10, 500_000),
        ],
        [new("cart/ada", "items", "Default", 70_000)]
    );

    public ListTests()
    {
        foreach (var grain in (string[])["cart/4", "cart/42", "cart/5", "cart/6", "cartel/1"])
            Data.Put(grain, "{}");
    }

    [Theory]
    [InlineData("", "cart/4 cart/42 cart/5 cart/6 cartel/1")]
    [InlineData(" cart", "cart/4 cart/42 cart/5 cart/6")]
    [InlineData(" cart/4", "cart/4 cart/42")]
    [InlineData(" cart/4 --exact", "cart/4")]
    public async Task A_list_follows_its_tokens_through_empty_pages(string selection, string grains)
    {
        await ExpectAsync(0, $"state list{selection}");
        Assert.Equal($"grain {grains}", string.Join(' ', Tool.Output.TrimEnd().Split('\n').Select(line => line.Split(' ')[0])));
        Assert.Empty(Tool.Error);
    }

    [Fact]
    public async Task A_list_with_a_limit_tells_where_it_goes_on_and_what_it_could_not_place()
    {
        Data.Nameless = 3;
        await ExpectAsync(0, "state list cart --limit 3", "--after Default/cart/cart/5\n", "nameless: 3 states");
        var (_, first) = await Tool.RunJsonAsync("state", "list", "cart", "--limit", "3");
        Assert.Equal((3, 3), (first.GetProperty("states").GetArrayLength(), first.GetProperty("nameless").GetInt32()));
        var (_, rest) = await Tool.RunJsonAsync("state", "list", "cart", "--after", first.GetProperty("next").GetString()!);
        Assert.Equal(
            """{"states":[{"grain":"cart/6","state":"cart","storage":"Default","etag":"4-ab","size":2}]}""",
            JsonSerializer.Serialize(rest)
        );
    }

    [Fact]
    public async Task A_list_goes_on_at_another_node_when_its_node_dies()
    {
        var other = new FakeData();
        foreach (var grain in (string[])["cart/4", "cart/42", "cart/5", "cart/6"])
            other.Put(grain, "{}");
        var (asked, cutOff) = (0, new FakeData { BeforePage = _ => throw new NoQuorumException("Too few nodes answer.") });
        Data.BeforePage = _ =>
        {
            if (++asked > 2)
                throw new UnreachableException("n1 does not answer.");
        };
        Tool.Nodes = [Data, cutOff, other];
        var (exitCode, json) = await Tool.RunJsonAsync("state", "list", "cart");
        Assert.Equal((0, 4, 3), (exitCode, json.GetProperty("states").GetArrayLength(), asked));

        (asked, Tool.Nodes) = (0, [cutOff, Data]);
        await ExpectAsync(3, "state list cart --json --timeout 0.001");
        Assert.Contains("],\"next\":\"Default/cart/cart/42\"}\n{\"error\":\"no-quorum\"", Tool.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("state list")]
    [InlineData("state export")]
    public async Task A_list_without_end_ends_quietly_when_its_reader_goes(string command)
    {
        Data.BeforePage = _ =>
        {
            Tool.IsReaderGone = true;
            throw new NoQuorumException("Too few nodes answer.");
        };
        await ExpectAsync(0, $"{command} --timeout 600");
        Assert.Empty(Tool.Error);
    }

    [Fact]
    public async Task A_stored_name_makes_no_row_of_its_own()
    {
        Data.Put("evil/\u001b[2J\ncart/7", "{}");
        await ExpectAsync(0, "state list evil");
        Assert.StartsWith(@"evil/\u001b[2J\u000acart/7  cart", Tool.Output.Split('\n')[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Registers_are_listed_with_the_begin_of_their_values()
    {
        byte[][] values = ["shipped"u8.ToArray(), [0xFF], Encoding.UTF8.GetBytes(new string('x', 99) + "😀!")];
        foreach (var (at, value) in values.Index())
            Data.Registers.Add(new(new($"orders/{at}"), new(ProposalId.New(), new RegisterValue(value, "a/b"))));
        await ExpectAsync(0, "register list orders/");
        Assert.Equal(
            $"key       value\norders/0  shipped\norders/1  (1 bytes of a/b)\norders/2  {new string('x', 99)}... (104 bytes)\n",
            Tool.Output
        );
        var (_, json) = await Tool.RunJsonAsync("register", "list", "--after", "orders/0");
        Assert.Equal("/w==", json.GetProperty("registers")[0].GetProperty("valueBase64").GetString());
        await ExpectAsync(0, "register list order/", "empty: No decided register begins with 'order/'.");
    }

    [Fact]
    public async Task Reminders_are_listed_and_removed()
    {
        Data.Reminders.AddRange(
            new("cart/2A", "expire", Noon, TimeSpan.FromMinutes(90), Noon),
            new("cart/2A", "mail", Noon, TimeSpan.FromDays(1), Noon)
        );
        await ExpectAsync(0, "reminder list cart");
        Assert.EndsWith(
            "cart/2A  expire  2026-03-04 12:00:00  1h 30m\ncart/2A  mail    2026-03-04 12:00:00  1d\n",
            Tool.Output,
            StringComparison.Ordinal
        );
        await ExpectAsync(0, "reminder list CartGrain", "cart/2A has 'expire'");
        await ExpectAsync(1, "reminder remove cart/42 expire", "write cart/0x2A");
        await ExpectAsync(1, "reminder remove CartGrain/42 expire", "cart/2A has 'expire'");
        await ExpectAsync(1, "reminder remove cart/2A expiry", "The grain has 'expire', 'mail'.");
        await ExpectAsync(0, "reminder remove cart/2A expire");
        var (_, json) = await Tool.RunJsonAsync("reminder", "list");
        Assert.Equal("mail", Assert.Single(json.GetProperty("reminders").EnumerateArray()).GetProperty("name").GetString());
    }

    [Theory]
    [InlineData("Count", "Counted at 2026-03-04 12:00:00 UTC.", "count")]
    [InlineData("EarlierCount", "Last counted at 2026-03-04 12:00:00 UTC.", "earlier-count")]
    [InlineData("Estimate", "An estimate", "estimate")]
    public async Task Figures_say_how_they_were_found(string basis, string line, string name)
    {
        Answer(Counted with { Basis = Enum.Parse<UsageBasis>(basis) });
        await ExpectAsync(0, "state types");
        Assert.StartsWith(line, Tool.Output, StringComparison.Ordinal);
        Assert.EndsWith("\ncart  items  Default   1,000  200.0 kB    200 B\n", Tool.Output, StringComparison.Ordinal);
        await ExpectAsync(0, "usage");
        foreach (var shown in (string[])[line, "orders/", "25.0 %", "3,010", "cart/ada", "70.0 kB"])
            Assert.Contains(shown, Tool.Output, StringComparison.Ordinal);
        Assert.Equal(name, (await Tool.RunJsonAsync("state", "types")).Json.GetProperty("basis").GetString());
        Assert.Equal(0, Data.Recounts);
    }

    [Fact]
    public async Task A_new_count_is_waited_for()
    {
        var estimate = Counted with { Basis = UsageBasis.Estimate };
        Answer(estimate with { Counting = 0 }, Counted with { Basis = UsageBasis.EarlierCount });
        await ExpectAsync(0, "usage --count");
        Assert.StartsWith("Counted at", Tool.Output, StringComparison.Ordinal);
        Assert.Equal(1, Data.Recounts);
        Answer(estimate with { Counting = 0 }, estimate with { Failure = "No quorum." });
        await ExpectAsync(3, "usage --count", "The count failed: No quorum.");
    }

    private void Answer(params Usage[] usages)
    {
        Data.Usages.Clear();
        Array.ForEach(usages, Data.Usages.Enqueue);
    }
}
