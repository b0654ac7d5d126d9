using System.Text;
using Actors.Bench.States;
using Actors.Protocol.Register;

namespace Actors.Bench.Storage;

/// <summary>Fills stores with states of 400 bytes, as grains leave them that have written twice: a floor, and a decided version. The grains
/// are those of <see cref="LargeStates"/>.</summary>
/// <param name="states">How many.</param>
internal sealed class ColdStates(int states) : StateFiller(2 * states)
{
    public const int ValueLength = 400 - 12;

    /// <summary>A prime above every number of states, so steps of this size reach each state before they reach one again.</summary>
    private const long Stride = 2_654_435_761;

    protected override bool SharesFiles => false;

    /// <summary>The key of the grain for call number such, far from those of the calls before it.</summary>
    public static long KeyOf(long call, int states) => LargeStates.FirstKey + (call % states * Stride % states);

    /// <summary>All floors sort before all slots.</summary>
    public override string Key(int index) => (index < states ? SlotOf(index).FloorKey : SlotOf(index - states).Key).Value;

    public override byte[] NewState(Random random) => Encoding.UTF8.GetBytes($$"""{"Value":"{{Text(random, ValueLength)}}"}""");

    protected override AcceptorState Register(int index, ProposalId id, Random random) =>
        index < states
            ? TrimmedSlot.FloorState(SlotOf(index))
            : AcceptorState.Initial with
            {
                Chosen = base.Register(index, id, random).Held,
            };

    private static SlotKey SlotOf(int state) => new(LargeStates.LogOf(state), 1);
}
