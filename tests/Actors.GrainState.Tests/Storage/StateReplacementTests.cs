using System.Text;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;

namespace Actors.GrainState.Tests;

/// <summary>A change whose state another writer changes between the read and the write. A value of null is a cleared state.</summary>
public sealed class StateReplacementTests
{
    private static readonly GrainStateId Id = new(GrainId.Parse("cart/1"), "items");

    private readonly MemoryRegisters _registers = new();

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(null, "2")]
    [InlineData("1", "2")]
    [InlineData("1", null)]
    public async Task A_change_that_loses_to_the_same_change_is_no_conflict(string? before, string? value) =>
        Assert.Equal(StateChangeOutcome.Unchanged, await LoseAsync(before, value, winning: value));

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(null, "2", "3")]
    [InlineData("1", "2", "3")]
    [InlineData("1", "2", null)]
    [InlineData("1", null, "3")]
    public async Task A_change_that_loses_to_another_change_is_a_conflict(string? before, string? value, string? winning) =>
        Assert.Equal(StateChangeOutcome.Conflict, await LoseAsync(before, value, winning));

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Of_two_strict_changes_with_the_same_value_only_one_succeeds() =>
        Assert.Equal(StateChangeOutcome.Conflict, await LoseAsync("1", "2", winning: "2", isStrict: true));

    private async Task<StateChangeOutcome> LoseAsync(string? before, string? value, string? winning, bool isStrict = false)
    {
        var etag = before is null ? null : (await ChangeAsync(_registers, before, etag: null)).ETag;
        var (slow, hasRead, mayWrite) = (_registers.Connect(), new TaskCompletionSource(), new TaskCompletionSource());
        slow.Fault = RegisterFaults.DelayUntil(mayWrite.Task).When(call => call.Kind is RegisterCallKind.Propose && hasRead.TrySetResult());
        var losing = ChangeAsync(slow, value, etag, isStrict);
        await hasRead.Task;
        var winner = await ChangeAsync(_registers, winning, etag, isStrict);
        mayWrite.SetResult();
        var loser = await losing;
        Assert.Null(winner.Refusal);
        Assert.Equal(winner.ETag, loser.ETag);
        return loser.Outcome;
    }

    private static Task<StateChangeResult> ChangeAsync(MemoryRegisters registers, string? value, string? etag, bool isStrict = false) =>
        StateReplacement.MakeAsync(
            new GrainLogs(() => registers, TimeSpan.FromMilliseconds(1), TimeProvider.System).StateOf(Id),
            new(Id, value is null ? null : Encoding.UTF8.GetBytes(value), etag) { IsStrict = isStrict }
        );
}
