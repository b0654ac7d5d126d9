using Actors.Operations;
using Actors.Protocol.Node;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary><c>backup --keep</c>: which files of a directory stay.</summary>
public sealed class BackupDirectoryTests : IAsyncLifetime
{
    private readonly ToolLine _tool = new();
    private readonly TempDirectory _directory = new();
    private FakeNode _node = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string[] Files => [.. Directory.GetFileSystemEntries(_directory.Path).Select(file => Path.GetFileName(file)).Order()];

    /// <summary>The call that tells the node of a whole backup.</summary>
    private string End =>
        $"POST{_node.Answers.Keys.Single(call => call.StartsWith("GET cluster/backups/", StringComparison.Ordinal))[3..]}/end";

    public async ValueTask InitializeAsync()
    {
        _node = await FakeNode.StartWithDataAsync();
        _tool.Environment["ACTORS_NODE"] = _node.Address;
    }

    /// <summary>The new one is from 1970, as with a wrong clock.</summary>
    [Fact]
    public async Task The_new_backup_and_the_latest_ones_stay_whatever_their_names()
    {
        await WriteAsync("backup-29000000", "backup-2026-01-02-030000", "backup-3", "backup-2");
        var (exitCode, json) = await _tool.RunJsonAsync("backup", _directory.Path, "--keep", "3");
        var made = Path.GetFileName(json.GetProperty("file").GetString())!;
        Assert.Equal(0, exitCode);
        Assert.Matches(@"^backup-\d{4}-\d\d-\d\d-\d{6}$", made);
        Assert.Equivalent(new[] { made, "backup-2", "backup-3" }, Files, strict: true);
        Assert.Equal(
            $$"""{"kept":["{{made}}","backup-2","backup-3"],"deleted":["backup-2026-01-02-030000","backup-29000000"],"warnings":[]}""",
            json.GetProperty("directory").GetRawText()
        );
    }

