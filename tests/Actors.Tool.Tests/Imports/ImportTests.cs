using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>States are exported and imported.</summary>
public sealed class ImportTests : DataTests
{
    private const string Ada = """{"grain":"cart/ada","state":"cart","value":{"city":"Köln"}}""",
        Bob = """{"grain":"cart/bob","state":"cart","value":[1,2]}""";

    public static TheoryData<string, bool> Values =>
        new()
        {
            { """{"$id":"1","$type":"A, B","z":1.0,"a":1e400,"n":123456789012345678901234567890,"t":"\u00e4ä😀\ud83d\ude00<"}""", true },
            { "{\r\n  \"a\": [ 1, 2 ]\n}\n", true },
            { "17", true },
            { "\"text\"", true },
            { "null", false },
            { "", false },
            { "\"\\ud83d\"", false },
            { "{\"a\":1 /* why */}", false },
            { "\uFEFF{}", false },
            { "\0\u0001", false },
            { new string('[', 2000) + new string(']', 2000), false },
        };

    public static TheoryData<string, string> Saved =>
        new()
        {
            { "utf-8", $"{Ada}\n{Bob}" },
            { "utf-8", $"\uFEFF{Ada}\r\n\r\n\uFEFF{Bob}\r\n\u001A" },
            { "utf-8", $"// two\n[\n\t{Ada},\n\t{Bob},\n]\n# end" },
            { "utf-8", $"{Ada}{Bob}".Replace(":", ": ").Replace(",", ",\n  ") },
            { "utf-8", $"{Ada}\n{Bob}".Replace("\"value\"", "\"valueBase64\":null,\"etag\":null,\"more\":{\"grain\":1},\"Value\"") },
            { "utf-16", $"\uFEFF{Ada}\r\n{Bob}\r\n" },
            { "utf-16BE", $"\uFEFF{Ada}\r{Bob}" },
            { "utf-32", $"\uFEFF{Ada}\n{Bob}" },
        };

    [Theory]
    [InlineData("cart/bob", " cart ", "Default")]
    [InlineData("cart/bob", "cart", "Default\u00a0")]
    [InlineData("\ufeffcart/bob", "cart", "Default")]
    public async Task White_space_around_a_name_in_use_is_refused_until_a_state_has_it(string grain, string state, string storage)
    {
        var line = $$"""{"grain":"{{grain}}","state":"{{state}}","storage":"{{storage}}","value":1}""";
        Data.Class = null;
        await ImportAsync(0, line + """{"grain":" /blank","state":" ","value":1}""", " --dry-run");
        Data.Put("cart/ada", "1");
        await ImportAsync(1, line, "", "with white space", "Do you mean the state 'cart' of cart/bob in 'Default'?");
        Assert.Equal(0, Data.Writes);

        Data.Put(grain.Replace("bob", "eve"), "1", state, storage);
        await ImportAsync(0, line, "");
        Assert.Equal(1, Data.Writes);
    }

    [Theory]
    [MemberData(nameof(Values))]
    public async Task An_import_gives_the_bytes_that_were_exported(string value, bool isShownAsJson)
    {
        Data.Put("cart/a\"\nä", value);
        await ExpectAsync(0, "state export", "exported: 1 state");
        Assert.Equal((1, isShownAsJson), (Tool.RawText.Count('\n'), Tool.RawText.Contains("\"value\":")));
        var other = new FakeData();
        (Tool.Input, Tool.Nodes) = (Tool.RawOutput.ToArray(), [other]);
        await ExpectAsync(0, "state import -");
        Assert.Equal(Encoding.UTF8.GetBytes(value), other.BytesOf("cart/a\"\nä"));
    }

    [Fact]
    public async Task An_edited_value_counts_more_than_the_bytes_beside_it()
    {
        Data.Put("cart/ada", "{ \"n\": 1 }");
        await ExpectAsync(0, "state export");
        await ImportAsync(0, Tool.RawText.Replace("{\"n\":1}", "{\"n\":2}"));
        Assert.Equal("{\"n\":2}", Data.TextOf("cart/ada"));
    }

