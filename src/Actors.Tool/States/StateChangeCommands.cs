using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Write a new version of one state.</summary>
internal static class StateChangeCommands
{
    private const string Advice = "The change may still take effect: check with 'state get' before you retry.",
        IdIsStored = "The nodes now store the id, to block earlier failed writes. To erase the id, run 'actors compact'.",
        Active = "An active grain is asked to deactivate, and its next write is refused; until then it may answer with the old state.";

    public static Command Set(DataAccess access)
    {
        var command = new ToolCommand(
            "set",
            $"Write a new version of a state, if the class of the grain can read it. {Active} Exit code 1 if the state is refused, or "
                + "was written meanwhile.",
            "state set cart/ada cart.json --if-etag 3-9f0c51d27b6e4a18",
            "state set visits/home 17",
            "state set cart/ada < cart.json"
        )
        {
            Advice = Advice,
        };
        var selection = StateSelection.OfOneGrain(command);
        var value = new Argument<string?>("VALUE")
        {
            Description = "JSON, or a file with the state, at most 16 MiB. Default, or '-': the standard input.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var ifETag = IfETag();
        var ifAbsent = new Option<bool>("--if-absent") { Description = "Only if the state does not exist." };
        var raw = new Option<bool>("--raw")
        {
            Description =
                "Store exactly these bytes, also members that the class lacks. Default: JSON is stored as compact UTF-8, "
                + "and only JSON replaces JSON.",
        };
        var ignore = IgnoreTransactions();
        command.Add(value);
        foreach (var option in (Option[])[ifETag, ifAbsent, raw, ignore])
            command.Add(option);
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var (typed, search, etag) = (selection.QueryOf(parsed), new StateSearch(data, cancellationToken), parsed.GetValue(ifETag));
            if (etag is not null && parsed.GetValue(ifAbsent))
                throw new UsageException("The conditions exclude each other: use --if-etag or --if-absent.");
            var query = await new NumberKeys(data, cancellationToken).RequireOneAsync(typed);
            // Before the input: what the grain writes while a pipe works on its state must be a conflict.
            var present = await FindOneAsync(search, query, withBytes: true);
            var input = await StateInput.ReadAsync(parsed.GetValue(value), access.Runner.Terminal, cancellationToken);
            var bytes = input.ToStored(present?.Bytes, parsed.GetValue(raw));
            if (present is null && !parsed.GetValue(ifAbsent) && await FindMeantAsync(search, typed) is { } meant)
                return Answer.Failure(
                    ExitCode.Lost,
                    "missing",
                    $"{query.Prefix} has no state.{PaddedNames.CauseOf(query)} Do you mean {meant}? {GrainNames.Rules} "
                        + $"To create {query.Prefix}, add --if-absent."
                );
            var id = present?.Id ?? await NewIdAsync(search, query, mayBeFirst: parsed.GetValue(ifAbsent));
            return await ChangeAsync(
                data,
                await search.FindNumberWarningAsync(typed.Prefix),
                new(id, bytes, parsed.GetValue(ifAbsent) ? null : etag ?? present?.ETag)
                {
                    MayHaveMore = parsed.GetValue(raw),
                    IgnoresTransactions = parsed.GetValue(ignore),
                },
                cancellationToken
            );
        });
    }

    public static Command Clear(DataAccess access)
    {
        var command = new ToolCommand(
            "clear",
            $"Clear a state, as ClearStateAsync does. {Active} Exit code 1 if there is none, or it was written meanwhile. 'actors erase' "
                + "also removes the grain's reminders and subscriptions.",
            "state clear cart/ada",
            "state clear cart/ada --if-etag 3-9f0c51d27b6e4a18"
        )
        {
            Advice = Advice,
        };
        var selection = StateSelection.OfOneGrain(command);
        var (ifETag, ignore) = (IfETag(), IgnoreTransactions());
        command.Add(ifETag);
        command.Add(ignore);
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var (typed, search) = (selection.QueryOf(parsed), new StateSearch(data, cancellationToken));
            var query = await new NumberKeys(data, cancellationToken).RequireOneAsync(typed);
            var present = await FindOneAsync(search, query, withBytes: false);
            if (present is null && parsed.GetValue(ifETag) is null)
            {
                // A failed first write shows in no list. This clear ends such a write, or completes it.
                var isStored = false;
                foreach (var id in await FindAbsentAsync(data, search, query, cancellationToken))
                    isStored |= await data.ChangeStateAsync(new(id, Bytes: null, ETag: null), cancellationToken) is { Refusal: null };
                present = await FindOneAsync(search, query, withBytes: false);
                if (present is null && isStored)
                    return Answer.Failure(ExitCode.Lost, "missing", $"{await search.WhyEmptyAsync(query)} {IdIsStored}");
            }
            if (present is null)
                return await search.MissingAsync(query);
            var clear = new StateChange(present.Id, Bytes: null, parsed.GetValue(ifETag) ?? present.ETag);
            var warning = await search.FindNumberWarningAsync(typed.Prefix);
            return await ChangeAsync(data, warning, clear with { IgnoresTransactions = parsed.GetValue(ignore) }, cancellationToken);
        });
    }

    private static Option<bool> IgnoreTransactions() =>
        new("--ignore-transactions")
        {
            Description = "Also if an unfinished transaction needs the state. That transaction may then take effect in only some grains.",
        };

    /// <summary>An empty ETag comes from a variable that was not set, and must not stand for any version.</summary>
    private static Option<string?> IfETag() =>
        new("--if-etag")
        {
            Description =
                "Only if the state has this version, from 'state get' or 'state list'. Default: the version at the command's start.",
            HelpName = "ETAG",
            CustomParser = result => Parsers.Name(result, lengthMax: 64),
        };

    private static async Task<StoredState?> FindOneAsync(StateSearch search, StateQuery query, bool withBytes) =>
        await search.FindAsync(query, withBytes) switch
        {
            [] => null,
            [var one] => one,
            var several => throw StateSearch.Several(query.Prefix, StateSearch.NamesOf(several)),
        };

    /// <summary>The states that a grain could have: those of its type in the stores or in its class, or a named one that a silo knows. The
    /// tombstone of a mistyped grain type would keep purges waiting for that class.</summary>
    private static async Task<List<GrainStateId>> FindAbsentAsync(
        ILiveData data,
        StateSearch search,
        StateQuery query,
        CancellationToken token
    )
    {
        var (grain, names) = (GrainId.Parse(query.Prefix), await search.FindNamesAsync(GrainNames.TypeOf(query.Prefix)));
        var declared = GrainClass.Of(query.Prefix, await data.ListClassesAsync(token))?.OwnStates() ?? [];
        var ids = names.Union(declared).Select(name => new GrainStateId(grain, name.State, name.Storage)).Where(query.Selects).ToList();
        if (ids.Count > 0 || query.State is not { } state)
            return ids;
        GrainStateId named = query.Storage is { } storage ? new(grain, state, storage) : new(grain, state);
        return await data.ChangeStateAsync(new(named, Bytes: null, ETag: null, IsDryRun: true), token) is { CheckedAs: null }
            ? []
            : [named];
    }

    /// <summary>The grain that a person probably means by an id without any state.</summary>
    private static async Task<string?> FindMeantAsync(StateSearch search, StateQuery query) =>
        await search.FindSpellingAsync(query) is { } other
        && (other != GrainNames.AsNumber(query.Prefix) || await search.HasNumberKeysAsync(other))
            ? other
            : null;

    /// <summary>A new state is named as those of other grains of its type. No grain would read one with a mistyped name.</summary>
    private static async Task<GrainStateId> NewIdAsync(StateSearch search, StateQuery query, bool mayBeFirst)
    {
        var (grain, type) = (GrainId.Parse(query.Prefix), GrainNames.TypeOf(query.Prefix));
        var used = await search.FindNamesAsync(type);
        var names = used.Where(name => query.Selects(new(grain, name.State, name.Storage))).ToList();
        if (names.Count > 0)
            return names is [var one] ? new(grain, one.State, one.Storage) : throw StateSearch.Several($"The grain type '{type}'", names);
        if (query.State is not { } state || (used.Count > 0 && !mayBeFirst))
            throw new UsageException(
                used.Count == 0
                    ? $"No grain of the type '{type}' has a state: see 'actors state types'.{PaddedNames.CauseOf(query)} "
                        + "To create the first one, name it with --state."
                    : $"Grains of the type '{type}' have only {StateSearch.TextOf(used)}.{PaddedNames.CauseOf(query)}"
                        + $" To create another state, give --state and --if-absent.{StateSearch.SuggestionOf(query, used)}"
            );
        return query.Storage is { } storage ? new(grain, state, storage) : new(grain, state);
    }

    private static async Task<Answer> ChangeAsync(ILiveData data, string? warning, StateChange change, CancellationToken token)
    {
        var result = await data.ChangeStateAsync(change, token);
        var outcome = $"{result.Outcome}".ToLowerInvariant();
        if (result.Outcome is StateChangeOutcome.Conflict or StateChangeOutcome.Refused)
            return Answer.Failure(ExitCode.Lost, outcome, result.Refusal!);
        var answer = Answer.Line(
            ExitCode.Done,
            new
            {
                Grain = $"{change.Id.Grain}",
                change.Id.State,
                change.Id.Storage,
                Outcome = outcome,
                Etag = result.ETag,
                result.CheckedAs,
                result.WasActive,
                result.Warning,
            },
            VisibleText.InLine($"{outcome}: {change.Id}{(result.ETag is null ? "" : $", ETag {result.ETag}")}")
        );
        if (result.Warning is not null)
            answer = answer.Noting($"warning: {result.Warning}");
        if (result.WasActive)
            answer = answer.Noting(
                "active: The grain is asked to deactivate, and its next write is refused. Until then it may answer with the old state."
            );
        if (result is { Outcome: StateChangeOutcome.Created or StateChangeOutcome.Replaced, CheckedAs: null })
            answer = answer.Noting("unchecked: No silo knows the class of this state, so nothing has checked that the grain can read it.");
        return warning is null ? answer : answer.Noting(warning);
    }
}
