using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>Decides about each read. A read is refused if another serializer has written the state, and the present serializer loses data
/// that the writer kept, or if a stored value would be read as another value. Any other loss is reported: the application may have lived
/// with that loss, or have changed its class.</summary>
/// <param name="inner">Writes and reads the states.</param>
/// <param name="isCustom">See <see cref="SerializerForm.Of"/>.</param>
/// <param name="warnings">Hears of the losses.</param>
internal sealed class GuardedSerializer(IInspectedSerializer inner, bool isCustom, StateWarnings warnings)
{
    private const string Restore = "Restore the decorator, resolver or serializer that wrote the state.";

    private readonly Lazy<SerializerForm?> _form = new(() => SerializerForm.Of(inner, isCustom), LazyThreadSafetyMode.PublicationOnly);

    public IInspectedSerializer Inner => inner;

    /// <inheritdoc cref="SerializerForm.Of"/>
    public SerializerForm? Form => _form.Value;

    /// <returns>The state, and the members that a write can carry. The caller reports their loss.</returns>
    /// <exception cref="JsonSerializationException">The state needs the serializer that wrote it.</exception>
    public (T? State, CarriedMembers? Carried) Deserialize<T>(BinaryData input, SerializerForm? writer)
    {
        var (isSame, carried) = (writer is not null && writer == Form, default(CarriedMembers));
        var state = inner.Deserialize<T>(input, Judge, isSame);
        return (state, carried is null ? null : carried with { Copies = CarriedCopies.Of(state) });

        void Judge(ReadReport report)
        {
            if (!isSame && RefusalOf(report, writer) is { } refusal)
                throw new JsonSerializationException(refusal);
            if (report is { IsSecondOpinion: false, Misfit: { } misfit })
                throw new JsonSerializationException(
                    $"{misfit} Restore the type or the DateFormatString with which the value was written, or give the member a "
                        + "[JsonConverter] that converts the value."
                );
            carried = report is { Links: { } links, Carried: [_, ..] members } ? new(members, links, Copies: null, warnings) : null;
            if (report.Losses.Count > 0)
                warnings.Say(report.Losses.Except(carried?.Losses.Except(report.Uncarried) ?? []));
        }
    }

    /// <summary>What a read would find in bytes that are not stored yet. No loss is listed.</summary>
    /// <inheritdoc cref="Deserialize" path="/exception"/>
    public (T? State, ReadReport Report) Inspect<T>(BinaryData input)
    {
        var last = new ReadReport();
        var state = inner.Deserialize<T>(input, report =>
            last = RefusalOf(report, writer: null) is { } refusal ? throw new JsonSerializationException(refusal) : report
        );
        return (state, last);
    }

    private string? RefusalOf(ReadReport report, SerializerForm? writer)
    {
        if (report.Dropped.Where(change => report.WasOwn || WasKept(change, writer)).ToList() is [_, ..] lost)
            return $"The serializer has changed since the state was written, and loses {string.Join(", ", lost)}. {Restore} Or make the "
                + "new serializer keep the member, for example with a public setter or [JsonInclude]. If the member need not be stored, "
                + "mark it with [JsonIgnore].";
        if (report.IsAlien || (report.HasOtherNames && writer is { Renames: true } && writer.Value.Names != Form?.Names))
            return $"The stored JSON lacks the members of the class. {Restore}";
        return writer is { Dates: not DateOrder.None and var written } && written != Form?.Dates && (report.Dates & ~written) != 0
            ? "The date format has changed since the state was written, so day and month would be swapped. Restore the "
                + "DateFormatString or the converter that wrote the state."
            : null;
    }

    private bool WasKept(MemberChange change, SerializerForm? writer) =>
        change.Member is { } member
        && writer?.Keeps(member) is true
        && (Form is not { } reader || !reader.Keeps(member) || (change.IsDropped && reader.Names != writer.Value.Names));
}
