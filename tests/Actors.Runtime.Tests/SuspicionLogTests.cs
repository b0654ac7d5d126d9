using Microsoft.Extensions.Time.Testing;

namespace Actors.Runtime.Tests;

/// <summary>The log warns of a node that stays away, and not of nodes that start.</summary>
public sealed class SuspicionLogTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly LogLines _lines = new();
    private readonly SuspicionLog _log;
    private volatile string? _voter;

    public SuspicionLogTests() => _log = new SuspicionLog("n1", node => Task.FromResult(node == _voter), _lines, _time);

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task Nodes_that_refuse_and_answer_by_turns_while_they_start_are_no_news()
    {
        for (var i = 0; i < 30; i++)
        {
            _log.OnSuspected("n2");
            _time.Advance(TimeSpan.FromSeconds(1));
            _log.OnTrusted("n2");
        }
        // Nothing is sent to it any more, so only a question finds out that it is back.
        _log.OnSuspected("n2");
        _voter = "n2";
        _time.Advance(SuspicionLog.StartTime);
        _log.OnSuspected("n3");
        Assert.Equal(["Warning: Node n1 gets no votes from n3"], await NextAsync(1));
    }

    [Fact]
    public async Task A_node_that_stays_away_is_told_once_and_its_return_too()
    {
        _time.Advance(SuspicionLog.StartTime);
        _log.OnSuspected("n2");
        _log.OnSuspected("n2");
        await NextAsync(1);
        _voter = "n2";
        Assert.Equal(["Warning: Node n1 gets no votes from n2", "Information: Node n1 gets votes from n2 again"], await NextAsync(2));
    }

    private async Task<string[]> NextAsync(int count)
    {
        while (_lines.All.Count < count)
        {
            _time.Advance(SuspicionLog.LogAfter);
            await Task.Delay(1, TestContext.Current.CancellationToken);
        }
        return [.. _lines.All.Select(line => $"{line.Level}: {line.Text.Split('.')[0].Split(" and continues")[0]}")];
    }
}
