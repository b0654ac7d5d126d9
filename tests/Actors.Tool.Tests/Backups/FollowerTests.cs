using Actors.Operations;
using static Actors.Operations.BackupEventKind;

namespace Actors.Tool.Tests;

public sealed class FollowerTests : IDisposable
{
    private readonly TempDirectory _directory = new();
    private readonly FakeChains _node = new(TimeSpan.FromSeconds(1));

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Increments_go_on_during_a_long_base_which_the_next_run_finishes()
    {
        _node.Slow = new TaskCompletionSource().Task;
        await _node.FollowAsync(_directory.Path, Increment, 3);
        var unfinished = await ReadAsync();
        Assert.Empty(unfinished.Problems);
        Assert.Contains("not finished", Assert.Throws<BackupException>(() => unfinished.LineOf(default).At(null)).Message);

        _node.Slow = Task.CompletedTask;
        await _node.FollowAsync(_directory.Path, Full, 1);
        using var pages = await Assert.Single((await ReadAsync()).Chains).Moments[3].OpenAsync(TestContext.Current.CancellationToken);
        Assert.Equal(5, (await pages.ReadAsync(TestContext.Current.CancellationToken)).Registers.Count);
    }

    [Theory(Timeout = Hang.AfterMs), InlineData("none"), InlineData("unfinished"), InlineData("whole")]
    public async Task A_chain_outlives_a_follower_that_stops_at_any_await_of_its_start(string chain)
    {
        for (var (number, wasReached) = (1, true); wasReached; number++)
        {
            using var directory = new TempDirectory();
            var node = new FakeChains(TimeSpan.FromSeconds(1))
            {
                Slow = chain is "unfinished" ? new TaskCompletionSource().Task : Task.CompletedTask,
            };
            if (chain is "whole")
                await node.WriteAsync(directory.Path, 1);
            else if (chain is "unfinished")
                await node.FollowAsync(directory.Path, Increment, 1);
            var (cuts, id) = (node.Kept.Count, node.Kept.Values.FirstOrDefault()?.Chain);
            node.Slow = Task.CompletedTask;

            wasReached = await StopAtAwait.RunAsync(number, node.NewFollower(directory.Path).RunAsync, () => node.Kept.Count > cuts + 1);

            if (await CatalogAsync() is not { Chains: [{ IsUnfinished: false }] })
                await node.FollowAsync(directory.Path, Full, 1);
            Assert.DoesNotContain(await node.FollowAsync(directory.Path, Increment, 1), each => each.Kind is Failed);
            var last = Assert.Single((await CatalogAsync()).Chains).Moments[^1];
            Assert.Equal(id ?? last.Link!.Chain, last.Link!.Chain);
            using var pages = await last.OpenAsync(TestContext.Current.CancellationToken);
            Assert.Equal(2 + last.Number, (await pages.ReadAsync(TestContext.Current.CancellationToken)).Registers.Count);

            Task<BackupCatalog> CatalogAsync() => BackupCatalog.ReadAsync(directory.Path, TestContext.Current.CancellationToken);
        }
    }

    [Fact]
    public async Task A_base_that_the_cluster_has_dropped_is_deleted_and_begun_again()
    {
        _node.Slow = new TaskCompletionSource().Task;
        await _node.FollowAsync(_directory.Path, Increment, 1);
        var first = _node.Kept.First().Value.Chain;
        _node.Slow = Task.CompletedTask;
        _node.Kept.Clear();

        Assert.Contains(await _node.FollowAsync(_directory.Path, Full, 1), each => each.Kind is Failed && each.Message.Contains("dropped"));
        Assert.NotEqual(first, Assert.Single((await ReadAsync()).Chains).Moments[0].Link!.Chain);
        Assert.Contains(_node.Kept.Values, request => request.Ended.Contains(first));
    }

    [Fact]
    public async Task An_old_chain_goes_on_until_the_next_base_is_whole()
    {
        var old = await _node.WriteAsync(_directory.Path, 1);
        _node.Pass(TimeSpan.FromDays(1));
        _node.Slow = new TaskCompletionSource().Task;
        Assert.Contains(await _node.FollowAsync(_directory.Path, Increment, 7), each => each.Message.EndsWith("a day old."));
        Assert.Equal(old.PathOf(5), (await ReadAsync()).LineOf(default).At(null).Path);
    }

