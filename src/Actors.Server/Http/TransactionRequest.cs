using Actors.Log.KeyValues;
using Actors.Operations;

namespace Actors.Server.Http;

/// <summary>Several changes of the map that are made together or not at all.</summary>
/// <param name="If">What must hold. Default: nothing.</param>
/// <param name="Then">What to do if all of it holds.</param>
/// <param name="Else">What to do otherwise.</param>
internal sealed record TransactionRequest(
    IReadOnlyList<TransactionCondition?>? If,
    IReadOnlyList<TransactionChange?>? Then,
    IReadOnlyList<TransactionChange?>? Else
)
{
    /// <summary>The keys that may be changed.</summary>
    public IEnumerable<string> Keys => (Then ?? []).Concat(Else ?? []).OfType<TransactionChange>().Select(change => change.Key);

    /// <summary>Writes it down for the map.</summary>
    /// <exception cref="ProblemException">A part of it is wrong; the message names it.</exception>
    public void Build(KeyValueTransaction transaction)
    {
        foreach (var (i, condition) in (If ?? []).Index())
            Given(condition, $"if[{i}]").Build(transaction, $"if[{i}]");
        Build(Then, transaction, "then");
        if (Else is { Count: > 0 })
            transaction.Else(other => Build(Else, other, "else"));
    }

    /// <summary>A part of the request is wrong.</summary>
    public static ProblemException Wrong(string place, string problem) => ProblemException.Malformed($"{place}: {problem}");

    private static void Build(IReadOnlyList<TransactionChange?>? changes, KeyValueTransaction transaction, string place)
    {
        foreach (var (i, change) in (changes ?? []).Index())
            Given(change, $"{place}[{i}]").Build(transaction, $"{place}[{i}]");
    }

    private static T Given<T>(T? part, string place)
        where T : class => part ?? throw Wrong(place, "The item is null.");
}

/// <summary>A condition on one key: either <paramref name="Version"/> or <paramref name="Exists"/>.</summary>
/// <param name="Version">Its value has this version.</param>
/// <param name="Exists">Whether it has a value.</param>
internal sealed record TransactionCondition(string Key, long? Version, bool? Exists)
{
    public void Build(KeyValueTransaction transaction, string place)
    {
        if (KeyValueMap.ProblemOfKey(Key) is { } problem)
            throw TransactionRequest.Wrong(place, problem);
        _ = (Version, Exists) switch
        {
            ({ } version, null) => transaction.If(Key, version),
            (null, true) => transaction.IfPresent(Key),
            (null, false) => transaction.IfAbsent(Key),
            _ => throw TransactionRequest.Wrong(place, "A condition must have 'version' or 'exists', and not both."),
        };
    }
}

/// <summary>Sets an item, or removes it.</summary>
internal sealed record TransactionChange : MapItem
{
    /// <summary>Whether to remove the key. Then it has no value here.</summary>
    public bool Remove { get; init; }

    public void Build(KeyValueTransaction transaction, string place)
    {
        if (
            (
                !Remove ? Problem()
                : Value is null && ValueBase64 is null ? KeyValueMap.ProblemOfKey(Key)
                : "A key that is removed must not have a value."
            ) is
            { } problem
        )
            throw TransactionRequest.Wrong(place, problem);
        if (Remove)
            transaction.Remove(Key);
        else
            transaction.Set(Key, ToBytes(), ContentType ?? "", ExpiresAfter is { } seconds ? TimeSpan.FromSeconds(seconds) : null);
    }
}

/// <summary>What has become of a transaction.</summary>
/// <param name="Done">Whether all conditions held, so that <c>then</c> was done, and not <c>else</c>.</param>
/// <param name="Version">The version of the map after it.</param>
/// <param name="Changes">The keys of what was done, in order.</param>
internal sealed record TransactionModel(bool Done, long Version, IEnumerable<ChangedModel> Changes)
{
    public static TransactionModel Of(TransactionRequest request, KeyValueTransactionResult result) =>
        new(
            result.Done,
            result.Version,
            ((result.Done ? request.Then : request.Else) ?? []).Zip(result.Changes, (change, changed) =>
                new ChangedModel(change!.Key, changed.Version, changed.Existed)
            )
        );
}

/// <summary>A key that was changed.</summary>
/// <param name="Version">The version of its value now; null if it has none.</param>
/// <param name="Existed">Whether it had a value before.</param>
internal sealed record ChangedModel(string Key, long? Version, bool Existed);
