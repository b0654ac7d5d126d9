using System.Threading.Channels;
using Actors.Server.Calls;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>Three nodes, of which two are enough. The clock stands still, so no call times out.</summary>
public sealed class QuorumCallsTests
{
    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    private readonly QuorumCalls _calls = new(new FakeTimeProvider());
    private readonly Dictionary<string, Channel<TaskCompletionSource<int>>> _asked = Nodes.ToDictionary(
        node => node,
        _ => Channel.CreateUnbounded<TaskCompletionSource<int>>()
    );

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silent_node_is_not_waited_for_and_is_asked_once()
    {
        await AskWithoutN2Async();
        await AskWithoutN2Async();

        Assert.Equal(1, _asked["n2"].Reader.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_slow_node_is_asked_again_and_its_answer_to_an_earlier_question_does_not_count()
    {
        await AskWithoutN2Async();

        var asking = AskAsync();
        await AnswerAsync(1, "n2");
        await AnswerAsync(2, "n1", "n2");

        Assert.Equal([new("n1", 2), new("n2", 2)], await asking);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task After_too_few_answers_the_retry_also_asks_a_silent_node()
    {
        await AskWithoutN2Async();

        var asking = AskAsync();
        foreach (var node in new[] { "n3", "n1" })
            (await _asked[node].Reader.ReadAsync()).SetException(new IOException("The disk fails."));

        Assert.Equal("n1: The disk fails. n3: The disk fails.", (await asking).Problems());
        await AskWithoutN2Async();
        Assert.Equal(2, _asked["n2"].Reader.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_answer_within_the_grace_period_counts()
    {
        var (late, hour) = (new TaskCompletionSource<int>(), TimeSpan.FromHours(1));
        var asking = _calls.AskAsync(
            Nodes,
            (node, _) => node == "n2" ? late.Task : Task.FromResult(1),
            _ => true,
            hour,
            default,
            (hour, _ => true)
        );

        late.SetResult(1);

        Assert.Equal(Nodes, (await asking).Answers().Keys);
    }

    private async Task AskWithoutN2Async()
    {
        var asking = AskAsync();
        await AnswerAsync(1, "n1", "n3");
        Assert.Equal(["n1", "n3"], (await asking).Answers().Keys);
    }

    private Task<List<Reply<int>>> AskAsync() =>
        _calls.AskAsync(Nodes, CallAsync, answers => answers.Count >= 2, TimeSpan.FromHours(1), default);

    private Task<int> CallAsync(string node, CancellationToken _)
    {
        var answer = new TaskCompletionSource<int>();
        _asked[node].Writer.TryWrite(answer);
        return answer.Task;
    }

    private async Task AnswerAsync(int value, params string[] nodes)
    {
        foreach (var node in nodes)
            (await _asked[node].Reader.ReadAsync()).SetResult(value);
    }
}
