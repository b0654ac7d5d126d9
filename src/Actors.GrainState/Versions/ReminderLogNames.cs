using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Actors.Protocol.Declarations;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>
/// The names of the logs that belong to the reminders of one service. A reminder's is
/// <c>grains/$reminders:{service}/{class}/{ring}{id}</c>: the grain's place on the ring of silos, and a hash of the grain and the
/// reminder's name. The last part is no id of a grain, so no release takes the log for a state.
/// </summary>
internal sealed record ReminderLogNames
{
    /// <summary>A longer name of a service or a class is replaced by its hash.</summary>
    private const int PartLengthMax = 160;

    private const char Hashed = '#';

    private readonly string _service;

    private ReminderLogNames(string service) => _service = service;

    /// <summary>What the logs of all reminders of the service begin with.</summary>
    public string Rows => $"{GrainLogKinds.Reminders}{_service}/";

    /// <summary>The name of the service's state machine, which operators see for the rows too.</summary>
    public string Table => IsHashed(_service) ? $"reminders{_service}" : $"reminders/{Uri.UnescapeDataString(_service)}";

    /// <summary>The log of the <see cref="ReminderStages"/>. After the conversion, its name tells a restore the service.</summary>
    public string Stages => $"{Table}/progress";

    public static ReminderLogNames OfService(string serviceId) => new(PartOf(serviceId));

    /// <summary>The names among which a log is; null if it is no reminder's.</summary>
    public static ReminderLogNames? Around(string log) =>
        log.StartsWith(GrainLogKinds.Reminders, StringComparison.Ordinal) && log.Split('/') is [_, var storage, _, _]
            ? new(storage[(GrainLogKinds.Reminders.Length - GrainLogKinds.States.Length)..])
            : null;

    /// <summary>What a log has in common with those of its class.</summary>
    public static string SectionOf(string log) => log[..(log.LastIndexOf('/') + 1)];

    /// <summary>What the logs of the grains at one place of the ring begin with.</summary>
    public static string PlaceIn(string section, uint hash) => $"{section}{hash:x8}";

    /// <summary>The place on the ring in what follows a section.</summary>
    public static uint HashAt(ReadOnlySpan<char> rest) =>
        uint.Parse(rest[..8], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);

    public string SectionOf(GrainType type) => $"{Rows}{PartOf(SiloDeclaration.ClassOf($"{type}"))}/";

    /// <summary>The log of one record of a class's progress. To other readers, it is a row of the service <c>{service}/ticks</c>. No
    /// ServiceId has that log, because those are escaped with capital letters.</summary>
    public string ProgressOf(string type, int index) => $"{GrainLogKinds.Reminders}{_service}%2fticks/{PartOf(type)}/{index}";

    /// <summary>The grain type of a section, without type arguments; null if the section has only its hash.</summary>
    public string? ClassIn(string section) => section[Rows.Length..^1] is var part && !IsHashed(part) ? Uri.UnescapeDataString(part) : null;

    public string Of(GrainId grain, string name)
    {
        var id = new ArrayBufferWriter<byte>();
        id.WriteBytes(grain.Type.AsSpan());
        id.WriteBytes(grain.Key.AsSpan());
        id.WriteText(name);
        return PlaceIn(SectionOf(grain.Type), grain.GetUniformHashCode()) + HashOf(id.WrittenSpan);
    }

    private static bool IsHashed(string part) => part.StartsWith(Hashed);

    private static string PartOf(string name) =>
        Uri.EscapeDataString(name) is { Length: <= PartLengthMax } part ? part : Hashed + HashOf(Encoding.UTF8.GetBytes(name));

    private static string HashOf(ReadOnlySpan<byte> bytes) => Base64Url.EncodeToString(SHA256.HashData(bytes).AsSpan(0, 15));
}

/// <summary>The slots of <see cref="ReminderLogNames.Stages"/>. Each is decided when its stage is complete.</summary>
internal static class ReminderStages
{
    /// <summary>Each reminder of the state machine has got its row.</summary>
    public const long Copied = 0;

    /// <summary>The state machine is trimmed. Only now may rows be purged: a missing row would be copied again.</summary>
    public const long Erased = 1;
}
