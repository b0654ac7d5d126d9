using System.Text;
using Actors.Bench.States;
using Actors.Protocol.Register;

namespace Actors.Bench.Storage;

/// <summary>Fills stores with states of 1 KiB, as <see cref="StoringGrains.WriteOnceGrain"/> reads them.</summary>
/// <param name="count">How many.</param>
internal sealed class LargeStates(int count) : StateFiller(count)
{
    /// <summary>The key of the first grain. All keys have as many digits, so their order is that of a store.</summary>
    public const long FirstKey = 1L << 32;

    public const int ValueLength = 1024 - 12;

    public static string NewValue(Random random, int length = ValueLength) => Text(random, length);

    public static string LogOf(int index) => $"grains/{StoringGrains.WriteOnce}/value/{StoringGrains.WriteOnce}%2F{FirstKey + index:X}";

    public override string Key(int index) => new SlotKey(LogOf(index), 0).Key.Value;

    public override byte[] NewState(Random random) => Encoding.UTF8.GetBytes($$"""{"Value":"{{NewValue(random)}}"}""");
}