    [Theory]
    [InlineData("[9007199254740993]", "[9007199254740992]", "[9007199254740993]")]
    [InlineData("[638712345678901234,1]", "[638712345678901200,2]", "[638712345678901234,2]")]
    [InlineData("[100000000000000000]", "[1e+17]", "[100000000000000000]")]
    [InlineData("[0.12345678901234567891]", "[0.12345678901234568]", "[0.12345678901234567891]")]
    [InlineData(
        """["\u00e4",9007199254740993,9007199254740992]""",
        """["ä",9007199254740992,9007199254740992]""",
        """["\u00e4",9007199254740993,9007199254740992]"""
    )]
    [InlineData("[1234567890123456789]", "[1234567890123456790]", "[1234567890123456790]")]
    [InlineData("[9007199254740993,9007199254740992]", "[9007199254740992,1,9007199254740992]", null)]
    public async Task Rounded_numbers_get_their_digits_back_and_edited_ones_count(string stored, string piped, string? imported)
    {
        var etag = Data.Put("cart/ada", stored);
        await ExpectAsync(0, "state export");
        var (line, other) = (Tool.RawText.Replace($"\"value\":{stored}", $"\"value\":{piped}"), new FakeData());

        await ImportAsync(imported is null ? 1 : 0, $$"""{"grain":"cart/ada","state":"cart","etag":"{{etag}}","value":{{piped}}}""");
        Assert.Equal(imported is not null && imported != piped, Tool.Error.Contains("rounded: "));
        Tool.Nodes = [other];
        await ImportAsync(imported is null ? 2 : 0, line, " --keep-newer");

        Assert.Equal((imported ?? stored, imported), (Data.TextOf("cart/ada"), other.TextOf("cart/ada")));
    }

    [Theory]
    [MemberData(nameof(Saved))]
    public async Task A_file_as_people_save_it_gives_the_same_states(string encoding, string text)
    {
        await File.WriteAllBytesAsync(PathOf("file"), Encoding.GetEncoding(encoding).GetBytes(text));
        await ExpectAsync(0, $"state import {PathOf("file")}");
        Assert.Equal(("""{"city":"Köln"}""", "[1,2]"), (Data.TextOf("cart/ada"), Data.TextOf("cart/bob")));
    }

    [Theory]
    [InlineData("""{"grain":"cart/eve","state":"cart","value":{"n":""", "ends within the object that begins in line 3")]
    [InlineData("{\"grain\":\"cart/eve\"\n\"state\":1}", "is not JSON in line 4, in the object that begins in line 3")]
    [InlineData($"[{Bob}", "ends before its array does")]
    [InlineData("exported: 1 state", "something else than a JSON object in line 3")]
    [InlineData("""{"grain":"cart/ada","state":"cart","storage":"Default","value":2}""", "line 3: The same state is in line 1.")]
    [InlineData("""{"grain":"cart/eve","state":"cart","value":null}""", "line 3: The line has neither")]
    [InlineData("""{"grain":"cart/eve","state":"cart","value":1,"value":2}""", "'value' twice")]
    [InlineData("""{"grain":"cart/eve","state":"cart","valueBase64":"?"}""", "is not base64")]
    [InlineData("""{"grain":"cart/eve","value":1}""", "no 'state'")]
    [InlineData("""{"grain":"eve","state":"cart","value":1}""", "TYPE/KEY")]
    [InlineData("""{"grain":{},"state":"cart","value":1}""", "'grain' must be text")]
    [InlineData("""{"city":"Bonn"}""", "no 'grain'")]
    public async Task A_bad_line_is_named_and_nothing_is_changed(string line, string problem)
    {
        await ImportAsync(2, $"{Ada}\n\n{line}", "", problem, "Nothing was changed.");
        Assert.Equal(0, Data.Writes);
    }

    [Fact]
    public async Task A_file_that_is_empty_or_has_lost_its_letters_is_refused()
    {
        await ImportAsync(2, "\n", "", "has no state");
        Tool.Input = Encoding.Latin1.GetBytes($"{Bob}\n{Ada}");
        await ExpectAsync(2, "state import", "is not UTF-8 in the object that begins in line 2");
        Assert.Equal(0, Data.Writes);
    }

