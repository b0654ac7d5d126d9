namespace Actors.Protocol.Reminders;

/// <summary>The hashes from one to another, both included.</summary>
internal readonly record struct RingPart(uint First, uint Last)
{
    public static RingPart[] Whole { get; } = [new(uint.MinValue, uint.MaxValue)];

    /// <summary>How many hashes it has.</summary>
    public double Width => Last - First + 1d;

    /// <summary>A range as Orleans gives it: the hashes above <paramref name="begin"/> and up to <paramref name="end"/>. It may wrap around
    /// the end of the ring. If the two are equal, it is the whole ring.</summary>
    public static RingPart[] Between(uint begin, uint end) =>
        begin == end ? Whole
        : begin < end ? [new(begin + 1, end)]
        : begin == uint.MaxValue ? [new(uint.MinValue, end)]
        : [new(begin + 1, uint.MaxValue), new(uint.MinValue, end)];

    public bool Has(uint hash) => hash >= First && hash <= Last;
}
