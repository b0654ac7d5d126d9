using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

public sealed class NodeDownWritesTests
{
    /// <summary>Without an owner, two nodes decide only in a classic round.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Further_writes_need_no_classic_round_on_a_node_or_a_guest_also_through_a_wrapper()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, name) => silo.UseWriteOnce(options => nodes.Fill(options, name)));
        await nodes.StartGuestAsync("guest");
        var writers = await Task.WhenAll(BeginAsync("n1"), BeginAsync("guest"));
        await nodes.KillAsync("n3");
        foreach (var (silo, registers, position) in writers)
        {
            await Eventually.IsAsync($"ten writes of {silo} take one round trip", async () =>
            {
                await position.Log.WriteAsync(position, new byte[1]);
                return registers.Outcomes.Count(outcome => outcome is { Kind: OutcomeKind.Decided, Rounds: 0, Answered: 2 }) >= 10;
            });
            var read = await LogOf(RegistersOf("n2"), silo).FindAsync(0);
            Assert.Equal(position.ETag, StateETag.Of(read.Slot, read.Record!.Id));
        }

        async Task<(string, WrappedRegisters, StatePosition)> BeginAsync(string silo)
        {
            var registers = new WrappedRegisters(RegistersOf(silo));
            var log = LogOf(registers, silo);
            var position = log.PositionAt(await log.FindAsync(0), etag: null);
            await log.WriteAsync(position, new byte[1]);
            return (silo, registers, position);
        }

        ILogRegisters RegistersOf(string silo) => (ILogRegisters)nodes.Services(silo).GetRequiredService<IRegisters>();
    }

    private static StateLog LogOf(IRegisters registers, string key) =>
        new GrainLogs(() => registers, TimeSpan.FromMinutes(1), TimeProvider.System).StateOf(
            new GrainStateId(GrainId.Create("cart", key), "cart", "Default")
        );
}
