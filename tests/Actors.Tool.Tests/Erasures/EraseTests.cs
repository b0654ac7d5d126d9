using Actors.Operations;
using Actors.Protocol.Register;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>An erasure takes what the operator has named, names what may belong to it, and exits with 0 only if nothing is left.</summary>
public sealed class EraseTests : FakeNodeTests
{
    private const string Guid = "0f8fad5b-d9cb-469f-a165-70867728950e";

    private readonly FakeData _data = new()
    {
        PageMax = 100,
        Classes =
        [
            new("customer", GrainKeyKind.Number, []),
            new("order", GrainKeyKind.Number, []),
            new("appointment", GrainKeyKind.Number, []),
            new("cart", GrainKeyKind.Guid, []),
            new("invoice", GrainKeyKind.Text, []),
            new("profile", GrainKeyKind.Text, []),
        ],
    };

    private readonly List<string> _locks = [],
        _items = [],
        _logs = [];

    private readonly List<StreamList> _streams = [];
    private Func<string, bool> _deactivate = _ => false;

    public static TheoryData<int> OddKeys => [.. Enumerable.Range(0, Pasted.OddKeys.Count)];

    [Theory]
    [InlineData("erase customer/42 --yes")]
    [InlineData("erase customer/42 --dry-run")]
    [InlineData("state clear customer/42")]
    [InlineData("state set customer/42 5")]
    [InlineData("state set customer/42 5 --if-absent")]
    [InlineData("reminder remove customer/42 mail")]
    [InlineData("state revert customer/42 --exact --to 2020-01-01 --backup none --yes")]
    public async Task An_id_with_two_readings_is_refused(string command)
    {
        Put("customer/42");
        _data.Reminders.Add(new("customer/42", "mail", default, default, default));

        await ExpectAsync(1, command, "number 42, write customer/0x2A", "number 66, write customer/0x42");
        // If no silo tells the type of the keys, both readings must have data.
        Put("customer/2A");
        _data.Classes = [];
        await ExpectAsync(1, command, "customer/0x2A");

        Assert.Equal((0, 1), (_data.Writes, _data.Reminders.Count));
    }

    [Fact]
    public async Task A_reminder_or_a_subscription_is_data_of_the_other_reading()
    {
        Put("customer/42", "appointment/42+eu");
        _data.Classes = [];
        _data.Reminders.Add(new("appointment/2A+eu", "mail", default, default, default));
        _streams.Add(new("events/offers/all", "PubSubStore", ["customer/2A"]));

        await ExpectAsync(1, "state clear appointment/42+eu", "appointment/0x2A+eu");
        await ExpectAsync(1, "erase customer/42 --yes", "customer/0x2A");
        Assert.Equal(0, _data.Writes);
    }

    [Fact]
    public async Task A_key_with_0x_is_a_number_unless_the_class_has_texts()
    {
        Put("customer/42", "customer/2A", "profile/42", "profile/2A", "profile/0x42");
        _data.Reminders.Add(new("customer/42", "mail", default, default, default));

        await ExpectAsync(0, "state set customer/0x42 5");
        await ExpectAsync(0, "state get customer/0x42");
        Assert.Equal(("5", ""), (Tool.RawText, Tool.Error));
        await ExpectAsync(0, "reminder remove customer/0x42 mail");
        await ExpectAsync(0, "erase customer/0x42 profile/0x42 --yes");
        Assert.DoesNotContain("warning:", Tool.Error, StringComparison.Ordinal);
        Assert.Equal(["customer/2A", "profile/2A", "profile/42"], await StoredAsync());
        await ExpectAsync(0, "erase profile/42 --yes");
        await ExpectAsync(0, "state clear customer/0x2a");
        Assert.Equal(["profile/2A"], await StoredAsync());
    }

    [Theory, InlineData("--key 7"), InlineData("--key 8 --key 9")]
    public async Task Numbers_that_match_several_types_need_the_types(string keys)
    {
        Put("customer/7", "order/7", "customer/8", "order/9");

        await ExpectAsync(1, $"erase {keys} --yes", "--type customer", "--type order");
        Assert.Equal(0, _data.Writes);

        await ExpectAsync(0, "erase --key 7 --type customer --yes", "stays: order/7");
        await ExpectAsync(1, "erase --key 8 --type customer --type ordre --yes", "left: No running silo has the grain type 'ordre'");
        // Now only orders have these numbers.
        await ExpectAsync(1, $"erase {keys} --yes --allow-missing", "--type customer", "--type order");
        Assert.Equal(["order/7", "order/9"], await StoredAsync());
    }

