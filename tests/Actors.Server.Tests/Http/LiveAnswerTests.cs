using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests.Http;

/// <summary>Answers that tell what happens, as it happens.</summary>
public sealed class LiveAnswerTests
{
    [Fact]
    public async Task A_refusal_has_a_status_of_its_own_however_late_it_comes()
    {
        var (context, time) = (new DefaultHttpContext(), new FakeTimeProvider());
        using var body = new MemoryStream();
        context.Response.Body = body;
        var refusal = new TaskCompletionSource<IAsyncEnumerable<int>>();
        var answer = context.WriteAsync(_ => refusal.Task, _ => [], () => [1], time, TestContext.Current.CancellationToken);
        time.Advance(TimeSpan.FromMinutes(1));
        refusal.SetException(new TimeoutException());
        await Assert.ThrowsAsync<TimeoutException>(() => answer);
        Assert.Empty(body.ToArray());
    }
}
