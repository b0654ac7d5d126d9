using System.Text.Json.Serialization;
using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>A <see cref="StatePage"/> as JSON.</summary>
internal sealed record StateRows(IReadOnlyList<StateRow> States, string? Next, int Nameless)
{
    public static StateRows Of(StatePage page) => new([.. page.States.Select(StateRow.Of)], page.Next, page.Nameless);

    public StatePage ToPage() => new([.. States.Select(row => row.ToState())], Next, Nameless);
}

/// <summary>A <see cref="StoredState"/> or a <see cref="StateChange"/> as JSON.</summary>
internal sealed record StateRow(string Grain, string State, string Storage, string? ETag, int Size, ReadOnlyMemory<byte>? Bytes)
{
    /// <summary>See <see cref="StoredState.Lineage"/>; in a change, <see cref="StateChange.ClearedLineage"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public uint? Lineage { get; init; }

    public static StateRow Of(StoredState state) =>
        new(state.Id.Grain.ToString(), state.Id.State, state.Id.Storage, state.ETag, state.Size, state.Bytes) { Lineage = state.Lineage };

    public static StateRow Of(StateChange change) =>
        new(
            change.Id.Grain.ToString(),
            change.Id.State,
            change.Id.Storage,
            change.ETag,
            change.Bytes?.Length ?? 0,
            change.Bytes is { } bytes ? bytes : default(ReadOnlyMemory<byte>?)
        )
        {
            Lineage = change.ClearedLineage,
        };

    public StoredState ToState() => new(ToId(), ETag!, Size, Bytes) { Lineage = Lineage };

    /// <exception cref="ArgumentException">The row names no state.</exception>
    public GrainStateId ToId() =>
        State is not null && Storage is not null && GrainId.TryParse(Grain, out var grain)
            ? new(grain, State, Storage)
            : throw new ArgumentException("A state has a 'grain' such as cart/ada, a 'state' and a 'storage'.");
}

/// <summary>A <see cref="RegisterListPage"/> as JSON.</summary>
internal sealed record RegisterRows(IReadOnlyList<RegisterRow> Registers, string? Next)
{
    public static RegisterRows Of(RegisterListPage page) => new([.. page.Registers.Select(RegisterRow.Of)], page.Next);

    public RegisterListPage ToPage() => new([.. Registers.Select(row => row.ToRegister())], Next);
}

/// <summary>A <see cref="DecidedRegister"/> as JSON.</summary>
internal sealed record RegisterRow(string Key, Guid Id, string ContentType, ReadOnlyMemory<byte> Bytes)
{
    public static RegisterRow Of(DecidedRegister register) =>
        new(register.Key.Value, register.Winner.Id.Value, register.Winner.Value.ContentType, register.Winner.Value.Bytes);

    public DecidedRegister ToRegister() => new(new(Key), new(new ProposalId(Id), new RegisterValue(Bytes, ContentType)));
}