    [Theory, InlineData("gone/2A"), InlineData("profile/8")]
    public async Task A_stored_type_with_numbers_counts_like_a_class(string stored)
    {
        _data.Classes = [new("order", GrainKeyKind.Number, []), new("profile", GrainKeyKind.Text, [])];
        Put("order/7", stored);

        await ExpectAsync(1, "erase --key 7 --yes", "--type order", $"--type {stored.Split('/')[0]}");

        Assert.Equal(0, _data.Writes);
    }

    [Fact]
    public async Task A_number_spares_the_grain_of_another_type_that_is_created_meanwhile()
    {
        _data.Classes = [new("customer", GrainKeyKind.Number, []), new("order", GrainKeyKind.Text, [])];
        Put("customer/7", "order/x");
        _data.AfterChange = change =>
        {
            if (!change.IsDryRun && change.Id == FakeData.IdOf("customer/7"))
                _data.Put("order/7", "1");
        };

        await ExpectAsync(0, "erase --key 7 --yes");

        Assert.Equal(["order/7", "order/x"], await StoredAsync());
    }

    [Fact]
    public async Task What_contains_the_key_is_left_and_named_with_the_command_that_erases_it()
    {
        string[] parts = [$"cart/{Guid.Replace("-", "")}+eu", $"appointment/2A+{Guid}", $"invoice/{Guid.ToUpperInvariant()}/2027-01"];
        Put([.. parts, $"profile/{Guid}", $"profile/{Guid}0", $"pubsubrendezvous/events/offers/{Guid}"]);

        await ExpectAsync(1, $"erase --key {Guid} --yes", [.. parts.Select(grain => $"left: {grain} ")]);

        Assert.Equal(1, _data.Writes);
        var lines = Tool.Error.Split('\n').Where(line => line.StartsWith("left:", StringComparison.Ordinal)).Distinct().ToList();
        Assert.Equal(3, lines.Count);
        // The printed commands name the node themselves.
        Tool.Options = [];
        foreach (var line in lines)
            await ExpectAsync(0, $"{line.Split(" actors ")[^1]} --yes");
        Assert.Equal([$"profile/{Guid}0", $"pubsubrendezvous/events/offers/{Guid}"], await StoredAsync());
    }

    [Fact]
    public async Task Locks_registers_and_items_that_contain_the_key_are_left()
    {
        Put("profile/ada");
        _locks.AddRange("export/ada", "export/adam");
        _items.AddRange("ada:theme", "canada");
        _data.Registers.Add(new(new("orders/ada/17"), new(ProposalId.New(), new(new byte[1], "text/plain"))));

        await ExpectAsync(1, "erase --key ada --yes", "left: The lock export/ada ", "register orders/ada/17 ", "kv delete ada:theme");

        Assert.DoesNotMatch("adam|canada", Tool.Error);
        Assert.Empty(await StoredAsync());
    }

    [Fact]
    public async Task Streams_and_logs_that_contain_the_key_are_left()
    {
        Put("profile/ada");
        foreach (var stream in (string[])["orders/ada+eu", "ada/orders", "orders/adam"])
            _streams.Add(new($"events/{stream}", "PubSubStore", ["profile/bob"]));
        _logs.AddRange("orders/ada", "orders/ada/snapshots", "orders/adam", "streams/ada/0", "system/feeds/ada", "directory/ada/main/0");

        await ExpectAsync(
            1,
            "erase --key ada --yes",
            "left: The streams events/ada/orders, events/orders/ada+eu contain ",
            "left: The log orders/ada contains "
        );

        Assert.Empty(await StoredAsync());
    }

    [Theory]
    [MemberData(nameof(OddKeys))]
    public async Task The_offered_commands_mean_in_a_shell_what_they_say(int odd)
    {
        var key = $"k{Pasted.OddKeys[odd]}k";
        Put($"invoice/{key}/1");
        _items.Add($"{key}:theme");

        await ExpectAsync(1, ["erase", "--key", key, "--dry-run"]);
        await OffersAsync(Tool.Error, "actors erase", "erase", "--part", key, "--type", "invoice");
        await OffersAsync(Tool.Error, "actors kv delete", "kv", "delete", $"{key}:theme");

        _data.Classes = [new("order", GrainKeyKind.Number, []), new(key, GrainKeyKind.Number, [])];
        Put($"order/7+{key}", $"{key}/7+{key}");
        await ExpectAsync(1, ["erase", "--key", $"7+{key}", "--dry-run"]);
        var lines = Tool.Error.Split('\n').Where(line => line.Contains("actors erase", StringComparison.Ordinal)).ToList();
        Assert.Equal(2, lines.Count);
        foreach (var (line, type) in lines.Zip([key, "order"]))
            await OffersAsync(line, "actors erase", "erase", "--key", $"7+{key}", "--type", type);

        async Task OffersAsync(string printed, string begin, params string[] words)
        {
            var arguments = await Pasted.ArgumentsAsync(printed, begin);
            Assert.Equal(words.Concat(Tool.Options), arguments);
        }
    }

