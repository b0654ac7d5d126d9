using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

public sealed class SyncTests : FakeNodeTests
{
    private const string Route = "GET cluster/sync",
        Behind = """{"behind":{"n3":{"writesBehind":1200,"detail":"Node n3 does not answer."}}}""";

    [Theory, InlineData(0, """{"inSync":true}"""), InlineData(1, """{"refusal":"Repair needs format 15."}""")]
    public async Task An_answer_that_ends_early_is_no_result(int exitCode, string result)
    {
        var answers = new Queue<string>([Behind, $"{Behind}\n{result}"]);
        Node.Answers[Route] = context => context.Response.WriteAsync(answers.Dequeue());
        Assert.Equal(exitCode, await Tool.RunAsync("sync"));
        Assert.Empty(answers);
    }

    [Fact]
    public async Task The_option_if_supported_skips_nothing()
    {
        Node.Answers[Route] = context => context.Response.WriteAsync("""{"refusal":"No."}""");
        Assert.Equal(1, await Tool.RunAsync("sync", "--if-supported"));
    }

    [Fact]
    public async Task A_node_that_stays_behind_is_no_success()
    {
        Node.Answers[Route] = context => context.Response.WriteAsync(Behind);
        Assert.Equal(3, await Tool.RunAsync("sync", "--wait", "500ms"));
        Assert.Contains("Stop no node", Tool.Error, StringComparison.Ordinal);
    }
}