    [Fact]
    public async Task A_damaged_backup_pushes_no_good_one_out()
    {
        await WriteAsync("backup-1", "backup-2", "backup-3");
        await File.WriteAllBytesAsync(PathOf("backup-3"), (await File.ReadAllBytesAsync(PathOf("backup-3"), Token))[..^1], Token);
        Assert.Equal(0, await KeepAsync(2));
        Assert.Contains("Deleted: backup-1.", _tool.Output, StringComparison.Ordinal);
        Assert.Contains("backup-2", Files);
        Assert.Contains("backup-3 does not count", _tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_backup_of_another_cluster_stays()
    {
        File.Move((await new FakeChains(TimeSpan.FromDays(1)).WriteAsync(_directory.Path, 0)).PathOf(0), PathOf("backup-1"));
        Assert.Equal(0, await KeepAsync(1));
        Assert.Contains("backup-1", Files);
        Assert.Contains("of cluster production", _tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_newest_intact_backup_that_names_no_cluster_stays()
    {
        await WriteAsync("backup-1", "backup-2", "backup-3");
        await File.WriteAllBytesAsync(PathOf("backup-3"), (await File.ReadAllBytesAsync(PathOf("backup-3"), Token))[..^1], Token);

        var (_, pruned) = await new BackupDirectory(_directory.Path).AddAsync(DateTimeOffset.UtcNow, 1, BackUpAsync, Token);

        Assert.Equal(["backup-1"], pruned.Deleted);
        Assert.Contains(pruned.Warnings, warning => warning.StartsWith("backup-2 stays", StringComparison.Ordinal));

        async Task<string> BackUpAsync(string path)
        {
            File.Move((await new FakeChains(TimeSpan.FromDays(1)).WriteAsync(_directory.Path, 0)).PathOf(0), path);
            return path;
        }
    }

    [Fact]
    public async Task Other_files_stay()
    {
        await WriteAsync("before-upgrade", "backup-monday", "backup-1.gz", "shop-backup-1");
        await File.WriteAllTextAsync(PathOf("backup-2"), "No backup.", Token);
        await File.WriteAllTextAsync(PathOf("monday.part"), "", Token);
        await File.WriteAllTextAsync(PathOf("backup-5.part"), "No backup.", Token);
        Directory.CreateDirectory(PathOf("backup-3"));
        if (!OperatingSystem.IsWindows())
            File.CreateSymbolicLink(PathOf("backup-4"), PathOf("before-upgrade"));
        var before = Files;
        Assert.Equal(0, await KeepAsync(1));
        Assert.Empty(before.Except(Files));
        Assert.Contains("backup-2 stays", _tool.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("POST cluster/backups")]
    [InlineData("GET cluster/backups/")]
    public async Task A_backup_that_fails_deletes_none_and_does_not_count(string call)
    {
        await WriteAsync("backup-1", "backup-2");
        var failing = _node.Answers.Keys.Single(known => known.StartsWith(call, StringComparison.Ordinal));
        _node.Answers[failing] = FakeNode.Problem(StatusCodes.Status404NotFound, "not-found", "It is gone.");
        Assert.Equal(1, await KeepAsync(1));
        Assert.Equal(["backup-1", "backup-2"], Files.Where(name => !name.EndsWith(".part", StringComparison.Ordinal)));
        Assert.DoesNotContain(_node.Asked, asked => asked.StartsWith(End, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_backup_that_does_not_read_back_deletes_none()
    {
        await WriteAsync("backup-1");
        _node.Answers[End] = _ => File.WriteAllTextAsync(PathOf(Files.Single(name => name != "backup-1")), "Lost.", Token);
        Assert.Equal(1, await KeepAsync(1));
        Assert.Contains("backup-1", Files);
    }

    /// <summary>That run may delete the backup of this one.</summary>
    [Fact]
    public async Task The_backup_of_a_run_that_overlaps_stays()
    {
        _node.Answers[End] = _ => WriteAsync("backup-1");
        Assert.Equal(0, await KeepAsync(1));
        Assert.Contains("backup-1", Files);
    }

    [Fact]
    public async Task The_node_hears_of_a_backup_once_it_has_its_name_and_need_not_answer()
    {
        string[] seen = [];
        _node.Answers[End] = context =>
        {
            seen = Files;
            context.Abort();
            return Task.CompletedTask;
        };
        Assert.Equal(0, await _tool.RunAsync("backup", PathOf("monday")));
        Assert.Equal(["monday"], seen);
    }

    [Fact]
    public async Task The_latest_interrupted_run_goes_on_and_only_one_that_still_writes_keeps_its_file()
    {
        Assert.Equal(0, await _tool.RunAsync("backup", PathOf("whole")));
        File.Move(PathOf("whole"), PathOf("backup-1.part"));
        await WriteAsync("backup-2.part", "backup-3.part");
        File.SetLastWriteTimeUtc(PathOf("backup-2.part"), DateTime.UnixEpoch);
        await using var writing = File.Open(PathOf("backup-3.part"), FileMode.Open, FileAccess.Write, FileShare.None);
        Assert.Equal(0, await KeepAsync(7));
        Assert.Single(_node.Asked, asked => asked.StartsWith("POST cluster/backups ", StringComparison.Ordinal));
        Assert.Equal(["backup-3.part"], Files.Where(name => name.EndsWith(".part", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("", "0", "not a number from 1")]
    [InlineData("monday", "7", "is not a directory")]
    [InlineData("backup-1", "7", "is not a directory")]
    [InlineData(null, "7", "is not a directory")]
    public async Task Bad_usage_asks_no_node(string? name, string count, string problem)
    {
        await WriteAsync("backup-1");
        Assert.Equal(2, await _tool.RunAsync("backup", name is null ? "-" : PathOf(name), "--keep", count));
        Assert.Contains(problem, _tool.Error, StringComparison.Ordinal);
        Assert.Empty(_node.Asked);
    }

    [Fact]
    public async Task A_restore_of_the_directory_names_its_backups()
    {
        await WriteAsync("backup-1", "backup-2");
        Assert.Equal(2, await _tool.RunAsync("restore", _directory.Path));
        Assert.Contains("backup-1, backup-2", _tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_drill_and_a_question_take_the_latest_backup_and_name_a_file_that_they_skip()
    {
        await WriteAsync("backup-1", "backup-2");
        await File.WriteAllTextAsync(PathOf("backup-3"), "damaged", Token);
        var restore = Guid.NewGuid();
        _node.Answers["POST cluster/restores"] = context => context.Response.WriteAsJsonAsync(new BegunRestore(restore, IsWhole: true));
        _node.Answers[$"POST cluster/restores/{restore}/end"] = _ => Task.CompletedTask;

        foreach (var command in (string[])["restore --drill", "restore --at now", "state types --backup"])
        {
            Assert.Equal(0, await _tool.RunAsync([.. command.Split(' '), _directory.Path]));
            Assert.Contains((await BackupMoment.ReadSingleAsync(PathOf("backup-2"), Token)).Id, _tool.Error, StringComparison.Ordinal);
            Assert.Matches("warning: .*backup-3.* is skipped", _tool.Error);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _directory.Dispose();
    }

    private string PathOf(string name) => Path.Combine(_directory.Path, name);

    private Task<int> KeepAsync(int count) => _tool.RunAsync("backup", _directory.Path, $"--keep={count}");

    /// <summary>Writes backups, the oldest first.</summary>
    private async Task WriteAsync(params string[] names)
    {
        foreach (var (day, name) in names.Index())
        {
            await using var file = File.Create(PathOf(name));
            var header = new BackupHeader(Guid.NewGuid(), DateTimeOffset.UnixEpoch.AddDays(day + 1), ["n1", "n2", "n3"], 3, 0, 1);
            await (await BackupFile.CreateAsync(file, header, Token)).WriteAsync(PageCodec.Encode(new StorePage([], null)), Token);
        }
    }
}