    [Fact]
    public async Task A_part_or_a_prefix_erases_only_in_a_named_type()
    {
        Put("appointment/2A+eu", "profile/acme|ada", "profile/acme2|bob", "profile/eu|acme|bob", "invoice/acme|1");

        await ExpectAsync(1, "erase --key eu --yes", "left: appointment/2A+eu ");
        await ExpectAsync(1, "erase --part eu --yes", "--part eu --type appointment");
        await ExpectAsync(1, "erase --prefix acme| --yes", "left: invoice/acme|1 ", "left: profile/acme|ada ");
        await ExpectAsync(2, "erase --prefix acme --type profile --yes", "separator");
        Assert.Equal(0, _data.Writes);

        await ExpectAsync(0, "erase --prefix acme| --prefix 42+ --type profile --type invoice --type appointment --yes");
        Assert.Equal(["profile/acme2|bob", "profile/eu|acme|bob"], await StoredAsync());
    }

    [Theory]
    [InlineData("--key ada --key adda")]
    [InlineData("profile/ada profile/adda")]
    [InlineData("--key 66 --key 42 --type customer")]
    public async Task A_miss_fails_the_command_unless_misses_are_allowed(string names)
    {
        Put(names.Contains("ada") ? "profile/ada" : "customer/42");

        await ExpectAsync(1, $"erase {names} --yes", "missing: ", "--allow-missing");
        Assert.Empty(await StoredAsync());
        await ExpectAsync(0, $"erase {names} --yes --allow-missing", "missing: ");
    }

    [Fact]
    public async Task It_waits_for_a_long_call_and_removes_what_that_has_written()
    {
        Put("invoice/ada");
        // Each answer stands for the ten seconds that a node waits.
        var asked = 0;
        _deactivate = grain =>
        {
            if (grain != "profile/ada" || ++asked > 4)
                return false;
            if (asked == 4)
                _data.Put(grain, "1");
            return true;
        };

        await ExpectAsync(0, "erase --key ada --yes");

        Assert.Equal((true, 0), (asked > 4, (await StoredAsync()).Count));
    }

    [Fact]
    public async Task A_grain_that_stays_active_is_left()
    {
        Put("profile/ada");
        _deactivate = grain => grain == "profile/ada";

        await ExpectAsync(1, "erase --key ada --yes --wait 1ms", "left: profile/ada is still active");
    }

    private void Put(params string[] grains) => Array.ForEach(grains, grain => _data.Put(grain, "1"));

    private async Task<List<string>> StoredAsync() =>
        [
            .. (await _data.Of(new StateQuery(), withBytes: false).TakeAsync(100, TestContext.Current.CancellationToken)).Items.Select(
                state => $"{state.Id.Grain}"
            ),
        ];

    private Task ExpectAsync(int exitCode, string command, params string[] errors) => ExpectAsync(exitCode, command.Split(' '), errors);

    private async Task ExpectAsync(int exitCode, string[] words, params string[] errors)
    {
        (Tool.Nodes, Node.Status) = ([_data], ClusterNodesTests.StatusOf(Node));
        Answer("GET grains/other-data", _ => Array.Empty<string>());
        Answer("GET grains/subscriptions", _ => new StreamListPage(_streams, null, []));
        Answer("GET grains/locks", _ => _locks);
        Answer("GET grains/logs", _ => new { Names = _logs, Next = (string?)null });
        Answer("GET kv", _ => new { Items = _items.Select(key => new { Key = key, Value = "" }), Version = 1 });
        Answer("POST grains/deactivate", request => _deactivate(request.Query["grain"]!));
        var ended = await Tool.RunAsync(words);
        Assert.True(ended == exitCode, $"Exit code {ended}: {Tool.Error}");
        Assert.All(errors, error => Assert.Contains(error, Tool.Error, StringComparison.Ordinal));

        void Answer(string route, Func<HttpRequest, object> answer) =>
            Node.Answers[route] = context => context.Response.WriteAsJsonAsync(answer(context.Request));
    }
}
