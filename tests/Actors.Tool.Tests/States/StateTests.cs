using System.Text;
using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>One state is shown, set and cleared.</summary>
public sealed class StateTests : DataTests
{
    private const string Clean = """{"$id":"1","z":[1.0,123456789012345678901234567890,{}],"a":"Köln \u00e4 \" x"}""",
        Indented =
            """
                {
                  "$id": "1",
                  "z": [
                    1.0,
                    123456789012345678901234567890,
                    {}
                  ],
                  "a": "Köln \u00e4 \" x"
                }

                """;

    private readonly string _etag;

    public StateTests() => _etag = Data.Put("cart/ada", """{"n":1}""");

    public static TheoryData<string> Encodings => ["utf-8", "utf-16", "utf-16BE", "utf-32"];

    [Fact]
    public async Task A_pipe_gets_the_stored_bytes_and_a_person_indented_JSON()
    {
        var etag = Data.Put("cart/ada", Clean);
        await ExpectAsync(0, "state get cart/ada");
        Assert.Equal((Clean, "", ""), (Tool.RawText, Tool.Output, Tool.Error));
        await ExpectAsync(0, $"state get cart/ada --output {PathOf("cart")}", $"ETag {etag}");
        Assert.Equal(Clean, await File.ReadAllTextAsync(PathOf("cart")));
        Tool.IsTerminal = true;
        await ExpectAsync(0, "state get cart/ada", $"ETag {etag}");
        Assert.Equal(Indented.ReplaceLineEndings("\n"), Tool.Output);
    }

    [Fact]
    public async Task The_plain_form_is_for_queries_and_no_import_takes_it_or_sorted_keys()
    {
        Data.Put("cart/ada", """[{"$id":"0","n":1},{"$ref":"0"}]""");
        await ExpectAsync(0, "state get cart/ada --plain");
        Assert.Equal("""[{"n":1},{"n":1}]""", Tool.RawText);
        await ExpectAsync(0, $"state export --plain --output {PathOf("all")}");
        Assert.Contains(""","plain":[{"n":1},{"n":1}]}""", await File.ReadAllTextAsync(PathOf("all")));
        await ExpectAsync(2, $"state import {PathOf("all")}", "--plain");
        await File.WriteAllTextAsync(PathOf("all"), """{"grain":"cart/bob","state":"state","value":{"n":1,"$id":"0"}}""");
        await ExpectAsync(2, $"state import {PathOf("all")}", "reordered");
    }

    [Theory]
    [InlineData("state get cart/ada", "\u001b[2J", "00000000  1b 5b 32 4a")]
    [InlineData("state get cart/ada", "\"\u009b2J\u202e\"", @"\u009b2J\u202e")]
    [InlineData("state get cart/ada --json", "\"\u009b2J\u202e\"", @"\u009b2J\u202e")]
    [InlineData("state get cart/ada", "\"\u2028\u200f\"", @"\u2028\u200f")]
    [InlineData("state export", "\"\u009b2J\u202e\"", @"\u009b2J\u202e")]
    public async Task A_stored_value_does_not_control_the_terminal(string command, string value, string shown)
    {
        Data.Put("cart/ada", value);
        Tool.IsTerminal = true;
        await ExpectAsync(0, command);
        Assert.Contains(shown, Tool.Output, StringComparison.Ordinal);
        Assert.DoesNotContain(Tool.Output + Tool.RawText, VisibleText.IsHidden);
    }

    [Fact]
    public async Task Of_several_states_a_person_sees_all_and_no_change_picks_one()
    {
        Data.Put("cart/ada", "2", "history");
        Data.Put("cart/ada", "3", "history", "Archive");
        foreach (var command in (string[])["get cart/ada", "set cart/ada 5", "clear cart/ada", "clear cart/ada --state history"])
            await ExpectAsync(2, $"state {command}", "--state history --storage Archive\n");
        await ExpectAsync(0, "state get cart/ada --storage Archive");
        Assert.Equal("3", Tool.RawText);
        await ExpectAsync(1, "state get cart/ada --state History", "'history' in 'Archive', 'cart' in 'Default'");
        Tool.IsTerminal = true;
        await ExpectAsync(0, "state get cart/ada");
        Assert.Equal(("3\n{\n  \"n\": 1\n}\n2\n", 0), (Tool.Output, Data.Writes));
    }

    [Theory]
    [InlineData("cart/42", "cart/2A")]
    [InlineData("cart/2a", "cart/2A")]
    [InlineData("cart/-1", "cart/FFFFFFFFFFFFFFFF")]
    [InlineData("cart/42+eu", "cart/2A+eu")]
    [InlineData("Shop.CartGrain/42", "cart/2A")]
    [InlineData("ICartGrain/bob", "cart/bob")]
    [InlineData("cart/4BE1BB4E-6c5c-4a2e-9d3a-0c8f5b7f6a11", "cart/4be1bb4e6c5c4a2e9d3a0c8f5b7f6a11")]
    public async Task An_id_as_people_write_it_is_answered_with_that_of_Orleans_and_changes_nothing(string typed, string stored)
    {
        Data.Put(stored, "1");
        foreach (var command in (string[])[$"get {typed}", $"set {typed} 5", $"clear {typed}"])
            await ExpectAsync(1, $"state {command}", $"Do you mean {stored}?");
        await ExpectAsync(0, $"state list {typed}", $"Do you mean {stored}?");
        Assert.Equal(0, Data.Writes);
        await ExpectAsync(0, $"state set {typed} 5 --if-absent --state cart");
        Assert.Equal(("5", "1"), (Data.TextOf(typed), Data.TextOf(stored)));
    }

