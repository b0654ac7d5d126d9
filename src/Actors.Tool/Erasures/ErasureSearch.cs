using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Makes the plan of an erasure. No index leads from a key to its grains, or from a grain to its subscriptions, so it reads whole
/// lists.</summary>
/// <param name="tell">Gets the progress.</param>
internal sealed class ErasureSearch(
    ILiveData data,
    IClusterAccess cluster,
    ErasedGrains grains,
    Action<string> tell,
    CancellationToken cancellationToken
)
{
    private readonly ErasurePlan _plan = new(grains);

    public async Task<ErasurePlan> RunAsync()
    {
        _plan.Stays.UnionWith(await cluster.CallAsync(ErasureOperations.ListOthers, new(), cancellationToken));
        await FindStatesAsync();
        await FindRemindersAsync();
        await FindSubscriptionsAsync();
        await FindUnlistedAsync();
        if (grains.Terms.All.Count > 0)
            await FindNamesAsync();
        return _plan;
    }

    private async Task FindStatesAsync()
    {
        var (read, queries) = (0L, grains.Ids.Select(id => new StateQuery { Prefix = id, IsExact = true }));
        foreach (var query in grains.Terms.All.Count > 0 ? [new StateQuery()] : queries)
        {
            await foreach (var page in ReadAsync(data.Of(query, withBytes: false)))
            {
                _plan.States.UnionWith(page.Items.Select(state => state.Id).Where(id => IsMeant($"{id.Grain}")));
                if (page.Nameless > 0)
                    _plan.Stays.Add(Pages.NamelessLine(page.Nameless));
                tell($"Searching the states: {read += page.Items.Count:N0} read.");
            }
        }
    }

    /// <summary>Each list reads all reminders of its classes, so the ids of one type share a list.</summary>
    private async Task FindRemindersAsync()
    {
        var (read, types) = (
            0L,
            grains.Ids.GroupBy(id => id[..(id.IndexOf('/') + 1)], (type, ids) => ids.Count() == 1 ? ids.First() : type)
        );
        try
        {
            foreach (var prefix in grains.Terms.All.Count > 0 ? [""] : types)
            {
                await foreach (var page in ReadAsync(ReminderCommands.Of(data, prefix)))
                {
                    _plan.Reminders.AddRange(page.Items.Where(each => IsMeant(each.Grain)));
                    tell($"Searching the reminders: {read += page.Items.Count:N0} read.");
                }
            }
        }
        catch (RefusedException refusal) when (refusal.IsNotFound)
        {
            // No silo has ever kept reminders in the registers.
        }
    }

    private async Task FindSubscriptionsAsync()
    {
        var (read, after, keys) = (0L, (string?)null, grains.StreamKeysOf(grains.Possible.Union(_plan.Grains)));
        do
        {
            var page = await cluster.CallAsync(ErasureOperations.ListSubscriptions, new(after), cancellationToken);
            foreach (var list in page.Lists)
                Add(list, isNamed: list.Stream.Split('/', 3) is [_, _, var key] && keys.Contains(key));
            foreach (var storage in page.Unread)
                _plan.Left.Add($"The subscriptions in '{storage}' are not searched. Start a silo of this release with streams.");
            tell($"Searching the subscriptions: {Amounts.Of(read += page.Lists.Count, "stream")} read.");
            after = page.Next;
        } while (after is not null);
    }

    private void Add(StreamList list, bool isNamed)
    {
        var own = list.Subscribers.Distinct().Where(IsMeant).ToList();
        _plan.Subscriptions.AddRange(own.Select(grain => (grain, list)));
        if (isNamed && list.Subscribers.Except(own).ToList() is [var first, ..] others)
            _plan.Stays.Add($"The stream {list.Stream} keeps its key for {Amounts.Of(others.Count, "other subscriber")}, such as {first}.");
        else if (isNamed)
            _plan.Streams.Add(list);
        else
            _plan.Near.AddStream(list.Stream);
    }

    /// <summary>A list lacks a state that has yet to migrate, that a revert has cleared, or whose first write has failed.</summary>
    private async Task FindUnlistedAsync()
    {
        var (search, names) = (new StateSearch(data, cancellationToken), new Dictionary<string, IReadOnlyList<(string, string)>>());
        foreach (var grain in grains.Possible.Union(_plan.Grains).ToList())
        {
            var (known, type) = (grains.ClassOf(grain), GrainNames.TypeOf(grain));
            foreach (var state in known?.States.Where(state => !state.IsOurs) ?? [])
                _plan.Stays.Add(
                    $"The state '{state.State}' of the type {known!.Type} is in '{state.Storage}' of another provider. Clear it there."
                );
            if (!names.TryGetValue(type, out var stored))
                names[type] = stored = await search.FindNamesAsync(type);
            foreach (var (state, storage) in stored.Union(known?.OwnStates() ?? []))
                if (new GrainStateId(GrainId.Parse(grain), state, storage) is var id && !_plan.States.Contains(id))
                    await CheckAsync(id);
            tell($"Checking {grain}.");
        }
    }

    /// <summary>Searches the names of what belongs to no grain.</summary>
    private async Task FindNamesAsync()
    {
        var read = 0L;
        await foreach (var page in ReadAsync(RegisterListCommand.Of(data, "")))
        {
            foreach (var register in page.Items)
                _plan.Near.AddRegister(register.Key.Value);
            tell($"Searching the registers: {read += page.Items.Count:N0} read.");
        }
        foreach (var item in (await cluster.CallAsync(MapOperations.List, new("", int.MaxValue), cancellationToken)).Items)
            _plan.Near.AddItem(item.Key);
        try
        {
            Array.ForEach(await cluster.CallAsync(ErasureOperations.ListLocks, new(), cancellationToken), _plan.Near.AddLock);
            await FindLogsAsync();
        }
        catch (RefusedException refusal) when (refusal.IsNotFound)
        {
            _plan.Left.Add("The locks and logs are not searched, because the node runs 0.9 or earlier. Name a later one in --node.");
        }
    }

    private async Task FindLogsAsync()
    {
        var (read, after) = (0L, (string?)null);
        do
        {
            var page = await cluster.CallAsync(ErasureOperations.ListLogs, new(after), cancellationToken);
            foreach (var log in page.Names)
                _plan.Near.AddLog(log);
            tell($"Searching the logs: {read += page.Names.Count:N0} read.");
            after = page.Next;
        } while (after is not null);
    }

    private async Task CheckAsync(GrainStateId id)
    {
        var result = await data.ChangeStateAsync(new(id, Bytes: null, ETag: null, IsDryRun: true), cancellationToken);
        if (result.Refusal is { } refusal)
            _plan.Left.Add(refusal);
        else
            (result.Outcome is StateChangeOutcome.Cleared ? _plan.States : _plan.Absent).Add(id);
    }

    private bool IsMeant(string grain)
    {
        if (grains.UntypedNumbers.Count > 0 && grains.HasNumberKey(grain))
            _plan.NumberedTypes.Add(grains.TypeOf(grain));
        var isMeant = grains.Has(grain);
        if (isMeant is null)
            _plan.Left.Add($"{grain} may have that key, or another number in hexadecimal. Start a silo with its class, or give its id.");
        else if (isMeant == false)
            _plan.Near.AddGrain(grain);
        return isMeant == true;
    }

    private IAsyncEnumerable<Page<T>> ReadAsync<T>(PageSource<T> source) =>
        source.ReadAsync(after: null, long.MaxValue, Paging.LimitMax, cancellationToken);
}
