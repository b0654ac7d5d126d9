using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Protocol.Reminders;

/// <summary>
/// How far the later ticks of one class have come, on one fixed part of the ring. The <i>mark</i> of a hash says that all later ticks of
/// its grains up to that time were delivered; zero means unknown. So one record covers any number of ticks, and a tick that is stuck holds
/// back only its own hash. A mark that is too early repeats a tick, and never skips one.
/// </summary>
/// <param name="Class">The grain class.</param>
/// <param name="Index">Which of the <see cref="Parts"/>.</param>
/// <param name="Marks">The marks that one owner knows.</param>
internal sealed record TickProgress(string Class, int Index, IReadOnlyList<(RingPart Part, TimeSpan Mark)> Marks)
{
    /// <summary>The number of records of a class. It is part of the format.</summary>
    public const int Parts = 8;

    /// <summary>So many runs fit into a register.</summary>
    public const int RunsMax = 4000;

    private const byte Form = 1;
    private const uint Width = (uint)((1L << 32) / Parts);

    public static int IndexOf(uint hash) => (int)(hash / Width);

    public static RingPart PartAt(int index) => new((uint)index * Width, ((uint)index * Width) + (Width - 1));

    /// <summary>Adds the marks of a record to a map.</summary>
    /// <exception cref="InvalidDataException">The bytes are no such record.</exception>
    public static void Decode(ReadOnlySpan<byte> record, RingMap<TimeSpan> marks)
    {
        var input = new WireReader(record);
        if (input.ReadByte() != Form)
            throw new InvalidDataException("The value is no progress of reminders.");
        var (first, runs) = (input.ReadNumber(), input.ReadNumber());
        for (; runs > 0; runs--)
        {
            var last = first + input.ReadNumber();
            marks.Set(new((uint)first, (uint)last), new(input.ReadNumber()));
            first = last + 1;
        }
    }

    /// <summary>The record with these marks in the place of their earlier ones. A later mark does not win, because a wrong clock may have
    /// made it.</summary>
    /// <param name="stored">The present record; empty for none.</param>
    public byte[] WriteOver(ReadOnlySpan<byte> stored)
    {
        var marks = new RingMap<TimeSpan>();
        if (!stored.IsEmpty)
            Decode(stored, marks);
        foreach (var (part, mark) in Marks)
            marks.Set(part, mark);
        var runs = marks.In(PartAt(Index)).ToList();
        while (runs.Count > RunsMax)
            runs =
            [
                .. runs.Chunk(2).Select(two => (new RingPart(two[0].Part.First, two[^1].Part.Last), Earlier(two[0].Value, two[^1].Value))),
            ];
        var output = new ArrayBufferWriter<byte>();
        output.WriteByte(Form);
        output.WriteNumber(PartAt(Index).First);
        output.WriteNumber(runs.Count);
        foreach (var (part, mark) in runs)
        {
            output.WriteNumber(part.Last - part.First);
            output.WriteNumber(mark.Ticks);
        }
        return output.WrittenSpan.ToArray();
    }

    /// <summary>An unknown mark would drop the ticks of the past.</summary>
    private static TimeSpan Earlier(TimeSpan one, TimeSpan other) =>
        other == TimeSpan.Zero || (one != TimeSpan.Zero && one < other) ? one : other;
}
