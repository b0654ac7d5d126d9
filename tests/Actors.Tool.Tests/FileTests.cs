using System.Runtime.Versioning;
using System.Text;
using System.Text.Json;
using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>The files that commands write and read, and <c>-</c> in their place.</summary>
public sealed class FileTests : IAsyncLifetime
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string NeedsUnix = "Needs the modes and links of Unix.";

    private readonly ToolLine _tool = new();
    private readonly TempDirectory _directory = new();
    private FakeNode _node = null!;

    public static TheoryData<string> Writers => ["backup", "support", "kv export --output", "log tail orders --output"];

    private string Target => Path.Combine(_directory.Path, "out");

    public async ValueTask InitializeAsync()
    {
        _node = await FakeNode.StartWithDataAsync();
        _tool.Environment["ACTORS_NODE"] = _node.Address;
    }

    [Theory]
    [MemberData(nameof(Writers))]
    [UnsupportedOSPlatform("windows")]
    public async Task Only_the_owner_reads_a_file_whatever_an_earlier_run_has_left(string command)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), NeedsUnix);
        await File.WriteAllBytesAsync($"{Target}.part", new byte[100_000]);
        File.SetUnixFileMode($"{Target}.part", OwnerOnly | UnixFileMode.OtherRead);
        Assert.Equal(0, await RunAsync(command, Target));
        Assert.Equal([Target], Directory.GetFileSystemEntries(_directory.Path));
        Assert.Equal(OwnerOnly, File.GetUnixFileMode(Target));
        Assert.InRange(new FileInfo(Target).Length, 1, 10_000);
        Assert.Equal(2, await RunAsync(command, Target));
    }

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public async Task An_unfinished_backup_is_private_and_takes_no_second_run()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), NeedsUnix);
        var begin = _node.Answers["POST cluster/backups"];
        (UnixFileMode, int) seen = default;
        _node.Answers["POST cluster/backups"] = async context =>
        {
            _node.Answers["POST cluster/backups"] = begin;
            seen = (File.GetUnixFileMode($"{Target}.part"), await new ToolLine().RunAsync("backup", Target, "--node", _node.Address));
            await begin(context);
        };
        Assert.Equal(0, await RunAsync("backup", Target));
        Assert.Equal((OwnerOnly, 1), seen);
    }

    [Fact]
    public async Task Nothing_is_written_through_a_link()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), NeedsUnix);
        var other = Path.Combine(_directory.Path, "other");
        await File.WriteAllTextAsync(other, "mine");
        File.CreateSymbolicLink($"{Target}.part", other);
        Assert.Equal(0, await RunAsync("backup", Target));
        Assert.Equal("mine", await File.ReadAllTextAsync(other));
    }

    [Theory]
    [MemberData(nameof(Writers))]
    [InlineData("recover --from nowhere --accept-data-loss")]
    public async Task A_path_that_takes_no_file_is_refused_before_a_node_is_asked(string command)
    {
        Directory.CreateDirectory(Target);
        foreach (
            var (path, problem) in new[]
            {
                (Target, "names a directory"),
                ($"{Target}/", "names a directory"),
                ($"{Target}/new/", "names a directory"),
                ($"{Target}/new/file", $"There is no directory '{Path.Combine(Target, "new")}'"),
                ($"{Target}/{new string('x', 300)}", OperatingSystem.IsWindows() ? "cannot be written" : "too long"),
                ("", "is empty"),
            }
        )
        {
            Assert.Equal(1, await RunAsync(command, path));
            Assert.Contains(problem, _tool.Error, StringComparison.Ordinal);
        }
        Assert.Empty(_node.Asked);
        Assert.Equal([Target], Directory.GetFileSystemEntries(_directory.Path, "*", SearchOption.AllDirectories));
    }

    [Theory]
    [MemberData(nameof(Writers))]
    [InlineData("register get leader --raw --output")]
    [InlineData("recover --from nowhere --accept-data-loss")]
    public async Task A_command_that_fails_leaves_no_file(string command)
    {
        foreach (var call in _node.Answers.Keys)
            _node.Answers[call] = FakeNode.Problem(StatusCodes.Status403Forbidden, "forbidden", "Not you.");
        Assert.NotEqual(0, await RunAsync(command, Target));
        Assert.NotEmpty(_tool.Error);
        Assert.Empty(Directory.GetFileSystemEntries(_directory.Path));
    }

    [Fact]
    public async Task An_export_has_what_the_command_prints()
    {
        Assert.Equal(0, await _tool.RunAsync("kv", "export", "--output", "-"));
        var printed = _tool.Output;
        Assert.Contains("Москва 東京", printed, StringComparison.Ordinal);
        Assert.Equal(0, await RunAsync("kv export --output", Target));
        Assert.Equal(Encoding.UTF8.GetBytes(printed), await File.ReadAllBytesAsync(Target));
        Assert.Empty(_tool.Output);
    }

    [Fact]
    public async Task A_backup_goes_through_the_standard_streams_and_its_answer_beside_them()
    {
        Assert.Equal(0, await _tool.RunAsync("backup", "-", "--json"));
        Assert.Empty(_tool.Output);
        _tool.Input = _tool.RawOutput.ToArray();
        Assert.Equal(_tool.Input.Length, JsonSerializer.Deserialize<JsonElement>(_tool.Error).GetProperty("bytes").GetInt32());
        Assert.Equal(0, await _tool.RunAsync("backup", "verify", "-"));

        var restore = Guid.NewGuid();
        _node.Answers["POST cluster/restores"] = context => context.Response.WriteAsJsonAsync(new BegunRestore(restore, IsWhole: false));
        _node.Answers[$"POST cluster/restores/{restore}/parts"] = _ => Task.CompletedTask;
        _node.Answers[$"POST cluster/restores/{restore}/end"] = _ => Task.CompletedTask;
        Assert.Equal(0, await _tool.RunAsync("restore", "-"));
        Assert.StartsWith($"POST cluster/restores/{restore}/end", _node.Asked.Last(), StringComparison.Ordinal);
        _tool.Input = _tool.Input[..^1];
        Assert.Equal(1, await _tool.RunAsync("backup", "verify", "-"));
    }

    [Fact]
    public async Task A_backup_whose_reader_has_gone_fails()
    {
        _tool.IsReaderGone = true;
        Assert.Equal(1, await _tool.RunAsync("backup", "-"));
        Assert.Contains("pipe was closed", _tool.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("backup")]
    [InlineData("backup verify")]
    [InlineData("restore")]
    [InlineData("recover --from nowhere --accept-data-loss")]
    public async Task A_terminal_neither_gets_a_backup_nor_gives_one(string command)
    {
        _tool.IsTerminal = true;
        Assert.Equal(2, await RunAsync(command, "-"));
        Assert.Contains("is a terminal", _tool.Error, StringComparison.Ordinal);
        Assert.Equal(0, _tool.RawOutput.Length);
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _directory.Dispose();
    }

    private Task<int> RunAsync(string command, string path) => _tool.RunAsync([.. command.Split(' '), path]);
}
