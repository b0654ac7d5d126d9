using System.Text;

namespace Actors.Bench.Storage;

/// <summary>Fills stores with states of 400 bytes.</summary>
internal sealed class ColdStates(int states) : LargeStates(states, writes: 2)
{
    public const int ValueLength = 400 - 12;

    /// <summary>A prime above every number of states, so steps of this size reach each state before they reach one again.</summary>
    private const long Stride = 2_654_435_761;

    protected override bool SharesFiles => false;

    /// <summary>The key of the grain for call number such, far from those of the calls before it.</summary>
    public static long KeyOf(long call, int states) => LargeStates.FirstKey + (call % states * Stride % states);

    public override byte[] NewState(Random random) => Encoding.UTF8.GetBytes($$"""{"Value":"{{Text(random, ValueLength)}}"}""");
}
