using Actors.Log;
using Actors.Protocol.Register;
using Actors.Testing.Histories;
using static Actors.Testing.Tests.Given;

namespace Actors.Testing.Tests;

public sealed class MemoryRegistersTests
{
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_first_proposal_wins_for_good()
    {
        Assert.Equal(OutcomeKind.Undecided, (await _registers.ReadAsync(Key, Token)).Kind);
        foreach (var own in (Proposal[])[Red, Blue])
            Assert.Equal(Red, (await _registers.ProposeAsync(Key, own, Token)).Proposal);
        Assert.Equal(Red, (await _registers.Connect().ReadAsync(Key, Token)).Proposal);
        Assert.False(_registers.TryDecide(Key, Blue));
        Assert.Equal(Red, _registers.Decided[Key]);
    }

    [Fact]
    public async Task Keys_of_the_system_are_refused_as_by_a_cluster() =>
        await Assert.ThrowsAsync<ArgumentException>(() => _registers.ProposeAsync(new RegisterKey("cluster/id"), Red, Token));

    [Fact]
    public async Task Without_a_quorum_a_proposal_does_not_arrive()
    {
        _registers.Fault = RegisterFaults.NoQuorum;
        await Assert.ThrowsAsync<NoQuorumException>(() => _registers.WriteOnce<int>("k").TryInitializeAsync(1, Token));
        _registers.Fault = null;
        Assert.Null(await _registers.WriteOnce<int>("k").ReadAsync(Token));
    }

    [Fact]
    public async Task After_an_unknown_outcome_the_proposal_may_have_won()
    {
        _registers.Fault = RegisterFaults.UnknownOutcome.When(call => call.Key == Key);
        await Assert.ThrowsAsync<UnknownOutcomeException>(() => _registers.WriteOnce<int>("k").TryInitializeAsync(1, Token));
        await _registers.WriteOnce<int>("other").TryInitializeAsync(2, Token);
        _registers.Fault = null;
        Assert.Equal(1, (await _registers.WriteOnce<int>("k").ReadAsync(Token))!.Value);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_fault_holds_back_one_node_and_not_the_others()
    {
        var (slow, open) = (_registers.Connect(), new TaskCompletionSource());
        var waits = slow.WaitAsync(Key, Token);
        slow.Fault = RegisterFaults.DelayUntil(open.Task);
        var late = slow.ProposeAsync(Key, Blue, Token);
        Assert.Equal(Red, (await _registers.ProposeAsync(Key, Red, Token)).Proposal);
        Assert.False(waits.IsCompleted || late.IsCompleted);
        open.SetResult();
        Assert.Equal((Red, Red), (await waits, (await late).Proposal));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_log_runs_on_them_and_can_be_trimmed()
    {
        await using var log = _registers.Log<int>("log");
        for (var i = 0; i < 5000; i++)
            _registers.TryDecide(new SlotKey("log", i).Key, Red);
        Assert.Equal(5000, await log.AppendAsync(1, Token));
        await log.TrimAsync(5000, Token);
        await Assert.ThrowsAsync<LogTrimmedException>(() => log.ReadAsync(0, cancellationToken: Token).ToListAsync(Token).AsTask());
    }

    [Fact]
    public async Task What_callers_see_is_checked()
    {
        var history = new HistoryChecker();
        var recorded = history.Record(_registers);
        await recorded.ProposeAsync(Key, Red, Token);
        await recorded.ReadAsync(Key, Token);
        await recorded.WaitAsync(Key, Token);
        Assert.Empty(history.Check());
        _registers.Damage(Key, Blue);
        await recorded.ReadAsync(Key, Token);
        Assert.Contains("calls saw", Assert.Single(history.Check()).Message, StringComparison.Ordinal);
        Assert.Equal(4, history.Calls);
    }
}
