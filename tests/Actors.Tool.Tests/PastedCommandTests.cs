using System.Text.Json;
using Actors.Operations;
using Microsoft.AspNetCore.Http;
using Spectre.Console;

namespace Actors.Tool.Tests;

/// <summary>What the tool prints about odd keys is safe for a terminal, and its commands mean in a shell what they say.</summary>
public sealed class PastedCommandTests : DataTests
{
    public static TheoryData<int> Keys => [.. Enumerable.Range(0, Pasted.OddKeys.Count)];

    [Theory]
    [InlineData("bash")]
    [InlineData("sh")]
    public async Task Each_word_arrives_as_it_is(string shell)
    {
        string[] words =
        [
            .. Pasted.OddKeys,
            "",
            "-\n-",
            .. Enumerable.Range(1, 160).Select(code => $"{(char)code}a{(char)code}'b"),
            .. Enumerable.Range(1, 160).Where(code => code != '\n' || shell == "bash").Select(code => $"{(char)code}"),
        ];
        Assert.Equal(words, await Pasted.ArgumentsAsync($"actors {ShellText.Join(words)}", "actors ", shell));
    }

    [Fact]
    public async Task A_message_that_follows_a_command_is_no_part_of_it()
    {
        string[] messages = ["n1 is down.", "To replace n2: actors replace n2", "n3 is down.", "Retry."];
        var joined = messages.Aggregate(ShellText.Append);
        Assert.Equal(["replace", "n2"], await Pasted.ArgumentsAsync(joined, "actors "));
        Assert.Equal(2, joined.Split('\n').Length);
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public async Task The_status_has_the_command_of_a_remedy_in_one_line(int odd)
    {
        string[] words = ["stream", "resend", "events", "--stream", $"payments/{Pasted.OddKeys[odd]}"];
        await using var node = await FakeNode.StartAsync();
        node.Status = StatusWith(node, "stream-failures", "It fails.", $"Correct the cause, and run: actors {ShellText.Join(words)}");
        Assert.Equal(0, await Tool.RunAsync("status", "--node", node.Address));
        Assert.Equal(words, await Pasted.ArgumentsAsync(Tool.Output, "actors stream resend"));
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public async Task The_options_that_a_state_command_offers_name_the_state(int odd)
    {
        var name = Pasted.OddKeys[odd];
        Data.Put("cart/ada", "1", $"n{name}n");
        Data.Put("cart/ada", "2", "plain", "Archive");
        Assert.Equal(2, await Tool.RunAsync("state", "clear", "cart/ada"));
        Assert.Equal(
            ["--state", $"n{name}n", "--storage", "Default"],
            await Pasted.ArgumentsAsync(Tool.Error.Split("Archive")[1], "--state ")
        );
        Assert.Equal(1, await Tool.RunAsync("state", "get", "cart/ada", "--state", $"N{name}n"));
        Assert.Equal(["--state", $"n{name}n"], await Pasted.ArgumentsAsync(Tool.Error, "--state "));
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public async Task The_list_that_is_offered_is_that_of_the_type(int odd)
    {
        var type = $"t{Pasted.OddKeys[odd]}t";
        Data.Put($"{type}/ada", "1");
        Assert.Equal(1, await Tool.RunAsync("state", "get", $"{type}/bob"));
        Assert.Equal(["state", "list", type], await Pasted.ArgumentsAsync(Tool.Error, "actors state list"));
    }

    [Fact]
    public async Task A_dead_letter_keeps_to_its_lines()
    {
        const string Odd = "a\nevents 1: forged\u001b[2J";
        await using var node = await FakeNode.StartAsync();
        StreamFailureStatus[] failures =
        [
            new()
            {
                Provider = "events",
                Stream = Odd,
                Subscriber = Odd,
                Exception = Odd,
                Event = Odd,
            },
        ];
        node.Answers["GET streams/failures"] = context => context.Response.WriteAsJsonAsync(failures, JsonSerializerOptions.Web);
        Assert.Equal(0, await Tool.RunAsync("stream", "failures", "--node", node.Address));
        Assert.Equal(5, Tool.Output.Count(char.IsControl));
    }

    [Fact]
    public async Task A_line_of_progress_controls_no_terminal()
    {
        using var shown = new StringWriter();
        var console = AnsiConsole.Create(
            new()
            {
                Out = new WatchedOutput(shown),
                Ansi = AnsiSupport.Yes,
                Interactive = InteractionSupport.Yes,
            }
        );
        await ProgressLine.ShowAsync(console, visible: true, "cart/a\u001b]0;title\a", _ => Task.CompletedTask);
        Assert.Contains(@"cart/a\u001b]0;title\u0007", shown.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_support_report_lacks_what_the_application_has_thrown()
    {
        await using var node = await FakeNode.StartAsync();
        var status = node.Status = StatusWith(node, "schedule-failed", "InvalidOperationException: ada@example.com", "Correct it.");
        node.Answers["GET support"] = context => context.Response.WriteAsJsonAsync(new { });
        Assert.Equal(0, await Tool.RunAsync("support", "-", "--node", node.Address));
        Assert.Contains(status.Problems[0].Name, Tool.RawText, StringComparison.Ordinal);
        Assert.DoesNotContain("ada@", Tool.RawText, StringComparison.Ordinal);
    }

    private static ClusterStatus StatusWith(FakeNode node, string name, string detail, string remedy) =>
        ClusterNodesTests.StatusOf(node) with
        {
            Problems =
            [
                new()
                {
                    Name = name,
                    Subject = "events",
                    Since = DateTimeOffset.UnixEpoch,
                    Silos = [],
                    Detail = detail,
                    Remedy = remedy,
                },
            ],
        };

    private sealed class WatchedOutput(TextWriter writer) : IAnsiConsoleOutput
    {
        public TextWriter Writer => writer;

        public bool IsTerminal => true;

        public int Width => 80;

        public int Height => 25;

        public void SetEncoding(System.Text.Encoding encoding) { }
    }
}
