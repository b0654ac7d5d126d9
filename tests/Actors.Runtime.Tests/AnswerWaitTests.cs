namespace Actors.Runtime.Tests;

public sealed class AnswerWaitTests
{
    private readonly TaskCompletionSource<int> _answer = new();

    [Fact]
    public async Task An_answer_that_is_read_after_a_stall_counts() => Assert.Equal(7, await WaitAsync(_ => _answer.TrySetResult(7)));

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 3)]
    public async Task Silence_ends_the_wait_however_long_the_process_stalls(bool stalls, int expectedChecks)
    {
        var checks = 0;
        await Assert.ThrowsAsync<TimeoutException>(() => WaitAsync(_ => ++checks > 0 && stalls));
        Assert.Equal(expectedChecks, checks);
    }

    private Task<int> WaitAsync(Func<TimeSpan, bool> hasStalled) =>
        _answer.Task.WaitForAnswerAsync(TimeSpan.Zero, TimeProvider.System, hasStalled, TestContext.Current.CancellationToken);
}
