using System.Diagnostics;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>The tool as a process, between the pipes and files of a shell.</summary>
public sealed class ShellTests : IAsyncLifetime
{
    /// <summary>Beside the tests, the tool finds some of its libraries in their framework only.</summary>
    private const string Prelude = """
        exec 2>&1
        tests=$BIN/Actors.Tool.Tests
        actors() {
          "${under[@]}" dotnet exec --runtimeconfig "$tests.runtimeconfig.json" --depsfile "$tests.deps.json" "$BIN/Actors.Tool.dll" "$@"
        }
        """;

    private readonly TempDirectory _directory = new();
    private FakeNode _node = null!;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Needs the tools of Linux.");
        _node = await FakeNode.StartWithDataAsync();
    }

    [Fact]
    public async Task What_is_redirected_is_UTF_8_in_every_locale()
    {
        var (exitCode, printed) = await RunAsync("unset LC_ALL; export LANG=en_US.ISO-8859-1; actors kv export; actors kv import 東京");
        Assert.Equal(2, exitCode);
        Assert.StartsWith(
            "{\"items\":[\n  {\"key\":\"a\",\"value\":\"Москва 東京\"}\n]}\nusage: '東京'",
            printed,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_argument_in_another_encoding_is_not_stored()
    {
        var (exitCode, printed) = await RunAsync(@"actors kv set city $'K\xf6ln'");
        Assert.Equal(2, exitCode);
        Assert.Contains("is not UTF-8", printed, StringComparison.Ordinal);
    }

    /// <summary>The node says one line and no more.</summary>
    [Theory]
    [InlineData("kv watch", "GET kv", "data: {\"kind\":\"Present\",\"key\":\"a\",\"value\":\"1\",\"version\":3,\"after\":3}\n\n")]
    [InlineData("log tail orders --follow", "GET logs/orders", "{\"slot\":0,\"entries\":[1]}\n")]
    [InlineData("status --watch --json", "", "")]
    public async Task A_command_ends_when_its_reader_goes(string command, string call, string line)
    {
        _node.Answers[call] = async context =>
        {
            await context.Response.WriteAsync(line);
            await context.Response.Body.FlushAsync();
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        };
        var (exitCode, printed) = await RunAsync($"actors {command} | head -1");
        Assert.Equal((0, 1), (exitCode, printed.AsSpan().Count('\n')));
    }

    [Fact]
    public async Task A_file_on_the_standard_input_is_checked_before_its_restore_begins()
    {
        Assert.Equal(
            (1, "backup: The backup is truncated: the backup is incomplete.\n"),
            await RunAsync("actors backup - 2> /dev/null | head -c -1 > cut; actors restore - < cut")
        );
        Assert.DoesNotContain(_node.Asked, call => call.Contains("restores", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_full_disk_is_told() =>
        Assert.Equal(
            (1, "unwritable: The standard output cannot be written: No space left on device.\n"),
            await RunAsync("actors kv export > /dev/full")
        );

    [Theory]
    [InlineData("/backup.part")]
    [InlineData("")]
    public async Task After_a_failed_sync_of_the_file_or_its_directory_there_is_no_backup(string synced)
    {
        Assert.SkipUnless((await RunAsync("strace -o /dev/null true")).ExitCode == 0, "Needs strace(1).");
        var (exitCode, printed) = await RunAsync(
            $"under=(strace -f -o /dev/null -P \"$PWD{synced}\" -e trace=fsync -e inject=fsync:error=EIO); actors backup backup"
        );
        Assert.Equal(1, exitCode);
        Assert.Contains("Input/output error", printed, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_directory.Path));
    }

    /// <summary>As in an image that has only the program. The second command ends after it has read and judged its certificate.</summary>
    [Fact]
    public async Task It_needs_neither_a_list_of_users_nor_a_home_directory()
    {
        const string Bare = """
            PATH=$(dirname "$(readlink -f "$(command -v dotnet)")"):$PATH
            under=(env -u HOME unshare --map-root-user --mount sh -c 'mount -t tmpfs none /etc && exec "$@"' sh)
            """;
        Assert.SkipUnless((await RunAsync($"{Bare}\n\"${{under[@]}}\" true")).ExitCode == 0, "Needs unshare(1) and user namespaces.");
        var tool = new ToolLine();
        foreach (var made in (string[])["init", "client shop"])
            Assert.Equal(0, await tool.RunAsync(["certificates", .. made.Split(' '), "--directory", _directory.Path]));
        var (_, printed) = await RunAsync(
            $"{Bare}\nactors kv export; actors status --tls-ca ca.pem --tls-cert shop.pem --tls-key shop.key"
        );
        Assert.StartsWith("{\"items\":[", printed, StringComparison.Ordinal);
        Assert.Contains("usage: This certificate cannot be used here", printed, StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        if (_node is not null)
            await _node.DisposeAsync();
        _directory.Dispose();
    }

    private async Task<(int ExitCode, string Printed)> RunAsync(string script)
    {
        var start = new ProcessStartInfo("bash", ["-o", "pipefail", "-c", $"{Prelude}\n{script}"])
        {
            WorkingDirectory = _directory.Path,
            RedirectStandardOutput = true,
            StandardOutputEncoding = Encoding.UTF8,
            Environment =
            {
                ["LC_ALL"] = "C",
                ["BIN"] = AppContext.BaseDirectory,
                ["ACTORS_NODE"] = _node.Address,
            },
        };
        using var shell = Programs.Start(start);
        try
        {
            var printed = await shell.StandardOutput.ReadToEndAsync().WaitAsync(TimeSpan.FromMinutes(1));
            await shell.WaitForExitAsync();
            return (shell.ExitCode, printed);
        }
        finally
        {
            shell.Kill(entireProcessTree: true);
        }
    }
}
