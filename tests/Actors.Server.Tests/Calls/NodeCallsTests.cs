using Actors.Server.Calls;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class NodeCallsTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Each_failure_is_a_reply_that_names_its_node_and_a_late_call_is_cancelled()
    {
        var ofSilent = CancellationToken.None;
        var asking = NodeCalls.AskAllAsync(["n1", "n2", "n3", "n4"], Ask, Limit, _time, default);
        Assert.False(asking.IsCompleted || ofSilent.IsCancellationRequested);

        _time.Advance(Limit);

        var replies = await asking;
        Assert.Equal(new("n1", 7), Assert.Single(replies.Answers()));
        Assert.Equal(
            [null, "n2: No route.", "Node n3 does not answer (Connection refused).", "Node n4 does not answer (Timeout)."],
            replies.Select(reply => reply.Problem)
        );
        Assert.True(ofSilent.IsCancellationRequested);

        Task<int> Ask(string node, CancellationToken token) =>
            node switch
            {
                "n1" => Task.FromResult(7),
                "n2" => throw new SiloUnavailableException("No route.\n   at Orleans.Connect()"),
                "n3" => Task.FromException<int>(new HttpRequestException("Connection refused.")),
                _ => new TaskCompletionSource<int>().Task.WaitAsync(ofSilent = token),
            };
    }

    [Fact]
    public void A_missed_ping_is_a_timeout() =>
        Assert.Equal(
            "Timeout",
            NodeCalls.CauseOf(new HttpProtocolException(1, "No response to a ping within the configured KeepAlivePingDelay.", null))
        );

    [Fact]
    public void A_reason_has_none_of_the_text_of_Orleans() =>
        Assert.Equal(
            "Node n2 does not answer (Its silo cannot be reached).",
            NodeCalls.ReasonOf("n2", new Orleans.Runtime.Messaging.ConnectionFailedException("Unable to connect to S127.0.0.1:7101:158"))
        );

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_cancellation_of_the_caller_is_no_failure_of_a_node()
    {
        using var caller = new CancellationTokenSource();
        var asking = NodeCalls.AskAsync("n1", _ => new TaskCompletionSource<int>().Task, Limit, _time, caller.Token);

        await caller.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => asking);
    }
}
