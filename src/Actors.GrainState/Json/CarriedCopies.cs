using Actors.GrainState.Transactions;

namespace Actors.GrainState.Json;

/// <summary>The values in the record of a transactional state. Each transaction changes a copy of the value before it, so each copy gets
/// the carried members of the latest stored value from which it descends.</summary>
/// <param name="values">The committed value, and then the prepared ones.</param>
internal sealed class CarriedCopies(List<TransactionValue> values)
{
    private List<TransactionValue> Values => values;

    /// <summary>Null if the state is not transactional.</summary>
    public static CarriedCopies? Of(object? state) =>
        state is not null && TransactionRecords.Is(state.GetType()) ? new([.. TransactionRecords.ValuesIn(state)]) : null;

    /// <summary>Whether the only collection on a path is the list of the prepared values.</summary>
    public static bool IsPrepared(object?[] path) =>
        path is [var list, int, _, .. var rest] && NameOf(list) is TransactionRecords.PendingStates && rest.All(IsName);

    public static bool IsName(object? step) => step is Member or string;

    /// <summary>The members of this record, at their paths in the next one.</summary>
    public List<CarriedMember> Move(List<CarriedMember> members, CarriedCopies next)
    {
        var byValue = members.ToLookup(member => IndexOf(member.Owner.Path));
        var kept = values.TakeWhile((value, index) => index == 0 || next.Keeps(value)).ToList();
        return
        [
            .. byValue[null],
            .. from target in next.Values.Index()
            let source = Math.Max(0, kept.FindLastIndex(value => value.Sequence <= target.Item.Sequence))
            from owned in byValue[source].GroupBy(member => member.Owner)
            let owner = owned.Key with
            {
                Path = [.. PathOf(target.Index), .. owned.Key.Path[PathOf(source).Length..]],
            }
            from member in owned
            select member with
            {
                Owner = owner,
            },
        ];
    }

    /// <summary>Whether a value that was prepared is still so, or is committed. The next transaction takes the number of an aborted
    /// one.</summary>
    private bool Keeps(TransactionValue prepared) =>
        prepared.Sequence < values[0].Sequence
        || values.Exists(value =>
            value.Sequence == prepared.Sequence && (value.Transaction == prepared.Transaction || value.State == prepared.State)
        );

    private static object?[] PathOf(int value) =>
        value == 0 ? [TransactionRecords.CommittedState] : [TransactionRecords.PendingStates, value - 1, TransactionRecords.State];

    /// <summary>The value in which a path ends; null if it ends in Orleans' own members.</summary>
    private static int? IndexOf(object?[] path) =>
        path switch
        {
            [var first, ..] when NameOf(first) is TransactionRecords.CommittedState => 0,
            [_, int index, var state, ..] when NameOf(state) is TransactionRecords.State => index + 1,
            _ => null,
        };

    private static string? NameOf(object? step) => (step as Member)?.Info.Name ?? step as string;
}
