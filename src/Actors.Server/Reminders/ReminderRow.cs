using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using Actors.Protocol.Register;
using Actors.Protocol.Reminders;

namespace Actors.Server.Reminders;

/// <summary>A reminder.</summary>
/// <param name="Grain">Its grain.</param>
/// <param name="Name">Unique among the reminders of the grain.</param>
/// <param name="Schedule">When it is due.</param>
/// <param name="Version">Its ETag, which differs for each registration. Versions have no order.</param>
/// <param name="IsNew">Whether its first tick is still to be delivered.</param>
internal sealed record ReminderRow(GrainId Grain, string Name, Schedule Schedule, long Version, bool IsNew)
{
    private const byte Form = 1;

    /// <inheritdoc cref="TickPlan" path="/param[@name='Done']"/>
    public TimeSpan Done { get; init; }

    /// <inheritdoc cref="TickPlan" path="/param[@name='Attempts']"/>
    public int Attempts { get; init; }

    public TickPlan Plan => new(Version, new(Schedule.StartAt.Ticks), Schedule.Period, IsNew, Done, Attempts);

    public string ETag => Version.ToString(CultureInfo.InvariantCulture);

    /// <summary>A version that is above all of the state machine's, and that no purge or restore repeats.</summary>
    public static long NewVersion() => Random.Shared.NextInt64(1L << 62, long.MaxValue);

    /// <summary>Null if the text is no version's ETag.</summary>
    public static long? VersionOf(string? eTag) =>
        long.TryParse(eTag, NumberStyles.None, CultureInfo.InvariantCulture, out var version) ? version : null;

    /// <exception cref="InvalidDataException">The bytes are no reminder.</exception>
    public static ReminderRow Decode(ReadOnlySpan<byte> bytes)
    {
        var input = new WireReader(bytes);
        if (input.ReadByte() != Form)
            throw new InvalidDataException("The value is no reminder.");
        var (isNew, version, kind, start) = (input.ReadByte() != 0, input.ReadNumber(), input.ReadByte(), input.ReadNumber());
        if (kind > (byte)DateTimeKind.Local || start > DateTime.MaxValue.Ticks)
            throw new InvalidDataException("The reminder has no valid start.");
        var period = new TimeSpan(BinaryPrimitives.ReadInt64BigEndian(input.ReadExactly(sizeof(long))));
        var type = new GrainType(input.ReadBytes(RegisterValue.MaxBytes).ToArray());
        var grain = new GrainId(type, new IdSpan(input.ReadBytes(RegisterValue.MaxBytes).ToArray()));
        var row = new ReminderRow(
            grain,
            input.ReadText(RegisterValue.MaxBytes),
            new(new(start, (DateTimeKind)kind), period),
            version,
            isNew
        );
        // Release 0.9 neither writes nor reads the rest.
        return input.AtEnd ? row : row with { Done = new(input.ReadNumber()), Attempts = (int)input.ReadNumber() };
    }

    public ReadOnlyMemory<byte> Encode()
    {
        var output = new ArrayBufferWriter<byte>();
        output.WriteByte(Form);
        output.WriteByte(Convert.ToByte(IsNew));
        output.WriteNumber(Version);
        output.WriteByte((byte)Schedule.StartAt.Kind);
        output.WriteNumber(Schedule.StartAt.Ticks);
        BinaryPrimitives.WriteInt64BigEndian(output.GetSpan(sizeof(long)), Schedule.Period.Ticks);
        output.Advance(sizeof(long));
        output.WriteBytes(Grain.Type.AsSpan());
        output.WriteBytes(Grain.Key.AsSpan());
        output.WriteText(Name);
        if (Done > TimeSpan.Zero || Attempts > 0)
        {
            output.WriteNumber(Done.Ticks);
            output.WriteNumber(Attempts);
        }
        return output.WrittenSpan.ToArray();
    }

    /// <summary>When it is due next, in UTC. A first tick that is overdue keeps its time.</summary>
    public DateTime NextTick(DateTime now) =>
        new(Math.Min((IsNew ? Plan.Start : Plan.After(new(now.Ticks - 1))).Ticks, DateTime.MaxValue.Ticks), DateTimeKind.Utc);

    public ReminderEntry ToEntry() =>
        new()
        {
            GrainId = Grain,
            ReminderName = Name,
            StartAt = Schedule.StartAt,
            Period = Schedule.Period,
            ETag = ETag,
        };
}

/// <summary>Names a reminder.</summary>
internal readonly record struct ReminderKey(GrainId Grain, string Name);

/// <summary>When a reminder is due: first at <paramref name="StartAt"/>, then every <paramref name="Period"/>.</summary>
internal sealed record Schedule(DateTime StartAt, TimeSpan Period);
