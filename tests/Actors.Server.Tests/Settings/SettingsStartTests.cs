using Actors.Protocol.Node;
using Actors.Server.Settings;

namespace Actors.Server.Tests.Settings;

/// <summary>Which settings a start takes, after starts that ended before they had a host.</summary>
public sealed class SettingsStartTests : IDisposable
{
    private const string Good = "4",
        New = "8 x";

    private readonly TempDirectory _data = new();
    private readonly SettingsCopy _copy;

    public SettingsStartTests()
    {
        _copy = new SettingsCopy(Path.Combine(_data.Path, "settings.json"), "config/");
        Write(Good);
        Start(Succeeds);
        Write(New);
    }

    private string Notes => $"{_copy}.starts";

    public void Dispose() => _data.Dispose();

    [Fact]
    public void After_a_crash_starts_fall_back_until_the_settings_change()
    {
        Assert.Equal([New, Good, Good], Starts(Crashes, Succeeds, Succeeds));
        Write("8");
        Assert.Equal(["8", "8", "8"], Starts(Succeeds, Crashes, Succeeds));
        Assert.Empty(Directory.GetFiles(Notes));
    }

    [Fact]
    public void An_exit_code_is_a_failure() => Assert.Equal([New, Good], Starts(start => start.Exit(1), Succeeds));

    [Fact]
    public void An_exit_code_after_an_exception_of_the_cluster_blames_no_setting() =>
        Assert.Equal(
            [New, New],
            Starts(
                start =>
                {
                    start.Observe(new NoQuorumException("No majority."));
                    start.Exit(1);
                },
                Succeeds
            )
        );

    /// <summary>Other tests throw all the time in this process.</summary>
    [Fact]
    public void Only_the_start_of_the_process_follows_the_exceptions_of_the_process() =>
        Assert.Equal(
            [New, Good],
            Starts(
                start =>
                {
                    Assert.Throws<OperationCanceledException>(new CancellationToken(canceled: true).ThrowIfCancellationRequested);
                    start.Exit(1);
                },
                Succeeds
            )
        );

    [Fact]
    public void Without_a_start_that_succeeded_the_fallback_has_no_settings()
    {
        File.Delete($"{_copy}.good");
        Assert.Equal([New, null], Starts(Crashes, Succeeds));
    }

    [Fact]
    public void One_start_that_is_killed_or_finds_no_majority_or_store_blames_no_setting()
    {
        Assert.Equal([New, New], Starts(IsKilled, Succeeds));
        Write("8");
        Assert.Equal(["8", "8"], Starts(start => start.Fail(new AggregateException(new NoQuorumException("No majority."))), Succeeds));
        Write("9");
        Assert.Equal(["9", "9"], Starts(start => start.Fail(new StoreException("It is in use.", new IOException())), Succeeds));
    }

    [Fact]
    public void Two_starts_that_are_killed_cause_one_fallback() =>
        Assert.Equal([New, New, Good, New], Starts(IsKilled, IsKilled, Succeeds, Succeeds));

    [Fact]
    public void If_the_fallback_fails_too_both_take_turns_and_neither_is_blamed() =>
        Assert.Equal([New, Good, New, Good, New], Starts(Crashes, Crashes, Crashes, Succeeds, Succeeds));

    [Fact]
    public void A_crash_right_after_the_start_takes_its_success_back() =>
        Assert.Equal(
            [New, Good],
            Starts(
                start =>
                {
                    start.Succeed();
                    Crashes(start);
                },
                Succeeds
            )
        );

    [Fact]
    public void A_process_that_only_reads_the_settings_leaves_no_note()
    {
        Assert.Equal([New, New, New], Starts(_ => { }, _ => { }, start => start.End()));
        Assert.Empty(Directory.GetFiles(Notes));
    }

    [Fact]
    public void Starts_of_other_processes_do_not_count_while_they_last()
    {
        Directory.CreateDirectory(Notes);
        var note = new StartNote(_copy.Read().Hash(), IsFallback: false, IsDoubtful: false);
        using (PrivateFile.Create(Path.Combine(Notes, "a"), note))
        using (PrivateFile.Create(Path.Combine(Notes, "b"), note))
            Assert.Equal(New, Start(start => start.End()));
        Assert.Equal(Good, Start(Succeeds));
    }

    [Fact]
    public void A_process_starts_if_it_cannot_note_anything()
    {
        Directory.Delete(Notes);
        File.WriteAllText(Notes, "");
        Assert.Equal([New, New], Starts(start => Assert.False(start.Fail(new FormatException())), Succeeds));
    }

    private static void Crashes(SettingsStart start) => start.Fail(new FormatException());

    private static void Succeeds(SettingsStart start)
    {
        start.Succeed();
        start.End();
    }

    /// <summary>The note stays as it was written first.</summary>
    private static void IsKilled(SettingsStart start) => start.Fail("The process was killed.", isFailure: false);

    private void Write(string workers) => _copy.Write(new("config/", new Dictionary<string, string?> { ["Workers"] = workers }));

    private List<string?> Starts(params Action<SettingsStart>[] ends) => [.. ends.Select(Start)];

    private string? Start(Action<SettingsStart> end)
    {
        var start = new SettingsStart(_copy);
        end(start);
        return start.Chosen.Settings.GetValueOrDefault("Workers");
    }
}