    [Fact]
    public async Task Retention_deletes_whole_chains_that_have_ended_and_no_foreign_file()
    {
        var old = await _node.WriteAsync(_directory.Path, 2);
        File.WriteAllText(Path.Combine(old.Path, "notes.txt"), "mine");
        var kept = await _node.WriteAsync(_directory.Path, 2);
        await _node.WriteAsync(_directory.Path, 3);

        await _node.FollowAsync(_directory.Path, Deleted, 1, keep: TimeSpan.FromSeconds(6));

        Assert.Equal("notes.txt", Path.GetFileName(Assert.Single(Directory.GetFiles(old.Path))));
        Assert.Equal([0, 1, 2], kept.Numbers);
    }

    [Fact]
    public async Task The_commands_for_a_directory_with_an_odd_name_can_be_pasted()
    {
        var directory = Directory.CreateDirectory(Path.Combine(_directory.Path, string.Concat(Pasted.OddKeys.Take(5)))).FullName;
        _node.Pass(TimeSpan.FromDays(-365));
        var earlier = await _node.WriteAsync(directory, 2);
        _node.Pass(TimeSpan.FromDays(365));
        await _node.WriteAsync(directory, 1);
        await _node.FollowAsync(directory, Increment, 3, keep: TimeSpan.FromDays(7));
        var tool = new ToolLine();

        Assert.Equal(1, await tool.RunAsync("usage", "--backup", directory, "--timeline", "0123456789ab"));
        Assert.Equal(0, await tool.RunAsync(await Pasted.ArgumentsAsync(tool.Error, "actors backup list")));
        var kept = tool.Error.Split('\n').Single(line => line.Contains($"{earlier.Name} stays", StringComparison.Ordinal));
        Assert.Equal(0, await tool.RunAsync(await Pasted.ArgumentsAsync(kept, "actors backup delete")));

        Assert.False(Directory.Exists(earlier.Path));
    }

    [Fact]
    public async Task An_outage_or_a_clock_a_year_ahead_deletes_nothing_and_what_stays_is_listed_with_its_command()
    {
        _node.Pass(TimeSpan.FromDays(-365));
        ChainFolder[] earlier = [await _node.WriteAsync(_directory.Path, 2), await _node.WriteAsync(_directory.Path, 2)];
        _node.Pass(TimeSpan.FromDays(365));
        var latest = await _node.WriteAsync(_directory.Path, 1);

        await _node.FollowAsync(_directory.Path, Increment, 3, keep: TimeSpan.FromDays(7));

        Assert.All(earlier, chain => Assert.Equal([0, 1, 2], chain.Numbers));
        var tool = new ToolLine();
        Assert.Equal(0, await tool.RunAsync("backup", "list", _directory.Path));
        Assert.Contains($"actors backup delete {ShellText.Quote(earlier[0].Path)}\n", tool.Error);
        Assert.Equal(
            (0, 1),
            (await tool.RunAsync("backup", "delete", earlier[0].Path), await tool.RunAsync("backup", "delete", latest.Path))
        );
        Assert.Equal((false, true), (Directory.Exists(earlier[0].Path), Directory.Exists(latest.Path)));
    }