    [Fact]
    public async Task A_decimal_key_is_doubted_only_among_hexadecimal_ones()
    {
        Data.Put("cart/17", "17");
        Data.Put("cart/11", "11");
        await ExpectAsync(0, "state get cart/17");
        Assert.Empty(Tool.Error);
        await ExpectAsync(0, "state set cart/23 23");
        Data.Put("cart/1A", "26");
        await ExpectAsync(0, "state get cart/17", "the number 17: that is cart/11.");
        Assert.Equal("17", Tool.RawText);
    }

    [Fact]
    public async Task White_space_around_a_name_is_named_as_the_cause()
    {
        await ExpectAsync(1, "state get cart/ada --state cart\u00a0", "ends with white space (U+00A0)", "mean: --state cart\n");
        await ExpectAsync(1, "state clear cart/ada --storage \ufeffDefault", "(U+FEFF)", "mean: --storage Default\n");
        await ExpectAsync(2, "state set cart/ada 1 --state \tcart", "(U+0009)", "mean: --state cart\n");
        await ExpectAsync(1, "state set \ufeffcart/ada\u00a0 1", "(U+FEFF)", "Do you mean cart/ada?");
        await ExpectAsync(2, "state set cart\u200b/bob 1", "(U+200B)");
        await ExpectAsync(0, "state list cart\u00a0", "(U+00A0)", "Do you mean cart?");
        await ExpectAsync(2, "state rename cart basket\u00a0", "(U+00A0)");
        await ExpectAsync(2, "state rename cart basket --state cart=\u00a0cart", "(U+00A0)");
        Assert.Equal(0, Data.Writes);
    }

    [Fact]
    public async Task Where_nothing_is_found_it_says_what_exists()
    {
        Data.Usages.Enqueue(Data.Usages.Dequeue() with { Groups = [Group("cart", "cart", 1), Group("seat", "row", 0)] });
        await ExpectAsync(1, "state get cart/bob", ": actors state list cart\n");
        await ExpectAsync(0, "state list CartGrain", "Do you mean cart?");
        await ExpectAsync(0, "state list carts", "Grain types with states: cart.");
        await ExpectAsync(2, "state get ada", "TYPE/KEY");
        await ExpectAsync(2, "state set carts/ada 1", "--state");
        await ExpectAsync(2, "state set cart/ada 1 --state Cart", "have only 'cart' in 'Default'.", "mean: --state cart\n");
        await ExpectAsync(0, "state set cart/ada 1 --state Cart --if-absent");
        await ExpectAsync(1, "state get cart/ada --state CART", "mean: --state Cart\n");
        await ExpectAsync(0, "state set carts/ada 1 --state cart");
        // All seats are cleared.
        await ExpectAsync(0, "state set seat/a 1");
        Assert.Equal("1", Data.TextOf("seat/a", "row"));

        static UsageGroup Group(string type, string state, int states) =>
            new(UsageKind.States, type, 2, 2)
            {
                State = state,
                Storage = "Default",
                States = states,
            };
    }

    [Theory]
    [MemberData(nameof(Encodings))]
    public async Task A_file_as_people_save_it_gives_the_clean_state(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        var text = $"// corrected\n{Indented}".Replace("{}", "{},").ReplaceLineEndings("\r\n");
        var least = name == "utf-8" ? [] : encoding.GetPreamble();
        foreach (var (grain, mark) in new[] { ("cart/ada", encoding.GetPreamble()), ("cart/new", least) })
        {
            await File.WriteAllBytesAsync(PathOf("cart"), [.. mark, .. encoding.GetBytes(text)]);
            await ExpectAsync(0, $"state set {grain} {PathOf("cart")}");
            Assert.Equal(Clean, Data.TextOf(grain));
        }
    }

    [Theory]
    [InlineData("cart/ada", "", "is empty")]
    [InlineData("cart/new", "", "is empty")]
    [InlineData("cart/new", "\uFEFF\r\n", "is empty")]
    [InlineData("cart/ada", "hello", "--raw")]
    [InlineData("cart/ada", "{\"n\":1}\n{\"n\":2}", "line 2")]
    [InlineData("cart/new", "{\n\"n\": 1 \"m\"", "line 2, column 8")]
    [InlineData("cart/ada", """{"grain":"cart/ada","state":"cart","storage":"Default","etag":"1-ab","value":1}""", "state import")]
    public async Task A_doubtful_input_changes_nothing(string grain, string input, string problem)
    {
        Tool.Input = Encoding.UTF8.GetBytes(input);
        await ExpectAsync(2, $"state set {grain} -", problem, "Nothing was changed.");
        Assert.Equal(0, Data.Writes);
        await ExpectAsync(input.Length == 0 ? 2 : 0, $"state set {grain} --raw");
        Assert.Equal(input.Length == 0 ? 0 : 1, Data.Writes);
    }

