using Actors.GrainState.Versions;
using Actors.Protocol.Register;

namespace Actors.GrainState.Tests;

public sealed class StateLineageTests
{
    private readonly MemoryRegisters _registers = new();

    private StateLog Log =>
        new GrainLogs(() => _registers, TimeSpan.FromMinutes(1), TimeProvider.System).StateOf(new GrainStateId(CartStorage.Grain, "cart"));

    [Fact]
    public async Task Other_writers_parts_and_a_takeover_keep_it_until_the_state_is_cleared()
    {
        var first = Assert.NotNull(await WriteAsync(bytes: 1));
        Assert.Equal(first, await WriteAsync(bytes: 200_000));
        await Log.TakeAsync(await Log.FindAsync(0));
        Assert.Equal(first, await WriteAsync(bytes: 1));

        await Log.ClearAsync(await ReadAsync());
        await Log.TakeAsync(await Log.FindAsync(0));
        Assert.NotEqual(first, await WriteAsync(bytes: 1));
    }

    [Theory]
    [InlineData(true, 1, false)]
    [InlineData(true, 200_000, false)]
    [InlineData(false, 1, false)]
    [InlineData(true, 1, true)]
    [InlineData(true, 200_000, true)]
    [InlineData(false, 1, true)]
    public async Task A_clear_or_a_creation_whose_answer_was_lost_counts_too(bool clears, int bytes, bool meetsPurge)
    {
        var first = clears ? await WriteAsync(bytes) : null;
        var (writer, lost) = (await ReadAsync(), await ReadAsync());
        await (clears ? Log.ClearAsync(lost) : Log.WriteAsync(lost, new byte[1]));
        writer.Open.Add(lost.VersionId!.Value);
        if (meetsPurge)
            _registers.Fault = (_, _) =>
            {
                _registers.Fault = null;
                return Task.FromResult(new Outcome(OutcomeKind.Unknown, null, 0, 0) { IsRefused = true });
            };

        await Log.WriteAsync(writer, new byte[bytes]);
        Assert.Equal(clears, StateLineage.Of(writer.VersionId!.Value) != (first ?? StateLineage.Of(lost.VersionId.Value)));
    }

    [Fact]
    public async Task After_a_transaction_it_is_unknown_and_no_mark()
    {
        Assert.Null(await WriteAsync(bytes: 1, hasOpenTransaction: true));
        Assert.Null(await WriteAsync(bytes: 1));
        Assert.False(await OpenTransactions.AreInAsync(Log));
    }

    private async Task<StatePosition> ReadAsync() => Log.PositionAt(await Log.FindAsync(0), etag: null);

    private async Task<uint?> WriteAsync(int bytes, bool hasOpenTransaction = false)
    {
        await Log.WriteAsync(await ReadAsync(), new byte[bytes], hasOpenTransaction);
        return StateLineage.Of((await ReadAsync()).VersionId!.Value);
    }
}
