using Actors.GrainState.Storage;
using Actors.Protocol.Register;

namespace Actors.GrainState.Tests;

// Changes that create a state, and only guess that its log is empty.
public sealed partial class PurgeTests
{
    private static readonly byte[] Guessed = """{"Text":"guessed"}"""u8.ToArray();

    [Fact]
    public async Task A_right_guess_needs_no_read()
    {
        Assert.Equal(StateChangeOutcome.Created, await GuessAsync());
        Assert.DoesNotContain(_nodes.Sent, sent => sent.Message.Message is Read or ReadLast && sent.Message.Key == new SlotKey(Log, 0).Key);
        Assert.Equal(StateChangeOutcome.Unchanged, await GuessAsync());
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(1, 200_000)]
    [InlineData(40, 1)]
    public async Task A_wrong_guess_leaves_a_state(int writes, int length)
    {
        var (cart, text) = (await ActivateAsync("n1"), new string('a', length));
        for (var write = 0; write < writes; write++)
            await cart.WriteAsync(text);

        Assert.Equal(StateChangeOutcome.Conflict, await GuessAsync());

        Assert.Equal(text, (await ActivateAsync("n3")).Text);
        await cart.WriteAsync("later");
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_wrong_guess_creates_a_cleared_state(bool isPurged)
    {
        await WriteAndClearAsync();
        if (isPurged)
            await PurgeAsync();

        Assert.Equal(StateChangeOutcome.Created, await GuessAsync());

        Assert.Equal(StateChangeOutcome.Unchanged, (await ChangeAsync(Guessed, isDryRun: true)).Outcome);
    }

    private async Task<StateChangeOutcome> GuessAsync()
    {
        var id = new GrainStateId(_grain, "cart", "registers");
        var logs = new CartStorage(_nodes.Start("n2"), _time).Logs;
        StateChangeResult result = null!;
        await _nodes.RunAsync(async () =>
        {
            var (other, log) = (await logs.StateOf(id with { State = "other" }).FindAsync(0), logs.StateOf(id));
            result = await StateReplacement.MakeAsync(log, new(id, Guessed, null), log.EmptyIn(other.Life.Generation));
        });
        return result.Outcome;
    }
}