    [Theory]
    [InlineData(new byte[] { 0x31, 0, 0, 0 })]
    [InlineData(new byte[] { 0xFF, 0xFE, 0x20, 0xD8, 0x0A })]
    [InlineData(new byte[] { (byte)'<', (byte)'a', (byte)'/', (byte)'>', 0x0A })]
    public async Task Bytes_go_through_a_pipe_unchanged(byte[] bytes)
    {
        Data.Put(FakeData.IdOf("cart/from"), bytes);
        Data.Put(FakeData.IdOf("cart/to"), [0x80]);
        foreach (var grain in (string[])["cart/to", "cart/new"])
        {
            Assert.Equal(0, await Tool.PipeAsync(["state", "get", "cart/from"], "state", "set", grain));
            Assert.Equal(bytes, Data.BytesOf(grain));
        }
    }

    [Fact]
    public async Task The_largest_state_goes_through_pipes_and_a_larger_one_is_refused()
    {
        var largest = $"\"{new string('x', (16 * 1024 * 1024) - 2)}\"";
        Data.Put("cart/big", largest);
        Assert.Equal(0, await Tool.PipeAsync(["state", "get", "cart/big"], "state", "set", "cart/ada"));
        Assert.True(largest == Data.TextOf("cart/ada"));
        Assert.Equal(0, await Tool.PipeAsync(["state", "export", "cart/big"], "state", "import"));
        Assert.Contains("1 unchanged", Tool.Output, StringComparison.Ordinal);
        Tool.Input = Encoding.UTF8.GetBytes($"[{largest}]");
        await ExpectAsync(2, "state set cart/ada", "16 MiB");
    }

    [Fact]
    public async Task A_change_needs_the_version_that_was_read()
    {
        await ExpectAsync(1, "state set cart/ada 2 --if-etag 0-ab", "conflict: It has another version.");
        await ExpectAsync(1, "state set cart/ada 2 --if-absent", "conflict");
        await ExpectAsync(1, "state clear cart/ada --if-etag 0-ab", "conflict");
        Assert.Equal(2, await Tool.RunAsync("state", "clear", "cart/ada", "--if-etag", ""));
        await ExpectAsync(1, "state set cart/ada \"unreadable\"", "refused: The class cannot read it.");
        await ExpectAsync(0, $"state set cart/ada 2 --if-etag {_etag}");
        Assert.Equal(("replaced: state 'cart' of cart/ada in 'Default', ETag 2-ab\n", ""), (Tool.Output, Tool.Error));
        Data.BeforeChange = _ => Data.Put("cart/ada", "9");
        await ExpectAsync(1, "state set cart/ada 3", "conflict");
        await ExpectAsync(1, "state clear cart/ada", "conflict");
        Assert.Equal("9", Data.TextOf("cart/ada"));
    }

    [Fact]
    public async Task A_change_tells_of_an_active_grain_and_of_an_unknown_class()
    {
        (Data.IsActive, Data.Class) = (true, null);
        await ExpectAsync(0, "state set cart/ada 2", "may answer with the old state", "No silo knows the class");
        var (_, json) = await Tool.RunJsonAsync("state", "clear", "cart/ada");
        Assert.Equal(("cleared", true), (json.GetProperty("outcome").GetString(), json.GetProperty("wasActive").GetBoolean()));
        Assert.Null(Data.TextOf("cart/ada"));
    }

    [Fact]
    public async Task A_change_whose_answer_is_lost_is_never_called_unmade()
    {
        Action then = () => { };
        Data.AfterChange = Lose;
        await ExpectAsync(0, "state set cart/ada 2");
        Assert.StartsWith("replaced", Tool.Output, StringComparison.Ordinal);
        (Data.AfterChange, then) = (Lose, () => Data.Put("cart/ada", "9"));
        await ExpectAsync(3, "state set cart/ada 3", "unknown-outcome", "may have been made");
        Data.BeforeChange = _ => throw new UnreachableException("n1 does not answer.");
        await ExpectAsync(3, "state set cart/ada 4 --timeout 0.001", "unknown-outcome", "may still take effect");

        void Lose(StateChange change)
        {
            Data.AfterChange = _ => { };
            then();
            throw new UnreachableException("n1 does not answer.");
        }
    }

    [Fact]
    public async Task A_damaged_state_is_named_and_can_be_replaced()
    {
        Data.Put(FakeData.IdOf("cart/ada"), null);
        await ExpectAsync(1, "state get cart/ada", "damaged: The state 'cart' of cart/ada");
        Assert.Empty(Tool.RawText);
        await ExpectAsync(0, "state set cart/ada {}");
    }
}
