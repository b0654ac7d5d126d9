using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Finds the states of a grain; and where there are none, what a person may have meant.</summary>
internal sealed class StateSearch(IStoredData data, CancellationToken cancellationToken)
{
    private const int NamedMax = 20;

    /// <summary>The states that a query of one grain selects.</summary>
    public async Task<IReadOnlyList<StoredState>> FindAsync(StateQuery query, bool withBytes) =>
        (await data.Of(query, withBytes).TakeAsync(Paging.LimitMax, cancellationToken)).Items;

    /// <summary>The refusal to choose among states.</summary>
    public static UsageException Several(string owner, IEnumerable<(string State, string Storage)> names) =>
        new($"{owner} has several states. Choose one:{OptionsOf(names)}");

    public static IEnumerable<(string State, string Storage)> NamesOf(IEnumerable<StoredState> states) =>
        states.Select(state => (state.Id.State, state.Id.Storage)).Distinct();

    public static string TextOf(IEnumerable<(string State, string Storage)> names) =>
        VisibleText.InLine(string.Join(", ", names.Select(name => $"'{name.State}' in '{name.Storage}'")));

    /// <summary>The option, to end a line, if a query has one of the names with padding or in another letter case; else empty.</summary>
    public static string SuggestionOf(StateQuery query, IEnumerable<(string State, string Storage)> names) =>
        names
            .SelectMany(name =>
                new[]
                {
                    (Option: "state", Typed: query.State, Name: name.State),
                    (Option: "storage", Typed: query.Storage, Name: name.Storage),
                }
            )
            .Where(each => PaddedNames.IsTypoOf(each.Typed, each.Name))
            .Select(each => $" Perhaps you mean: --{each.Option} {ShellText.Quote(each.Name)}")
            .FirstOrDefault("");

    public async Task<Answer> MissingAsync(StateQuery query) => Answer.Failure(ExitCode.Lost, "missing", await WhyEmptyAsync(query));

    /// <summary>Says that a query selects nothing, and what exists instead.</summary>
    public async Task<string> WhyEmptyAsync(StateQuery query)
    {
        var what =
            $"state{(query.State is null ? "" : $" '{query.State}'")}{(query.Storage is null ? "" : $" in '{query.Storage}'")}"
            + (data is BackupReader ? " in the backup" : "");
        var fact =
            query.IsExact ? $"{query.Prefix} has no {what}."
            : query.Prefix.Length == 0 ? $"There is no {what}."
            : $"No grain whose id begins with '{query.Prefix}' has a {what}.";
        fact = VisibleText.InLine(fact + PaddedNames.CauseOf(query));
        return data is BackupReader { IsPipe: true } ? fact : $"{fact} {await InsteadAsync(query)}".TrimEnd();
    }

    /// <summary>The id or prefix, as Orleans writes it, that has states; null if there is none.</summary>
    public async Task<string?> FindSpellingAsync(StateQuery query)
    {
        foreach (var other in GrainNames.Spellings(query.Prefix))
            if (await ExistsAsync(other, query.IsExact))
                return other;
        return null;
    }

    /// <summary>Warns if a key looks like a decimal number, and the keys of its type are hexadecimal; else null.</summary>
    /// <param name="grain">The id as it was typed.</param>
    /// <param name="kind">What its class says of its keys, if that is known.</param>
    public async Task<string?> FindNumberWarningAsync(string grain, GrainKeyKind? kind = null)
    {
        // A backup would be read once more.
        if (data is BackupReader || GrainNames.AsNumber(grain) is not { } number)
            return null;
        if (kind is null ? !await HasNumberKeysAsync(number) : kind is not GrainKeyKind.Number)
            return null;
        return $"warning: The keys of this type look like numbers, which Orleans writes in hexadecimal. {grain} is then not the grain "
            + $"with the number {grain[(grain.IndexOf('/') + 1)..]}: that is {number}.";
    }

    /// <summary>Whether a key with a letter exists at or near a number. Keys of digits alone may as well be texts.</summary>
    public Task<bool> HasNumberKeysAsync(string number) =>
        ExistsAsync(number[(number.IndexOf('/') + 1)..].All(char.IsAsciiDigit) ? $"{number[..^1]}A" : number, isExact: true);

    /// <summary>The states that grains of a type have, or have had.</summary>
    public async Task<IReadOnlyList<(string State, string Storage)>> FindNamesAsync(string type)
    {
        // The figures may be older than a state.
        var listed = await data.Of(type, withBytes: false).TakeAsync(NamedMax, cancellationToken);
        var counted = (await FindGroupsAsync()).Where(group => group.Name == type).Select(group => (group.State!, group.Storage!));
        return [.. NamesOf(listed.Items).Union(counted)];
    }

    private static string OptionsOf(IEnumerable<(string State, string Storage)> names)
    {
        var all = names.ToList();
        var isOneStorage = all.DistinctBy(name => name.Storage).Count() == 1;
        return string.Concat(
            from name in all
            select $"\n  --state {ShellText.Quote(name.State)}{(isOneStorage ? "" : $" --storage {ShellText.Quote(name.Storage)}")}"
        );
    }

    private async Task<string> InsteadAsync(StateQuery query)
    {
        if (query is not { State: null, Storage: null })
        {
            var any = await data.Of(query with { State = null, Storage = null }, withBytes: false).TakeAsync(NamedMax, cancellationToken);
            if (any.Items.Count > 0)
                return $"There is {TextOf(NamesOf(any.Items))}.{SuggestionOf(query, NamesOf(any.Items))}";
        }
        if (query.Prefix.Length == 0)
            return "";
        if (await FindSpellingAsync(query) is { } other)
            return $"Do you mean {other.TrimEnd('/')}? {GrainNames.Rules}";
        var type = GrainNames.TypeOf(query.Prefix);
        if (query.Prefix != $"{type}/" && await ExistsAsync($"{type}/", isExact: false))
            return $"To see the grains that have one: actors state list {ShellText.Quote(type)}";
        var types = (await FindGroupsAsync()).Where(group => group.States > 0).Select(group => group.Name).Distinct().ToList();
        return types.Count == 0
            ? ""
            : $"Grain types with states: {string.Join(", ", types.Take(NamedMax))}{(types.Count > NamedMax ? ", and more" : "")}.";
    }

    private async Task<bool> ExistsAsync(string prefix, bool isExact) =>
        (await data.Of(new() { Prefix = prefix, IsExact = isExact }, withBytes: false).TakeAsync(1, cancellationToken)).Items.Count > 0;

    private async Task<IEnumerable<UsageGroup>> FindGroupsAsync() =>
        (await data.GetUsageAsync(recount: false, cancellationToken)).Groups.Where(group =>
            group is { Kind: UsageKind.States, State: not null, Storage: not null }
        );
}
