using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Scheduling;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>The commands that begin and cancel an occurrence say what has come of it.</summary>
public sealed class OccurrenceTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Planned = new(2027, 1, 1, 1, 0, 0, TimeSpan.Zero);

    private static readonly OccurrenceStatus Added = new() { Planned = Planned.AddSeconds(90.25) },
        Running =
            new()
            {
                Planned = Planned,
                State = OccurrenceState.Running,
                Node = "n2",
                Attempts = 1,
            };

    private static readonly AbandonedJob Job = new() { Planned = Planned, Node = "n2" };

    private readonly ToolLine _tool = new();
    private FakeNode _node = null!;
    private string? _cancelled;

    public async ValueTask InitializeAsync()
    {
        _node = await FakeNode.StartAsync();
        _tool.Environment["ACTORS_NODE"] = _node.Address;
        foreach (var action in new[] { "run", "cancel" })
            _node.Answers[$"POST schedules/report/{action}"] = context =>
            {
                (_cancelled, context.Response.StatusCode) = (context.Request.Query["planned"], StatusCodes.Status202Accepted);
                return Task.CompletedTask;
            };
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Run_says_whether_the_occurrence_begins()
    {
        Shows(With(Added), With(Running with { Planned = Added.Planned }));
        await SaysAsync("report has begun: attempt 1 runs on n2", "run");

        Shows(With(Added with { WaitsFor = Planned }, Running));
        await SaysAsync("report has not begun: it waits for the occurrence of 2027-01-01 01:00:00Z. If that occurrence hangs", "run");
        var (exitCode, json) = await _tool.RunJsonAsync("schedule", "run", "report");
        Assert.Equal((0, "report"), (exitCode, json.GetProperty("name").GetString()));
        Assert.Equal("Waiting", json.GetProperty("occurrence").GetProperty("state").GetString());

        _node.Answers["GET schedules"] = FakeNode.Problem(StatusCodes.Status503ServiceUnavailable, "no-quorum", "No answer.");
        await SaysAsync("It may not have begun", "run");
    }

    [Fact]
    public async Task Cancel_says_what_still_runs()
    {
        Shows(With(Added, Running), With() with { Abandoned = [Job with { HoldsLock = true }] }, With() with { Abandoned = [Job] });
        await SaysAsync("is cancelled. But the job of 2027-01-01 01:00:00Z ignores its token and still runs on n2", "cancel");
        Assert.Equal("2027-01-01T01:00:00.0000000Z", _cancelled);
        Assert.Equal(0, await _tool.RunAsync("schedule", "list"));
        Assert.Contains("still runs on n2", _tool.Output, StringComparison.Ordinal);

        Shows(With(Added, Running) with { Abandoned = [Job] });
        await SaysAsync("is cancelled. Its job runs on no silo", "cancel", "--planned", "2027-01-01 01:01:30");
        Assert.Equal("2027-01-01T01:01:30.2500000Z", _cancelled);
    }

    [Fact]
    public async Task Cancel_refuses_if_nothing_is_open()
    {
        Shows(With(Running with { State = OccurrenceState.Done }));
        Assert.Equal(1, await _tool.RunAsync("schedule", "cancel", "report"));
        Assert.Equal("refused: Schedule 'report' has no occurrence that runs or waits.\n", _tool.Error);
        Assert.Equal(1, await _tool.RunAsync("schedule", "cancel", "other"));
        Assert.Equal(2, await _tool.RunAsync("schedule", "cancel", "report", "--planned", "soon"));
        Assert.Null(_cancelled);
    }

    private static ScheduleStatus With(params OccurrenceStatus[] occurrences) =>
        new()
        {
            Name = "report",
            Occurrences = occurrences,
            Abandoned = [],
        };

    /// <summary>One after the other, and the last one from then on.</summary>
    private void Shows(params ScheduleStatus[] states)
    {
        var asked = 0;
        _node.Answers["GET schedules"] = context =>
            context.Response.WriteAsJsonAsync(new[] { states[Math.Min(asked++, states.Length - 1)] }, JsonSerializerOptions.Web);
    }

    private async Task SaysAsync(string text, string action, params string[] options)
    {
        Assert.Equal(0, await _tool.RunAsync(["schedule", action, "report", .. options]));
        Assert.Contains(text, _tool.Output, StringComparison.Ordinal);
    }
}
