using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Protocol.Log;

/// <summary>
/// What restores note for the queues of streams. The token of an event follows from its slot, and a restored queue uses
/// the slots again that the backup lacks. So each restore has a number from which tokens go on, and notes where each queue ended. These
/// are registers of their own: a <see cref="RestoreMark"/> is trimmed with its log, and the marks of 0.4 have changed no token.
/// </summary>
internal static class RestoreHistory
{
    /// <summary>How the names of the logs of <c>Actors.Streaming</c> begin.</summary>
    public const string Queues = "streams/";

    private const string ContentType = "application/vnd.actors.numbers";

    /// <summary>The register with the numbers of all restores, in rising order. In a backup, it comes before all queues.</summary>
    public static RegisterKey Key { get; } = new($"{KeySpace.Log}restores");

    /// <summary>The register with the first slot of a queue that follows a restore. Undecided if the queue was empty then.</summary>
    public static RegisterKey EndKey(string queue, long restore) => new(FormattableString.Invariant($"{KeySpace.Log}{queue}@{restore}"));

    /// <summary>The number of the next restore.</summary>
    /// <param name="earlier">Those before it.</param>
    /// <param name="least">What the clock says: see <see cref="RestoreMark.At"/>. If the clock is behind the last restore, the last cluster
    /// is taken to have lived for as long as the clock has counted.</param>
    public static long Next(IReadOnlyList<long> earlier, long least) =>
        earlier is [.., var last] && last >= least ? last + Math.Max(least, 1) : Math.Max(least, 0);

    public static RegisterValue Encode(params IEnumerable<long> numbers)
    {
        var output = new ArrayBufferWriter<byte>();
        foreach (var number in numbers)
            output.WriteNumber(number);
        return new RegisterValue(output.WrittenMemory, ContentType);
    }

    /// <summary>The numbers in one of these registers; none if it is undecided, or if a foreign writer has decided it.</summary>
    public static IReadOnlyList<long> Decode(Proposal? winner)
    {
        if (winner?.Value is not { ContentType: ContentType } value)
            return [];
        try
        {
            var numbers = new List<long>();
            for (var input = new WireReader(value.Bytes.Span); !input.AtEnd; )
                numbers.Add(input.ReadNumber());
            return numbers.TrueForAll(number => number <= SlotKey.SlotMax) ? numbers : [];
        }
        catch (InvalidDataException)
        {
            return [];
        }
    }
}
