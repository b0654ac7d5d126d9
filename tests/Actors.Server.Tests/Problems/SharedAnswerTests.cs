using Actors.Server.Problems;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class SharedAnswerTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData(0, 0, 0, "second")]
    [InlineData(5, 0, 4, "first")]
    [InlineData(5, 0, 5, "second")]
    [InlineData(0, 10, 9, "first")]
    [InlineData(0, 10, 10, "second")]
    public async Task Callers_get_the_answer_before_within_the_interval_or_instead_of_a_wait(
        int interval,
        int staleMax,
        int age,
        string expected
    )
    {
        var second = new TaskCompletionSource<string>();
        var answers = new Queue<Task<string>>([Task.FromResult("first"), second.Task]);
        var shared = new SharedAnswer<string>(answers.Dequeue, TimeSpan.FromSeconds(interval), _time, TimeSpan.FromSeconds(staleMax));
        Assert.Equal("first", await shared.GetAsync());
        _time.Advance(TimeSpan.FromSeconds(age));

        Task<string>[] callers = [shared.GetAsync(), shared.GetAsync()];
        second.SetResult("second");

        Assert.Equal([expected, expected], await Task.WhenAll(callers));
    }
}
