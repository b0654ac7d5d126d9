using Actors.Server.Background;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Dashboard.Tests;

/// <summary>What is kept open for visitors, and how long.</summary>
public sealed class WatchedTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly List<string> _closed = [];

    [Fact]
    public void One_that_no_visitor_looks_at_is_closed_and_the_others_stay()
    {
        var watched = new Watched<Thing>(name => new Thing(name, _closed), _time);
        var first = watched.Look("a");
        watched.Look("b");
        for (var i = 0; i < 4; i++)
        {
            _time.Advance(Watched<Thing>.IdleTimeout / 2);
            Assert.Same(first, watched.Look("a"));
        }
        Assert.Equal(["b"], _closed);
    }

    [Fact]
    public void With_too_many_the_one_that_was_looked_at_first_is_closed()
    {
        var watched = new Watched<Thing>(name => new Thing(name, _closed), _time);
        for (var i = 0; i <= Watched<Thing>.Max; i++)
        {
            watched.Look($"{i}");
            _time.Advance(TimeSpan.FromMilliseconds(1));
        }
        Assert.Equal(["0"], _closed);
    }

    private sealed record Thing(string Name, List<string> Closed) : IAsyncDisposable
    {
        public ValueTask DisposeAsync()
        {
            Closed.Add(Name);
            return ValueTask.CompletedTask;
        }
    }
}