    [Fact]
    public async Task On_a_full_volume_the_oldest_chain_makes_room_once_the_nodes_agree_that_it_has_expired()
    {
        var (oldest, next) = (await _node.WriteAsync(_directory.Path, 1), await _node.WriteAsync(_directory.Path, 1));
        await _node.WriteAsync(_directory.Path, 1);
        var full = new IOException("No space left on device", OperatingSystem.IsWindows() ? unchecked((int)0x80070070) : 28);
        _node.Failure = () => Directory.Exists(oldest.Path) ? full : null;

        // The follower's clock is months ahead of the node's.
        await _node.FollowAsync(_directory.Path, Failed, 3, keep: TimeSpan.FromDays(7));
        Assert.Equal([0, 1], oldest.Numbers);

        _node.Pass(TimeSpan.FromDays(8));
        await _node.FollowAsync(_directory.Path, Increment, 2, keep: TimeSpan.FromDays(7));

        Assert.Equal([0, 1], next.Numbers);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_flipped_bit_begins_a_new_chain_and_is_reported(bool isRunning)
    {
        var chain = await _node.WriteAsync(_directory.Path, 2);
        var following = isRunning ? _node.FollowAsync(_directory.Path, Full, 1) : null;
        await Eventually.IsAsync("the chain is continued", () => Task.FromResult(!isRunning || File.Exists(chain.PathOf(3))));
        var bytes = File.ReadAllBytes(chain.PathOf(1));
        bytes[1500] ^= 1;
        File.WriteAllBytes(Path.Combine(_directory.Path, "flipped"), bytes);
        File.Move(Path.Combine(_directory.Path, "flipped"), chain.PathOf(1), overwrite: true);

        await (following ?? _node.FollowAsync(_directory.Path, Full, 1));

        Assert.Contains(_node.Kept.Values, request => request.Report?.Damage?.Contains(isRunning ? "Lost: " : "Lost: 2 moments") == true);
        Assert.Equal(0, await new ToolLine().RunAsync("usage", "--backup", _directory.Path));
    }

    [Fact]
    public async Task A_broken_chain_is_not_continued()
    {
        var broken = await _node.WriteAsync(_directory.Path, 2);
        File.Delete(broken.PathOf(1));
        Assert.Contains("increment-000001' is missing", (await _node.FollowAsync(_directory.Path, Full, 1))[0].Message);
        Assert.Equal([0, 2], broken.Numbers);
        Assert.DoesNotContain(broken.Path, (await ReadAsync()).LineOf(default).At(null).Path);
    }

    [Fact]
    public async Task A_file_that_is_cut_under_the_follower_ends_its_chain()
    {
        var chain = await _node.WriteAsync(_directory.Path, 1);
        var following = _node.FollowAsync(_directory.Path, Full, 1);
        await Eventually.IsAsync("the chain is continued", () => Task.FromResult(File.Exists(chain.PathOf(2))));
        File.WriteAllBytes(chain.PathOf(1), [0]);
        Assert.Contains(await following, each => each.Kind is Begun && each.Message.Contains($"'{chain.PathOf(1)}'"));
    }

    [Fact]
    public async Task A_file_of_another_user_is_not_reported_as_lost()
    {
        var folder = await _node.WriteAsync(_directory.Path, 1);
        var denied = new BackupException("The file cannot be read.", new UnauthorizedAccessException());
        using var held = new FollowedDirectory(_directory.Path);
        held.Chains.Add(await BackupChain.ReadAsync(folder, _ => throw denied, TestContext.Current.CancellationToken));
        var report = new FollowerWarnings(null).Report(held, new());
        Assert.Equal((true, true, false), (report.IsDenied, report.Damage!.Contains("chown"), report.Damage.Contains("Lost")));
    }

    [Fact]
    public void Failures_that_alternate_do_not_flood_the_log() =>
        Assert.Equal(["n1", "n2", "n3"], "n1 n2 n1 n2 n3 n4 n1".Split(' ').Where(new FailureLines(TimeProvider.System).Admits).ToArray());

    [Fact]
    public async Task A_second_follower_is_refused()
    {
        using var first = new FollowedDirectory(_directory.Path);
        var (exitCode, json) = await new ToolLine().RunJsonAsync("backup", _directory.Path, "--follow");
        Assert.Equal(1, exitCode);
        Assert.StartsWith("Another follower", json.GetProperty("message").GetString());
    }

    [Theory]
    [InlineData("--follow --keep 7", "write 7d")]
    [InlineData("--keep 7d", "need --follow")]
    [InlineData("--follow --every 1s", "at least 5s")]
    [InlineData("--follow --keep 10s", "as long as --every")]
    [InlineData("--rate fast", "or 'none'")]
    public async Task Options_that_do_not_fit_say_what_does(string options, string advice)
    {
        var (exitCode, json) = await new ToolLine().RunJsonAsync(["backup", _directory.Path, .. options.Split(' ')]);
        Assert.Equal(2, exitCode);
        Assert.Contains(advice, json.GetProperty("message").GetString());
    }

    private Task<BackupCatalog> ReadAsync() => BackupCatalog.ReadAsync(_directory.Path, TestContext.Current.CancellationToken);
}
