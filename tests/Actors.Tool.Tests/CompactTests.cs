using System.Text.Json;
using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

public sealed class CompactTests : FakeNodeTests
{
    private static readonly NodeCompaction Done = new("n1", CompactionState.Done, null, 5_000_000, 2_000),
        Running = new("n2", CompactionState.Running, "rewrites its files");

    [Fact]
    public async Task It_says_which_nodes_are_done_and_which_are_down()
    {
        Answers(new([Done, Running]), new([Done, new("n2", CompactionState.Down, "It does not answer.")]));
        Assert.Equal(3, await Tool.RunAsync("compact"));
        Assert.Equal(
            "node  before   after  result\nn1    5.0 MB  2.0 kB  done\nn2                    down: It does not answer.\n",
            Tool.Output
        );
        Assert.Contains("n2 may still have cleared state", Tool.Error, StringComparison.Ordinal);
    }

    [Theory, InlineData(0, null, null), InlineData(1, "It runs 0.4.", null), InlineData(1, null, "It could not trim.")]
    public async Task It_succeeds_only_if_all_is_erased(int exitCode, string? ofNode, string? ofSweep)
    {
        Answers(
            new CompactionStatus([Done, new("n2", ofNode is null ? CompactionState.Done : CompactionState.Failed, ofNode)], null, ofSweep)
        );
        var (code, json) = await Tool.RunJsonAsync("compact");
        Assert.Equal((exitCode, exitCode == 0), (code, json.GetProperty("done").GetBoolean()));
        Assert.Equal("Done", json.GetProperty("nodes")[0].GetProperty("state").GetString());
    }

    [Fact]
    public async Task It_names_the_ids_that_stay()
    {
        Answers(new CompactionStatus([Done]) { Kept = new(21, ["cart/ada"]) });
        Assert.Equal(0, await Tool.RunAsync("compact"));
        Assert.Matches("(?s)ids of 21 grains.*cart/ada", Tool.Error);
        Assert.Equal("cart/ada", (await Tool.RunJsonAsync("compact")).Json.GetProperty("keptIds")[0].GetString());
    }

    [Fact]
    public async Task An_answer_that_ends_early_is_no_success()
    {
        Answers(new CompactionStatus([Done, Running]));
        Assert.Equal(3, await Tool.RunAsync("compact"));
        Assert.Contains("stopped during the compaction", Tool.Error, StringComparison.Ordinal);
    }

    private void Answers(params CompactionStatus[] lines) =>
        Node.Answers["POST cluster/compact"] = context =>
            context.Response.WriteAsync(
                string.Concat(lines.Select(line => JsonSerializer.Serialize(line, JsonSerializerOptions.Web) + "\n"))
            );
}
