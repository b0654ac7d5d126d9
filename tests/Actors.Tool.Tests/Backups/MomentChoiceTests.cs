using Actors.Operations;
using Actors.Protocol.Node.Identity;

namespace Actors.Tool.Tests;

/// <summary>Which moment a directory gives after wrong clocks, restores and strangers. The first cut is at 14:00.</summary>
public sealed class MomentChoiceTests : IDisposable
{
    private static readonly DateTimeOffset First = new(2026, 1, 31, 14, 0, 0, TimeSpan.Zero);

    private readonly TempDirectory _directory = new();
    private readonly FakeChains _node = new(TimeSpan.FromMinutes(1));

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData(2, false)]
    [InlineData(2, true)]
    [InlineData(-2, false)]
    [InlineData(-2, true)]
    [InlineData(1_000_000, true)]
    public async Task A_wrong_clock_changes_neither_the_order_nor_the_other_times(int hours, bool isEarlier)
    {
        _node.IsEarlier = isEarlier;
        var one = await WriteAsync();
        _node.Pass(TimeSpan.FromHours(hours));
        var two = await WriteAsync();
        Assert.Equal(two, await ChooseAsync(default));
        _node.Pass(TimeSpan.FromHours(-hours));
        var three = await WriteAsync();

        Assert.Equal(
            [three, three, one],
            [await ChooseAsync(default), await ChooseAsync(new(First.AddMinutes(5))), await ChooseAsync(new(First.AddMinutes(1)))]
        );
        var line = (await ReadAsync()).LineOf(default);
        Assert.Equal(two, await ChooseAsync(MomentChoice.Parse($"{line.Moments[3]}", TimeProvider.System)!.Value));
        Assert.Contains("has dated 2 moments", line.ClockWarning);
    }

    [Theory]
    [InlineData(5, 3)]
    [InlineData(-5, 3)]
    [InlineData(7200, 1)]
    [InlineData(-7200, 1)]
    public void One_wrong_clock_is_outvoted_and_named(int seconds, int others)
    {
        var clocks = Enumerable.Range(2, others).ToDictionary(node => $"n{node}", _ => First);
        clocks["n1"] = First.AddSeconds(seconds);
        var (time, problem) = ClockVote.Of(clocks, previous: First.AddMinutes(-1));
        Assert.Equal(First, time);
        Assert.StartsWith("The clock of n1 is", problem);
    }

    [Fact]
    public async Task An_empty_cluster_forces_a_choice_even_if_the_real_chain_is_damaged()
    {
        var (production, real) = (_node.Timeline, await WriteAsync());
        _node.Timeline = new("empty", []);
        await WriteAsync();

        await RefusedAsync("unrelated clusters", production.Id, _node.Timeline.Id);
        Assert.Equal([real, real], [await ChooseAsync(new(Timeline: production.Id)), await ChooseAsync(new(Timeline: "production"))]);
        File.Delete(Path.Combine(Path.GetDirectoryName(real)!, "full"));
        await RefusedAsync("unrelated clusters");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_succession_needs_no_choice_until_the_parent_goes_on_or_has_a_second_child(bool isRestoredAgain)
    {
        var (production, before) = (_node.Timeline, await WriteAsync());
        _node.Restore(production, isDrill: true);
        await WriteAsync();
        Assert.Equal(before, await ChooseAsync(default));
        _node.Restore(production);
        Assert.Equal([await WriteAsync(), before], [await ChooseAsync(default), await ChooseAsync(new(First.AddMinutes(3)))]);

        _node.Timeline = production;
        if (isRestoredAgain)
            _node.Restore(production);
        var last = await WriteAsync();

        await RefusedAsync("competing timelines", $"restored from timeline {production.Id}");
        Assert.Equal(last, await ChooseAsync(new(Timeline: _node.Timeline.Id)));
    }

    [Fact]
    public async Task A_child_lacks_what_its_parent_backed_up_after_the_restore()
    {
        var (parent, before) = (_node.Timeline, await WriteAsync());
        _node.Restore(parent);
        var (child, own) = (_node.Timeline.Id, await WriteAsync());
        _node.Timeline = parent;
        await WriteAsync();

        Assert.Equal(
            [before, own],
            [await ChooseAsync(new(First.AddMinutes(1), Timeline: child)), await ChooseAsync(new(First.AddMinutes(5), Timeline: child))]
        );
        Assert.Null((await ReadAsync()).LineOf(new(Timeline: child)).ClockWarning);
    }

    [Fact]
    public async Task A_second_restore_does_not_hide_a_competing_ancestor()
    {
        var parent = _node.Timeline;
        _node.Restore(parent);
        (var child, _node.Timeline) = (_node.Timeline, parent);
        var last = await WriteAsync();
        _node.Restore(child);
        await WriteAsync();

        await RefusedAsync("competing timelines");
        Assert.DoesNotContain(parent.Id, Retention.Expiring(await ReadAsync(), _node.Timeline));

        // Now only an off-site copy has the ancestor.
        Directory.Delete(Path.GetDirectoryName(last)!, recursive: true);
        var catalog = await ReadAsync();
        RetentionFile.Write(catalog, _node.Timeline, new(catalog.Moments[0], [], []));
        Assert.Contains(
            $"expired {parent.Id} {ChainFolder.NameAt(child.RestoredAt!.Value)}",
            File.ReadAllLines(Path.Combine(_directory.Path, "retention"))
        );
    }

    [Theory]
    [InlineData("1M ago", true)]
    [InlineData("-1M", true)]
    [InlineData("1m ago", false)]
    public async Task A_capital_M_is_explained(string text, bool warns)
    {
        await WriteAsync();
        var tool = new ToolLine();
        Assert.Equal(0, await tool.RunAsync("usage", "--backup", _directory.Path, $"--at={text}"));
        Assert.Equal(warns, tool.Error.Contains("M means minutes", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Only_a_plausible_rerun_finishes_an_interrupted_restore_of_an_earlier_moment()
    {
        await WriteAsync();
        var line = (await ReadAsync()).LineOf(default);

        Assert.Contains("finishes that restore", await line.UseAsync(new(First.AddSeconds(90), IsRelative: true), RestoreAsync));
        foreach (var other in new MomentChoice[] { new(First.AddSeconds(90)), new(First.AddDays(3), IsRelative: true), default })
            Assert.Contains(
                line.Moments[0].Id,
                (await Assert.ThrowsAsync<BackupException>(() => line.UseAsync(other, RestoreAsync))).Message
            );

        Task<string?> RestoreAsync(BackupMoment moment, string? warning) =>
            moment.Number == 0
                ? Task.FromResult(warning)
                : throw new BackupException($"n1: {RestoreRecord.Unfinished(line.Moments[0].Id)}");
    }

    /// <summary>Writes a chain of two moments, and returns its last file.</summary>
    private async Task<string> WriteAsync() => (await _node.WriteAsync(_directory.Path, 1)).PathOf(1);

    private Task<BackupCatalog> ReadAsync() => BackupCatalog.ReadAsync(_directory.Path, TestContext.Current.CancellationToken);

    private async Task<string> ChooseAsync(MomentChoice choice) => (await ReadAsync()).LineOf(choice).At(choice).Path;

    private async Task RefusedAsync(params string[] texts)
    {
        var tool = new ToolLine();
        Assert.Equal(1, await tool.RunAsync("restore", _directory.Path));
        Assert.All(texts, text => Assert.Contains(text, tool.Error));
    }
}
