using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Tool.Tests;

/// <summary>History, revert and undo against an application. Each test has a grain type of its own.</summary>
public sealed class RevertTests : DataTests, IClassFixture<RealDataTests.Application>
{
    private readonly RealDataTests.Application _application;
    private readonly string _type = $"t{Guid.NewGuid():N}";

    public RevertTests(RealDataTests.Application application)
    {
        _application = application;
        (Tool.Nodes, Tool.Options) = (null, ["--connect-timeout", "60", "--timeout", "60", "--node", $"127.0.0.1:{application.Port}"]);
        Directory.CreateDirectory(Backups);
    }

    private static CancellationToken End => TestContext.Current.CancellationToken;

    private string Backups => PathOf("backups");

    private string Undo => PathOf("undo");

    private IClusterOperator Operator => _application.Services.GetRequiredService<IClusterOperator>();

    private IGrainStates States => _application.Services.GetRequiredService<IGrainStates>();

    [Fact]
    public async Task A_revert_asks_and_reaches_an_active_grain_and_so_does_its_undo()
    {
        var (cart, other) = (_application.Grains.GetGrain<ICartGrain>(4), _application.Grains.GetGrain<ICartGrain>(0x42));
        await cart.AddAsync("tea");
        var revert = $"{Revert(await BackUpAsync(), "cart/4")} --exact";
        await Task.WhenAll(cart.AddAsync("junk"), other.AddAsync("milk"));

        await ExpectAsync(0, $"{revert} --dry-run");
        Assert.Contains("cart/4 (items): Items[1]: \"junk\" -> (none)", Tool.Output, StringComparison.Ordinal);
        await ExpectAsync(2, revert, "give --yes");
        (Tool.IsTerminal, Tool.Input) = (true, "\n"u8.ToArray());
        await ExpectAsync(1, revert, "Write 1 state?", "declined");
        Assert.Empty(Directory.GetFiles(PathOf("")));
        Assert.Equal("tea junk", await cart.ListAsync());

        Tool.Input = "y\n"u8.ToArray();
        await ExpectAsync(0, revert);
        Assert.Matches($"actors state undo .*undo.* --node 127.0.0.1:{_application.Port}", Tool.Output);
        Assert.Equal(("tea", "milk"), (await cart.ListAsync(), await other.ListAsync()));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Undo));
        await ExpectAsync(1, revert, "has ended");
        await ExpectAsync(0, $"state undo {Undo}");
        Assert.Equal("tea junk", await cart.ListAsync());
        await ExpectAsync(0, $"state undo {Undo}.redo");
        Assert.Equal("tea", await cart.ListAsync());
    }

    [Theory]
    [InlineData("", "a=1 a-b=1 same=1 late=3 later=3")]
    [InlineData(" --bring-back", "a=1 a-b=1 same=1 late=3 later=3 gone=1")]
    public async Task Each_state_gets_what_its_story_demands(string options, string reverted)
    {
        await SetAsync("a=1 a-b=1 gone=1 same=1 late=1");
        var good = await BackUpAsync();
        await SetAsync("a=2 a-b=2 a.new=2 gone= late=2");
        var repaired = await BackUpAsync();
        await SetAsync("late=3 later=3");

        await ExpectAsync(1, $"{Revert(good)} --until {repaired:O} --yes{options}", "1 state, perhaps damaged and written since");
        Assert.Contains($"such as {_type}/late (text).", Tool.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("spared state", Tool.Error, StringComparison.Ordinal);
        await HasAsync(reverted);
        await SetAsync("a=4");
        await ExpectAsync(0, $"state undo {Undo} --yes");
        await HasAsync("a=4 a-b=2 a.new=2 same=1 late=3 later=3");
    }

    [Fact]
    public async Task A_spared_state_is_left_only_if_it_may_still_have_the_damage()
    {
        await SetAsync("healthy=1 healed=1 cleared=1 other=1");
        var good = await BackUpAsync();
        await SetAsync("healed=2 cleared=2 other=2");
        var revert = $"{Revert(good)} --until {await BackUpAsync():O}";
        await SetAsync("healthy=3 healed=1 cleared= new=3");

        await ExpectAsync(0, $"{revert} --yes");
        Assert.DoesNotContain("left:", Tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_plan_names_more_damaged_states_than_its_examples()
    {
        await SetAsync("a=1 b=1 c=1 d=1 e=1");
        var good = await BackUpAsync();
        await SetAsync("a=2 b=2 c=2 d=2 e=2 new=2");
        var revert = $"{Revert(good)} --until {await BackUpAsync():O}";
        await SetAsync("a=3 b=3 c=3 d=3 e=3 new=3");

        var damaged = (await Tool.RunJsonAsync($"{revert} --dry-run".Split(' '))).Json.GetProperty("damaged");
        Assert.Equal((6, 6), (damaged.GetProperty("count").GetInt32(), damaged.GetProperty("states").GetArrayLength()));
        await ExpectAsync(1, $"{revert} --yes", "left: 6 states, perhaps damaged and written since");
        Assert.Contains($"{_type}/new (text)", Tool.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "a=1 b=1 fixed=3 later=3")]
    [InlineData(false, "a=1 b=1 fixed=1 later=1")]
    public async Task What_changed_in_the_interval_of_the_end_is_left_with_the_command_that_reverts_it(bool hasNext, string reverted)
    {
        await SetAsync("a=1 b=1 fixed=1 later=1");
        var good = await BackUpAsync();
        await SetAsync("a=2");
        await BackUpAsync();
        await SetAsync("b=2 fixed=2 new=2");
        var revert = $"{Revert(good)} --state text --until {DateTimeOffset.UtcNow:O}";
        if (hasNext)
            await BackUpAsync();
        await SetAsync("fixed=3 later=3");
        var count = hasNext ? 2 : 4;

        var plan = (await Tool.RunJsonAsync($"{revert} --dry-run".Split(' '))).Json;
        Assert.Equal(4, plan.GetProperty("counts").GetProperty("spared").GetInt32());
        Assert.Equal(count, plan.GetProperty("uncertain").GetProperty("count").GetInt32());
        Assert.StartsWith($"{count} spared states", $"{plan.GetProperty("missing")[hasNext ? 1 : 0]}", StringComparison.Ordinal);
        await ExpectAsync(1, $"{revert} --yes", "left: ", $"{count} spared states", $"{_type}/b ");
        Assert.Equal(hasNext, Tool.Error.Contains($"written since, such as {_type}/fixed (text).", StringComparison.Ordinal));
        await HasAsync("a=1 b=2 fixed=3 later=3 new=2");
        using (var file = UndoFile.Open(Undo))
            Assert.Contains(Backups, file.Plan.Uncertain!.Arguments);

        var command = Tool.Error.TrimEnd().Split(": actors ")[^1];
        Assert.Equal($"actors {command}", $"{plan.GetProperty("uncertain").GetProperty("command")}");
        Tool.Options = [];
        await ExpectAsync(hasNext ? 1 : 0, $"{command.Replace("'", "").Replace("\"", "")} --yes");
        Assert.DoesNotContain("spared state", Tool.Error, StringComparison.Ordinal);
        Assert.Equal(hasNext, Tool.Error.Contains("left:", StringComparison.Ordinal));
        await HasAsync(reverted);
    }

    [Fact]
    public async Task The_commands_of_a_revert_name_an_odd_grain_and_file_in_a_shell()
    {
        var (key, undo) = (string.Concat(Pasted.OddKeys.SkipLast(1)), PathOf("it's $(touch x)"));
        await SetAsync(IdOf(key), "1");
        var good = await BackUpAsync();
        await BackUpAsync();
        await SetAsync(IdOf(key), "2");
        string[] revert = ["state", "revert", $"{_type}/{key}", "--exact", "--to", $"{good:O}", "--backup", Backups, "--undo-file", undo];
        await Tool.RunAsync([.. revert, "--until", $"{DateTimeOffset.UtcNow:O}", "--yes"]);
        var offered = await Pasted.ArgumentsAsync(Tool.Error, "actors state revert");
        Assert.Equal(revert[..4], offered[..4]);

        Tool.Options = [];
        Assert.Equal(0, await Tool.RunAsync([.. offered, "--yes"]));
        Assert.Equal("1", (await States.FindAsync<string>(IdOf(key), End))!.State);
        Assert.Contains($"{undo}.rest", await Pasted.ArgumentsAsync(Tool.Error, "actors state revert --resume"));
        Assert.Equal(0, await Tool.RunAsync([.. await Pasted.ArgumentsAsync(Tool.Output, "actors state undo"), "--yes"]));
        Assert.Equal("2", (await States.FindAsync<string>(IdOf(key), End))!.State);
    }

    [Fact]
    public async Task An_end_in_the_interval_of_the_beginning_names_the_next_backup()
    {
        await SetAsync("a=1");
        var revert = $"{Revert(await BackUpAsync())} --until {DateTimeOffset.UtcNow:O} --yes";
        await ExpectAsync(1, revert, "Leave the end out");
        await BackUpAsync();
        await ExpectAsync(1, revert, (await BackupCatalog.ReadAsync(Backups, End)).Moments[^1].Id);
    }

    [Fact]
    public async Task A_chain_tells_the_history_and_that_a_state_was_erased_before_it_came_again()
    {
        var key = new string('k', 500);
        await SetAsync($"{key}=1 b=1");
        var good = await FollowAsync();
        await SetAsync($"{key}= b=2");
        await FollowAsync();
        await SetAsync($"{key}=3");
        await FollowAsync();

        await ExpectAsync(0, $"state history {_type}/{key} --backup {Backups}");
        Assert.Matches("first seen: \"1\"\n.*cleared\n.*created: \"3\"\n", Tool.Output);
        var history = await Operator.GetStateHistoryAsync(IdOf("b").Grain, Backups, limit: 1, cancellationToken: End);
        Assert.Equal((1, "\"1\" -> \"2\""), (history.Omitted, history.Versions.Single().Changes.Single()));
        await ExpectAsync(1, $"state history {_type}/c --backup {Backups}", "missing");
        await ExpectAsync(0, $"{Revert(good)} --yes");
        await HasAsync($"{key}=3 b=1");
    }

    [Fact]
    public async Task A_history_takes_a_key_with_0x_as_a_number_unless_a_text_key_has_it()
    {
        await SetAsync("42=number 2A=other 0x2A=text");
        await BackUpAsync();

        await ExpectAsync(0, $"state history {_type}/0x42 --backup {Backups}");
        Assert.Contains("first seen: \"number\"", Tool.Output, StringComparison.Ordinal);
        await ExpectAsync(0, $"state history {_type}/0x2A --backup {Backups}");
        Assert.Contains("first seen: \"text\"", Tool.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "again=3 b=1")]
    [InlineData(" --bring-back", "again=1 b=1")]
    public async Task An_erased_value_stays_away_although_no_backup_has_seen_the_erasure(string options, string reverted)
    {
        await SetAsync("again=1 b=1");
        var good = await BackUpAsync();
        foreach (var step in (string[])["again= b=2", "again=2 b=3", "again=3"])
            await SetAsync(step);

        await ExpectAsync(0, $"{Revert(good)} --yes{options}");
        await HasAsync(reverted);
    }

    [Fact]
    public async Task What_is_written_or_erased_after_the_plan_stays_also_after_the_undo()
    {
        await SetAsync("a=1 b=1 c=1");
        var good = await BackUpAsync();
        await SetAsync("a=2 b=2 c=2 new=2");

        var made = await RevertAsync(good, new() { Confirm = WriteMeanwhileAsync }, End);
        Assert.Equal(2, made.Counts[RevertOutcome.Conflict]);
        await HasAsync("a=1 b=3");
        await Operator.UndoRevertAsync(Undo, cancellationToken: End);
        await HasAsync("a=2 b=3");

        async Task<bool> WriteMeanwhileAsync(RevertSummary plan, CancellationToken token)
        {
            await SetAsync("b=3 c= new=");
            return true;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_interrupted_revert_loses_neither_its_undo_nor_later_writes(bool resumes)
    {
        await SetAsync($"a=1 z=1 {Many(1)}");
        var good = await BackUpAsync();
        await SetAsync($"a=2 z=2 {Many(2)}");
        using var stop = new CancellationTokenSource();
        var progress = new Told<string>(line => (line.StartsWith("Wrote", StringComparison.Ordinal) ? stop : null)?.Cancel());
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => RevertAsync(good, new() { Progress = progress }, stop.Token));
        // As after a crash while the first outcomes were written.
        await File.WriteAllBytesAsync(Undo, (await File.ReadAllBytesAsync(Undo, End))[..^100], End);
        await SetAsync("a=3 z=3");

        await ExpectAsync(1, $"{Revert(good)} --bring-back --yes", "unfinished revert");
        if (resumes)
        {
            await ExpectAsync(1, $"{Revert(good)} --yes", "left: 2 states");
            await HasAsync($"a=3 z=3 {Many(1)}");
        }
        await ExpectAsync(0, $"state undo {Undo} --yes");
        await ExpectAsync(1, $"state revert --resume {Undo} --yes", "has ended");
        await HasAsync($"a=3 z=3 {Many(2)}");
        await File.WriteAllBytesAsync(Undo, (await File.ReadAllBytesAsync(Undo, End))[..1000], End);
        await ExpectAsync(1, $"state undo {Undo} --yes", "cut or damaged");

        static string Many(int value) => string.Join(' ', Enumerable.Range(0, RevertPlan.BatchMax).Select(key => $"k{key}={value}"));
    }

    [Theory]
    [InlineData("PubSubRendezvousGrain", "{}", "subscriptions of a stream")]
    [InlineData("balance", """{"CommittedSequenceId":1,"PendingStates":[]}""", "is transactional")]
    public async Task A_state_of_Orleans_own_is_refused_before_any_write(string state, string json, string reason)
    {
        await SetAsync("a=1");
        var good = await BackUpAsync();
        await SetAsync("a=2");
        await ExpectAsync(0, $"state set {_type}/a {json} --state {state} --if-absent");

        await ExpectAsync(1, $"{Revert(good)} --yes --force", reason);
        await HasAsync("a=2");
        await ExpectAsync(0, $"{Revert(good)} --yes --skip-refused");
        await HasAsync("a=1");
        await ExpectAsync(0, $"state get {_type}/a --state {state}");
    }

    [Fact]
    public async Task A_large_state_of_a_generic_grain_is_found_by_its_plain_type()
    {
        var (id, large) = (new GrainStateId(GrainId.Parse($"{_type}`1[[int]]/a"), "text"), new string('x', 200_000));
        await SetAsync(id, large);
        var good = await BackUpAsync();
        await SetAsync(id, "spoilt");

        await ExpectAsync(0, $"{Revert(good)} --yes");
        Assert.Equal(large, (await States.FindAsync<string>(id, End))?.State);
        await ExpectAsync(0, $"state undo {Undo} --yes");
        Assert.Equal("spoilt", (await States.FindAsync<string>(id, End))?.State);
    }

    [Fact]
    public async Task A_backup_without_the_states_or_of_another_cluster_needs_force()
    {
        var empty = await BackUpAsync();
        await ExpectAsync(1, $"{Revert(empty)} --yes", "missing");
        await SetAsync("a=1");
        await ExpectAsync(1, $"{Revert(empty)} --yes", "all would be cleared");

        await using var other = new RealDataTests.Application();
        await other.InitializeAsync();
        await other.Services.GetRequiredService<IGrainStates>().WriteAsync(IdOf("a"), "7", etag: null, End);
        var foreign = await BackUpAsync(other.Services.GetRequiredService<IClusterOperator>());
        await ExpectAsync(1, $"{Revert(foreign)} --bring-back --yes", "all would be cleared");
        File.Delete(Directory.GetFiles(Backups).Min()!);
        await ExpectAsync(1, $"{Revert(foreign)} --bring-back --yes", "another cluster");
        await HasAsync("a=1");
        await ExpectAsync(0, $"{Revert(foreign)} --bring-back --yes --force");
        await HasAsync("a=7");
        Tool.Options[^1] = $"127.0.0.1:{other.Port}";
        await ExpectAsync(1, $"state undo {Undo} --yes", "another cluster");
    }

    [Fact]
    public async Task A_backup_without_lineages_needs_force()
    {
        await SetAsync("a=1");
        var good = await BackUpAsync();
        await RewriteAsync(header => header with { Format = 10 });
        await SetAsync("a=");
        await SetAsync("a=2");

        await ExpectAsync(1, $"{Revert(good)} --yes", "would get its erased value back");
        await ExpectAsync(0, $"{Revert(good)} --yes --force");
        await HasAsync("a=1");
    }

    [Fact]
    public async Task A_backup_from_long_before_the_time_needs_force_and_one_from_replaced_disks_does_not()
    {
        await SetAsync("a=1");
        var old = (await BackUpAsync()).AddDays(-426);
        await RewriteAsync(header => header with { TakenAt = old, Stores = [Guid.NewGuid()] });
        await SetAsync("new=2");

        await ExpectAsync(1, $"{Revert(DateTimeOffset.UtcNow)} --yes", "lies 426 d before the requested time", "--force");
        await HasAsync("a=1 new=2");
        await ExpectAsync(0, $"{Revert(old)} --yes");
        await HasAsync("a=1");
    }

    [Theory]
    [InlineData("", "kept=2 again=1")]
    [InlineData(" --bring-back", "kept=2 again=2 erased=2")]
    public async Task An_undo_leaves_what_was_erased_after_the_revert(string options, string undone)
    {
        await SetAsync("again=1");
        var good = await BackUpAsync();
        await SetAsync("again=2 erased=2 kept=2");
        await ExpectAsync(0, $"{Revert(good)} --yes");
        await SetAsync("erased=3 again=");
        await SetAsync("erased= again=1");

        await ExpectAsync(0, $"state undo {Undo} --yes{options}");
        await HasAsync(undone);
    }

    [Fact]
    public async Task A_partial_undo_ends_with_what_is_missing_and_how_to_get_it()
    {
        await SetAsync("a=1");
        var good = await BackUpAsync();
        await SetAsync("a=2 new=2");
        await ExpectAsync(0, $"{Revert(good)} --yes");
        await SetAsync("new=3");
        await SetAsync("new=");

        await ExpectAsync(0, $"state undo {Undo} --yes");
        Assert.Matches(@"left: 1 state, perhaps erased.*/new .*rename '.*redo'.*--bring-back\.$", Tool.Error);
        File.Move($"{Undo}.redo", PathOf("first.redo"));
        await ExpectAsync(0, $"state undo {Undo} --yes --json");
        Assert.Matches(@"""missing"":\s*\[\s*""1 state, perhaps erased", Tool.Output);
        await ExpectAsync(0, $"state undo {Undo} --yes --bring-back --json");
        Assert.Matches(@"""missing"":\s*\[]", Tool.Output);
        await HasAsync("a=2 new=2");
    }

    private async Task RewriteAsync(Func<BackupHeader, BackupHeader> change)
    {
        var path = Directory.GetFiles(Backups).Single();
        var read = await BackupFile.OpenAsync(new MemoryStream(await File.ReadAllBytesAsync(path, End)), End);
        await using var file = File.Create(path);
        var changed = await BackupFile.CreateAsync(file, change(read.Header), End);
        for (StorePage? page = null; page is not { Upto: null }; )
            await changed.WriteAsync(PageCodec.Encode(page = await read.ReadAsync(End)), End);
    }

    private string Revert(DateTimeOffset to, string? grains = null) =>
        $"state revert {grains ?? _type} --to {to:O} --backup {Backups} --undo-file {Undo}";

    private Task<RevertSummary> RevertAsync(DateTimeOffset to, RevertOptions options, CancellationToken token) =>
        Operator.RevertStatesAsync(
            new()
            {
                States = _type,
                Backups = Backups,
                To = to,
            },
            Undo,
            options,
            token
        );

    private async Task<DateTimeOffset> BackUpAsync(IClusterOperator? cluster = null)
    {
        cluster ??= Operator;
        return (await cluster.BackUpToFileAsync(Path.Combine(Backups, $"backup-{DateTime.UtcNow.Ticks}"), null, End)).TakenAt;
    }

    /// <summary>Adds one file to a chain.</summary>
    private async Task<DateTimeOffset> FollowAsync()
    {
        var begin = DateTimeOffset.UtcNow;
        using var stop = new CancellationTokenSource();
        Task following = Operator.BackUpContinuouslyAsync(Backups, null, null, stop.Token);
        await Eventually.IsAsync("there is a new backup", async () =>
            (await BackupCatalog.ReadAsync(Backups, End)).Moments.Any(moment => moment.TakenAt >= begin)
        );
        await stop.CancelAsync();
        await following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return DateTimeOffset.UtcNow;
    }

    private GrainStateId IdOf(string key) => new(GrainId.Create(_type, key), "text");

    /// <summary>Writes pairs such as <c>a=1</c>. An empty value clears.</summary>
    private Task SetAsync(string pairs) =>
        Task.WhenAll(pairs.Split(' ').Select(pair => pair.Split('=')).Select(pair => SetAsync(IdOf(pair[0]), pair[1])));

    private async Task SetAsync(GrainStateId id, string value)
    {
        var etag = (await States.FindAsync<string>(id, End))?.ETag;
        await (value.Length == 0 ? States.ClearAsync(id, etag!, End) : States.WriteAsync(id, value, etag, End));
    }

    private async Task HasAsync(string pairs)
    {
        var states = await States.ListAsync<string>(new() { Prefix = $"{_type}/", State = "text" }, End).ToListAsync(End);
        Assert.Equal(pairs.Split(' ').Order(), states.Select(state => $"{state.Id.Grain.Key}={state.State}").Order());
    }
}