    [Fact]
    public async Task A_state_that_its_class_cannot_read_keeps_all_others_out()
    {
        await ImportAsync(1, $"{Ada}\n{Bob.Replace("[1,2]", "\"unreadable\"")}", "", "line 2: The class cannot read it.");
        Assert.Equal(0, Data.Writes);
    }

    [Fact]
    public async Task What_was_written_since_the_export_is_replaced_only_on_demand()
    {
        foreach (var grain in (string[])["cart/edited", "cart/newer", "cart/same"])
            Data.Put(grain, "1");
        await ExpectAsync(0, "state export");
        var file = new Regex("\"value\":1").Replace(Tool.RawText, "\"value\":2", 1) + Ada;
        Data.Put("cart/newer", "9");

        await ImportAsync(1, file, "", "line 2: The state 'cart' of cart/newer", "--overwrite", "--keep-newer");
        await ImportAsync(1, file, " --dry-run", "--overwrite");
        await ImportAsync(0, file, " --dry-run --keep-newer");
        Assert.Equal(
            """
            would    grain        state  storage  bytes
            replace  cart/edited  cart   Default      1
            leave    cart/newer   cart   Default      1
            create   cart/ada     cart   Default     16
            dry run: 1 to create, 1 to replace, 1 newer to leave, 1 unchanged

            """.ReplaceLineEndings("\n"),
            Tool.Output
        );
        Assert.Equal(0, Data.Writes);

        await ImportAsync(0, file, " --keep-newer");
        Assert.Equal(("2", "9"), (Data.TextOf("cart/edited"), Data.TextOf("cart/newer")));
        (Data.IsActive, Data.Class, Data.Warning) = (true, null, "Do you mean");
        await ImportAsync(0, file, " --overwrite", "active:", "unchecked:", "Do you mean");
        Assert.Equal(
            ("1", "imported: 0 created, 0 replaced, 1 newer overwritten, 3 unchanged\n"),
            (Data.TextOf("cart/newer"), Tool.Output)
        );
    }

    [Fact]
    public async Task States_in_doubt_are_counted_separately_and_created_on_demand()
    {
        Data.HasPurged = true;
        Data.Put("cart/bob", "9");
        var file = Ada.Replace("\"value\"", "\"etag\":\"0-1\",\"value\"") + Bob;

        await ImportAsync(0, file, " --keep-newer", "uncertain: 1 state", "--create-uncertain");
        Assert.Equal("imported: 0 created, 0 replaced, 1 newer left, 1 uncertain left, 0 unchanged\n", Tool.Output);
        await ImportAsync(0, file, " --keep-newer --json");
        var json = JsonNode.Parse(Tool.Output)!;
        Assert.Equal((2, 1, 1), ((int)json["left"]!, (int)json["cleared"]!, (int)json["uncertain"]!));
        Assert.Contains("--create-uncertain", (string?)json["advice"], StringComparison.Ordinal);
        Assert.Equal(0, Data.Writes);

        await ImportAsync(0, file, " --keep-newer --create-uncertain", "undoes an erasure");
        Assert.Equal(("9", "imported: 1 created, 0 replaced, 1 newer left, 0 unchanged\n"), (Data.TextOf("cart/bob"), Tool.Output));
    }

    [Fact]
    public async Task A_state_that_may_be_erased_fails_the_import_but_the_others_are_imported()
    {
        Data.HasPurged = true;
        var file = Ada.Replace("\"value\"", "\"etag\":\"0-1\",\"value\"") + Bob;

        await ImportAsync(1, file, " --dry-run", "left: 1 state");
        await ImportAsync(1, file, "", "left: 1 state", "--bring-back");

        Assert.Equal((null, "[1,2]"), (Data.TextOf("cart/ada"), Data.TextOf("cart/bob")));
        await ImportAsync(0, file, " --create-uncertain");
    }

    [Fact]
    public async Task What_a_grain_writes_during_the_import_stays()
    {
        Data.AfterChange = change =>
        {
            if (change.IsDryRun && change.Id == FakeData.IdOf("cart/ada"))
                Data.Put("cart/ada", "9");
        };
        await ImportAsync(1, $"{Ada}\n{Bob}", " --overwrite", "conflict: 1 state", "line 1");
        Assert.Equal(("9", "[1,2]"), (Data.TextOf("cart/ada"), Data.TextOf("cart/bob")));
        Assert.StartsWith("imported: 1 created", Tool.Output, StringComparison.Ordinal);
    }

    /// <summary>The file is larger than what an import keeps in memory.</summary>
    [Fact]
    public async Task An_interrupted_import_is_repeated_and_writes_each_state_once()
    {
        const int Count = 3000;
        var value = $"\"{new string('x', 2000)}\"";
        var file = string.Join(
            '\n',
            Enumerable.Range(0, Count).Select(at => $$"""{"grain":"cart/k{{at}}","state":"cart","value":{{value}}}""")
        );
        Data.BeforeChange = _ =>
        {
            if (Data.Writes == 1500)
                throw new NoQuorumException("Too few nodes answer.", "Wait.");
        };
        await ImportAsync(3, file, " --timeout 0.001", "Import the file again");
        Data.BeforeChange = _ => { };
        var (exitCode, json) = await Tool.RunJsonAsync("state", "import");
        Assert.Equal((0, 1500, Count), (exitCode, json.GetProperty("unchanged").GetInt32(), Data.Writes));
        Assert.Equal(value, Data.TextOf("cart/k2999"));
    }

    [Theory, InlineData(1, 600, 10), InlineData(800_000, 4, 4)]
    public async Task States_travel_in_bounded_batches(int bytes, int count, int requests)
    {
        var (node, value) = (new CountingNode(Data), new string('x', bytes));
        Tool.Nodes = [node];
        var lines = Enumerable.Range(0, count).Select(at => $$"""{"grain":"cart/k{{at}}","state":"cart","value":"{{value}}"}""");
        await ImportAsync(0, string.Join('\n', lines));
        Assert.Equal((count, requests), (Data.Writes, node.Requests));
    }

    [Fact]
    public async Task A_second_batch_leaves_before_the_first_is_answered_and_none_follows_a_refusal()
    {
        var (first, sent) = (new TaskCompletionSource(), 0);
        Tool.Nodes = [new CountingNode(Data) { BeforeWrite = () => ++sent == 1 ? first.Task : RefuseFirstAsync() }];
        var lines = Enumerable.Range(0, 600).Select(at => $$"""{"grain":"cart/k{{at}}","state":"cart","value":1}""");
        await ImportAsync(1, string.Join('\n', lines), "", "Not you.").WaitAsync(Hang.OfWait, TestContext.Current.CancellationToken);
        Assert.Equal((2, 128), (sent, Data.Writes));

        async Task RefuseFirstAsync()
        {
            first.SetException(new RefusedException("Not you."));
            await Task.Yield();
        }
    }

    [Fact]
    public void A_name_is_found_twice_among_more_than_are_compared_at_once()
    {
        using var names = ImportFile.NewNames();
        for (var line = 0; line < 23; line++)
            names.Add(((UInt128)(line % 20), line));
        Assert.Equal([(20, 0), (21, 1), (22, 2)], ImportFile.Repeated(names, atOnce: 4).Order());
    }

    [Fact]
    public async Task An_export_writes_all_beside_a_damaged_state_and_fails()
    {
        Data.Put(FakeData.IdOf("cart/a"), null);
        foreach (var grain in (string[])["cart/b", "cart/c"])
            Data.Put(grain, "1");
        Data.Nameless = 1;
        await ExpectAsync(1, $"state export --output {PathOf("file")}", "damaged: The state 'cart' of cart/a", "nameless: 1 state");
        Assert.Equal(2, (await File.ReadAllLinesAsync(PathOf("file"))).Length);
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(PathOf("file")));
        await ExpectAsync(2, $"state export --output {PathOf("file")}", "exists");
    }

    [Fact]
    public async Task An_export_that_fails_on_its_way_leaves_no_file_and_nothing_to_import()
    {
        foreach (var grain in (string[])["cart/a", "cart/b", "cart/c"])
            Data.Put(grain, "1");
        Data.BeforePage = after =>
        {
            if (after is not (null or "+"))
                throw new RefusedException("Not you.");
        };
        await ExpectAsync(1, $"state export --output {PathOf("file")}");
        Assert.Empty(Directory.GetFileSystemEntries(PathOf("")));
        await ExpectAsync(1, "state export");
        await ImportAsync(2, Tool.RawText, "", "line 3: The export has failed, so states are missing: Not you.");
    }

    private Task ImportAsync(int exitCode, string file, string options = "", params string[] errors)
    {
        Tool.Input = Encoding.UTF8.GetBytes(file);
        return ExpectAsync(exitCode, $"state import{options}", errors);
    }

    private sealed class CountingNode(FakeData data) : OperationTarget
    {
        private int _requests;

        public int Requests => _requests;

        public Func<Task> BeforeWrite { get; init; } = () => Task.CompletedTask;

        public override async Task<object?> InvokeAsync(OperationCall call)
        {
            Interlocked.Increment(ref _requests);
            if (call.Operation.IsAudited)
                await BeforeWrite();
            return await Task.WhenAll(((DataOperations.Batch)call.Request).ToImports().Select(ChangeAsync));

            Task<StateChangeResult> ChangeAsync(DataOperations.Edit edit) =>
                data.ChangeStateAsync(edit.ToChange(isDryRun: !call.Operation.IsAudited), call.Ended);
        }
    }
}
