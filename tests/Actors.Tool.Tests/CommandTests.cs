using System.CommandLine;
using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Scheduling;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>What commands ask and say.</summary>
public sealed class CommandTests : IAsyncLifetime
{
    private readonly ToolLine _tool = new();
    private readonly TempDirectory _directory = new();
    private FakeNode _node = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await FakeNode.StartAsync();
        _node.Status = ClusterNodesTests.StatusOf(_node);
        _tool.Environment["ACTORS_NODE"] = _node.Address;
    }

    [Fact]
    public void Every_example_can_be_typed()
    {
        var root = _tool.App.Root(new ToolOptions(_ => null));
        var examples = Below(root).OfType<ToolCommand>().SelectMany(command => command.Examples).ToList();
        Assert.True(examples.Count > 20);
        Assert.All(examples, example => Assert.Empty(root.Parse(example.Split('>', '<', '|')[0]).Errors));

        static IEnumerable<Command> Below(Command command) => command.Subcommands.SelectMany(Below).Prepend(command);
    }

    [Fact]
    public async Task The_help_has_one_short_line_for_each_command()
    {
        Assert.Equal(0, await _tool.RunAsync("--help"));
        var commands = _tool.App.Root(new ToolOptions(_ => null)).Subcommands.Select(command => command.Name).ToList();
        Assert.Equal(commands.Order(), CommandOverview.Groups.SelectMany(group => group.Commands).Select(each => each.Name).Order());
        Assert.All(commands, name => Assert.Matches($@"\n  {name} +\S.{{5,64}}\n", _tool.Output));
        Assert.Matches("(?s)Usage:.*Back up and restore:.*Options:.*--node.*Examples:", _tool.Output);
        Assert.DoesNotContain("Exit code", _tool.Output, StringComparison.Ordinal);

        Assert.Equal(0, await _tool.RunAsync("restore", "--help"));
        Assert.Contains("Exit codes:", _tool.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_names_the_node_that_is_down_and_shows_the_others()
    {
        _node.Status = ClusterNodesTests.StatusOf(_node) with
        {
            Decides = false,
            Nodes =
            [
                new()
                {
                    Name = "n1",
                    VotesSince = new DateTimeOffset(2026, 3, 4, 5, 6, 7, TimeSpan.Zero),
                    StoreBytes = 1_500_000_000,
                    BackgroundJobs =
                    [
                        new()
                        {
                            Name = "cleanup",
                            Progress = "half",
                            LastError = "Full.",
                        },
                    ],
                },
                new()
                {
                    Name = "n2",
                    State = NodeState.Silent,
                    Problem = "It does not answer.",
                },
            ],
        };
        Assert.Equal(3, await _tool.RunAsync("status"));
        foreach (var shown in new[] { "2026-03-04 05:06:07", "1.5 GB", "Silent", "n2: It does not answer.", "no quorum" })
            Assert.Contains(shown, _tool.Output, StringComparison.Ordinal);
        Assert.Contains("job on n1: cleanup: half; last error: Full.", _tool.Output, StringComparison.Ordinal);
        var (exitCode, json) = await _tool.RunJsonAsync("status");
        Assert.Equal((3, "Silent"), (exitCode, json.GetProperty("nodes")[1].GetProperty("state").GetString()));
    }

    [Fact]
    public async Task A_refusal_is_told_and_ends_with_1()
    {
        _node.Answers["POST cluster/replace/n9"] = FakeNode.Problem(StatusCodes.Status404NotFound, "node-not-found", "The nodes are n1.");
        Assert.Equal(1, await _tool.RunAsync("replace", "n9"));
        Assert.Equal("refused: The nodes are n1.\n", _tool.Error);
    }

    [Theory]
    [InlineData(StatusCodes.Status504GatewayTimeout, "unknown-outcome")]
    [InlineData(StatusCodes.Status503ServiceUnavailable, "no-quorum")]
    public async Task A_change_that_may_still_take_effect_is_not_refused(int status, string type)
    {
        _node.Answers["POST schedules/report/run"] = FakeNode.Problem(status, type, "No answer in time.");
        Assert.Equal(3, await _tool.RunAsync("schedule", "run", "report"));
        Assert.StartsWith($"{type}: No answer in time. The occurrence may have begun", _tool.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Registers_are_set_and_read()
    {
        var id = Guid.NewGuid();
        _node.Answers["GET registers/leader"] = context =>
        {
            context.Response.Headers.ETag = $"\"{id}\"";
            context.Response.ContentType = "text/plain";
            return context.Response.WriteAsync("n1");
        };
        _node.Answers["GET registers/none"] = FakeNode.Problem(StatusCodes.Status404NotFound, "undecided", "It has no value yet.");
        Assert.Equal(0, await _tool.RunAsync("register", "get", "leader"));
        Assert.Equal("n1\n", _tool.Output);
        Assert.Equal(1, await _tool.RunAsync("register", "get", "none"));
        _node.Answers["GET registers/leader/acceptors"] = context =>
            context.Response.WriteAsJsonAsync(
                new AcceptorsStatus(
                    "leader",
                    [
                        new("n1", true, null, null, id),
                        new("n2", true, new(3, "n1/1.7"), new(new(0, null), id), null),
                        new("n3", false, null, null, null) { Reason = "Timeout" },
                    ]
                ),
                JsonSerializerOptions.Web
            );
        Assert.Equal(0, await _tool.RunAsync("register", "acceptors", "leader"));
        foreach (var shown in new[] { "3@n1/1.7", $"{id} at fast", "did not answer", "Timeout" })
            Assert.Contains(shown, _tool.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_holder_of_a_lock_and_the_leader_are_shown()
    {
        _node.Answers["GET locks/job"] = context =>
            context.Response.WriteAsJsonAsync(new LockStatus("job", "ada", 7, DateTimeOffset.UnixEpoch), JsonSerializerOptions.Web);
        _node.Answers["GET locks/other"] = FakeNode.Problem(StatusCodes.Status404NotFound, "lock-free", "It is free.");
        _node.Answers["GET leaders/report"] = context =>
            context.Response.WriteAsJsonAsync(new LeaderStatus("n2", 3), JsonSerializerOptions.Web);
        Assert.Equal(0, await _tool.RunAsync("lock", "show", "job"));
        Assert.Contains("ada holds the lock with token 7", _tool.Output, StringComparison.Ordinal);
        Assert.Equal(1, await _tool.RunAsync("lock", "show", "other"));
        Assert.Equal("n2", (await _tool.RunJsonAsync("leader", "show", "report")).Json.GetProperty("node").GetString());
    }

    [Fact]
    public async Task Schedules_are_shown_and_steered()
    {
        var planned = new DateTimeOffset(2027, 1, 1, 1, 0, 0, TimeSpan.Zero);
        _node.Answers["GET schedules"] = context =>
            context.Response.WriteAsJsonAsync<IReadOnlyList<ScheduleStatus>>(
                [
                    new()
                    {
                        Name = "invoicing",
                        Expression = "0 2 * * *",
                        TimeZone = "Europe/Berlin",
                        Next = planned.AddDays(1),
                        Occurrences =
                        [
                            new()
                            {
                                Planned = planned,
                                State = OccurrenceState.Running,
                                Node = "n2",
                                Attempts = 3,
                            },
                        ],
                    },
                ],
                JsonSerializerOptions.Web
            );
        _node.Answers["POST schedules/invoicing/run"] = context =>
        {
            context.Response.StatusCode = StatusCodes.Status202Accepted;
            return Task.CompletedTask;
        };
        Assert.Equal(0, await _tool.RunAsync("schedule", "list"));
        foreach (var shown in new[] { "0 2 * * * Europe/Berlin", "2027-01-02 01:00:00", "2027-01-01 01:00:00", "attempt 3 runs on n2" })
            Assert.Contains(shown, _tool.Output, StringComparison.Ordinal);
        Assert.Equal(
            "Running",
            (await _tool.RunJsonAsync("schedule", "list")).Json[0].GetProperty("occurrences")[0].GetProperty("state").GetString()
        );
        Assert.Equal(0, await _tool.RunAsync("schedule", "run", "invoicing"));
        Assert.Equal(1, await _tool.RunAsync("schedule", "pause", "other"));
    }

    [Fact]
    public async Task Events_that_were_not_taken_are_shown_and_sent_again()
    {
        var sent = new List<string>();
        _node.Answers["GET streams/failures"] = context =>
            context.Response.WriteAsJsonAsync<IReadOnlyList<StreamFailureStatus>>(
                [
                    .. from id in new[] { 1, 2, 3 }
                    let failure = Failure(id, id == 2 ? "others" : "events")
                    where context.Request.Query["provider"].All(provider => provider == failure.Provider)
                    select failure,
                ],
                JsonSerializerOptions.Web
            );
        foreach (var id in new[] { 1, 3 })
            _node.Answers[$"POST streams/events/failures/{id}/send"] = context =>
            {
                sent.Add($"{id}");
                context.Response.StatusCode = StatusCodes.Status202Accepted;
                return Task.CompletedTask;
            };
        Assert.Equal(0, await _tool.RunAsync("stream", "failures"));
        foreach (var shown in new[] { "payments/ada", "total/ada", "System.IO.IOException: No disk.", "Paid {" })
            Assert.Contains(shown, _tool.Output, StringComparison.Ordinal);
        Assert.Equal(0, await _tool.RunAsync("stream", "failures", "--json"));
        foreach (var shown in new[] { "subscription", "subscriber", "exception", "events", "event" })
            Assert.Contains($"\"{shown}\":", _tool.Output, StringComparison.Ordinal);
        Assert.Equal(0, await _tool.RunAsync("stream", "resend", "events"));
        Assert.Equal(0, await _tool.RunAsync("stream", "resend", "events", "3"));
        Assert.Equal(0, await _tool.RunAsync("stream", "resend", "events", "--stream", "payments/bob"));
        Assert.Equal(["1", "3", "3"], sent);
        Assert.Equal(0, await _tool.RunAsync("stream", "resend", "events", "--stream", "payments/ada"));
        Assert.Equal(["1", "3", "3", "1", "3"], sent);
        Assert.Equal(2, await _tool.RunAsync("stream", "remove", "events", "3", "--stream", "payments/ada"));
        Assert.Equal(1, await _tool.RunAsync("stream", "remove", "events", "9"));
        // Removed events do not come back, so the id must be given.
        Assert.Equal(2, await _tool.RunAsync("stream", "remove", "events"));
        _node.Answers.TryRemove("POST streams/events/failures/1/send", out _);
        Assert.Equal(1, await _tool.RunAsync("stream", "resend", "events"));
        Assert.EndsWith("1 sent again.\n", _tool.Error, StringComparison.Ordinal);
        Assert.Equal(["1", "3", "3", "1", "3", "3"], sent);
        _node.Answers["GET streams/failures"] = context =>
            FakeNode.Problem(StatusCodes.Status404NotFound, "not-found", $"No provider '{context.Request.Query["provider"]}'.")(context);
        Assert.Equal(1, await _tool.RunAsync("stream", "resend", "evnets"));
        Assert.Contains("No provider 'evnets'.", _tool.Error, StringComparison.Ordinal);

        static StreamFailureStatus Failure(int id, string provider) =>
            new()
            {
                Provider = provider,
                Id = id,
                Stream = "payments/ada",
                Subscriber = "total/ada",
                Exception = "System.IO.IOException: No disk.",
                Event = """Paid {"Euros":5}""",
            };
    }

    /// <summary>The first connection breaks after a slot. None is shown twice.</summary>
    [Fact]
    public async Task A_log_goes_on_after_the_last_slot_that_was_shown()
    {
        var asked = new List<string>();
        _node.Answers["GET logs/orders"] = async context =>
        {
            asked.Add(context.Request.Query["from"]!);
            await context.Response.WriteAsync($$"""{"slot":{{asked.Count + 4}},"entries":[1]}""" + "\n");
            if (asked.Count > 1)
                return;
            await context.Response.Body.FlushAsync();
            await Eventually.IsAsync("the slot is shown", () =>
                Task.FromResult(_tool.Output.Contains("\"slot\":5", StringComparison.Ordinal))
            );
            context.Abort();
        };
        Assert.Equal(0, await _tool.RunAsync("log", "tail", "orders"));
        Assert.Equal(["-20", "6"], asked);
        Assert.Equal(["""{"slot":5,"entries":[1]}""", """{"slot":6,"entries":[1]}"""], _tool.Output.TrimEnd('\n').Split('\n'));
    }

    [Fact]
    public async Task Support_writes_one_file_with_every_node()
    {
        var file = Path.Combine(_directory.Path, "support.json");
        _node.Answers["GET support"] = context => context.Response.WriteAsJsonAsync(new { version = "1.2.3" });
        Assert.Equal(0, await _tool.RunAsync("support", file));
        var json = JsonSerializer.Deserialize<JsonElement>(await File.ReadAllTextAsync(file));
        Assert.Equal("1.2.3", json.GetProperty("nodes")[0].GetProperty("version").GetString());
        Assert.Equal("n1", json.GetProperty("status").GetProperty("nodes")[0].GetProperty("name").GetString());
        Assert.Equal(2, await _tool.RunAsync("support", file));
    }

    [Theory]
    [InlineData("actors sta", "status")]
    [InlineData("actors register ", "acceptors")]
    [InlineData("actors replace n1 --others", "--others-may-be-down")]
    public async Task A_shell_completes_words(string line, string word)
    {
        Assert.Equal(0, await _tool.RunAsync("completion", "words", $"{line.Length}", line));
        Assert.Contains(word, _tool.Output.Split('\n'));
        Assert.Equal(0, await _tool.RunAsync("completion", "bash"));
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _directory.Dispose();
    }
}
