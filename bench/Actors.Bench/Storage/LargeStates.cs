using System.Text;
using Actors.Protocol.Register;

namespace Actors.Bench.Storage;

/// <summary>Fills stores with states of 1 KiB, as <see cref="StoringGrains.WriteOnceGrain"/> reads them. Each has a floor, and a
/// decided version.</summary>
/// <param name="states">How many.</param>
/// <param name="writes">How often each state was written: at least twice.</param>
internal class LargeStates(int states, int writes = 300) : StateFiller(2 * states)
{
    /// <summary>The key of the first grain. All keys have as many digits, so their order is that of a store.</summary>
    public const long FirstKey = 1L << 32;

    public const int TextLength = 1024 - 12;

    public static string NewValue(Random random, int length = TextLength) => Text(random, length);

    /// <summary>A line for <c>actors state import</c>.</summary>
    public static string NewLine(int index)
    {
        var (grain, text) = ($"{StoringGrains.WriteOnce}/{FirstKey + index:X}", NewValue(Random.Shared));
        return $$"""{"grain":"{{grain}}","value":{"Value":"{{text}}"},"state":"value","storage":"{{StoringGrains.WriteOnce}}"}""";
    }

    public static string LogOf(int index) => $"grains/{StoringGrains.WriteOnce}/value/{StoringGrains.WriteOnce}%2F{FirstKey + index:X}";

    /// <summary>All floors sort before all slots.</summary>
    public override string Key(int index) => (index < states ? SlotOf(index).FloorKey : SlotOf(index - states).Key).Value;

    public override byte[] NewState(Random random) => Encoding.UTF8.GetBytes($$"""{"Value":"{{NewValue(random)}}"}""");

    protected override AcceptorState Register(int index, ProposalId id, Random random) =>
        index < states
            ? TrimmedSlot.FloorState(SlotOf(index))
            : AcceptorState.Initial with
            {
                Chosen = base.Register(index, id, random).Held,
            };

    private SlotKey SlotOf(int state) => new(LogOf(state), writes - 1);
}
