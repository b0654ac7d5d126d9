using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.GrainState.Json;
using Actors.GrainState.Listing;
using Actors.GrainState.Storage;
using Actors.Infrastructure;
using Actors.Server.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.Data;

/// <inheritdoc cref="IGrainStates"/>
internal sealed partial class GrainStates(
    StoredData data,
    StateListing states,
    StateClasses classes,
    IRunningClasses silos,
    IOptionsMonitor<WriteOnceGrainStorageOptions> storages,
    ILogger<GrainStates> logger
) : IGrainStates
{
    public async IAsyncEnumerable<StoredState<T>> ListAsync<T>(
        StateQuery query,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var nameless = 0L;
        var resolved = await data.ResolveAsync(query, cancellationToken);
        var isGeneric = resolved.Prefix.Contains('`') && !resolved.Prefix.Contains('/');
        await foreach (var page in PagesAsync(Narrow<T>(resolved), withBytes: true, cancellationToken))
        {
            nameless += page.Nameless;
            foreach (var state in page.States.Select(Identified).Where(state => !isGeneric || !IsOfOtherClass<T>(state.Id, query)))
                yield return As<T>(state);
        }
        if (nameless > 0)
            LogNameless(query.Prefix, nameless);
    }

    public async Task<StatePage> ListPageAsync(
        StateQuery query,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    )
    {
        var page = await data.ListStatesAsync(query, after, limit, withBytes: true, cancellationToken);
        return page with { States = [.. page.States.Select(Identified)] };
    }

    public async Task<StateCount> CountAsync(StateQuery query, CancellationToken cancellationToken = default)
    {
        var count = new StateCount(0, 0, 0);
        await foreach (var page in PagesAsync(await data.ResolveAsync(query, cancellationToken), withBytes: false, cancellationToken))
            count = new(
                count.States + page.States.Count,
                count.Bytes + page.States.Sum(state => (long)state.Size),
                count.Nameless + page.Nameless
            );
        return count;
    }

    public async Task<StoredState<T>?> FindAsync<T>(GrainStateId id, CancellationToken cancellationToken = default) =>
        await states.FindAsync(id, withBytes: true).WaitAsync(cancellationToken) is { } state ? As<T>(state) : null;

    public async Task<string> WriteAsync<T>(GrainStateId id, T state, string? etag, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(state);
        var serializer = SerializerOf(id);
        var bytes = Encode(id, () => serializer.Serialize(state));
        if (etag is not null && await FindCarriedAsync<T>(id, etag, cancellationToken) is { } carried)
            bytes = Encode(id, () =>
            {
                // The caller may have changed its object meanwhile.
                var copy = serializer.Deserialize<T>(new BinaryData(bytes));
                return ReloadedJson.Write(serializer, copy, new(carried.For(copy)));
            });
        return (await ChangeAsync(new(id, bytes, etag), cancellationToken))!;
    }

    public Task ClearAsync(GrainStateId id, string etag, CancellationToken cancellationToken = default) =>
        ChangeAsync(new(id, null, etag), cancellationToken);

    private static byte[] Encode(GrainStateId id, Func<BinaryData> serialize)
    {
        try
        {
            return serialize().ToArray();
        }
        catch (Exception exception)
        {
            throw MemoryShortage.Is(exception)
                ? MemoryShortage.Of(id, exception)
                : new ArgumentException($"The {id} was not written, because it would not read back. {exception.Message}", exception);
        }
    }

    /// <summary>The members of a version that a class lacks, if another silo may need them.</summary>
    private async Task<CarriedMembers?> FindCarriedAsync<T>(GrainStateId id, string etag, CancellationToken cancellationToken)
    {
        var stored = await states.FindAsync(id, withBytes: true).WaitAsync(cancellationToken);
        if (
            stored is not { Bytes: { } bytes }
            || stored.ETag != etag
            || ReloadedJson.FindCarried<T>(SerializerOf(id), bytes, stored.Form) is not { } carried
        )
            return null;
        if (await silos.MayDifferAsync(classes.Identify(id.Grain).Type, carried.Classes).WaitAsync(cancellationToken))
            return carried;
        carried.Warn();
        return null;
    }

    private async Task<string?> ChangeAsync(StateChange change, CancellationToken cancellationToken)
    {
        var result = await data.ChangeStateAsync(change with { IsStrict = true, MayHaveMore = true }, cancellationToken);
        return result.Outcome switch
        {
            StateChangeOutcome.Refused => throw new ArgumentException(result.Refusal),
            StateChangeOutcome.Conflict => throw new InconsistentStateException(result.Refusal!, result.ETag!, change.ETag!),
            _ => result.ETag,
        };
    }

    private async IAsyncEnumerable<StatePage> PagesAsync(
        StateQuery query,
        bool withBytes,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        string? after = null;
        do
        {
            var page = await states.ReadAsync(query, after, Paging.LimitMax, withBytes, cancellationToken);
            yield return page;
            after = page.Next;
        } while (after is not null);
    }

    /// <summary>Selects the state that a class is for. Another state of the same grains would read as an empty object of it.</summary>
    private StateQuery Narrow<T>(StateQuery query)
    {
        if (query.State is not null || !GrainId.TryParse(query.Prefix, out var start))
            return query;
        var type = classes.Identify(start).Type;
        List<DeclaredState> declared = [.. classes.Of(type).Where(each => (query.Storage ?? each.Storage) == each.Storage)];
        var fitting = declared.Count > 1 ? declared.FindAll(each => each.Class == typeof(T)) : declared;
        if (fitting is [var one])
            return query with { State = one.State, Storage = one.Storage };
        return declared is []
            ? query
            : throw new ArgumentException(
                $"Grains of type '{type}' have several states: {string.Join(", ", declared)}. "
                    + $"Name the one to read as {typeof(T)} in {nameof(StateQuery)}.{nameof(StateQuery.State)}.",
                nameof(query)
            );
    }

    /// <summary>Whether a class does not mean a state of a generic grain: it has other type arguments, or is another one.</summary>
    private bool IsOfOtherClass<T>(GrainStateId id, StateQuery query) =>
        classes.Of(id) is { } declared
        && declared != typeof(T)
        && (
            (query.State is null && classes.Of(id.Grain.Type).Count > 1)
            || (classes.IsGeneric(id) && typeof(T) != typeof(object) && typeof(T).Assembly != typeof(JsonElement).Assembly)
        );

    private StoredState Identified(StoredState state) => state with { Id = state.Id with { Grain = classes.Identify(state.Id.Grain) } };

    private StoredState<T> As<T>(StoredState state) => new(state, () => Read<T>(state));

    private T Read<T>(StoredState state)
    {
        if (state.Bytes is not { } bytes)
            throw new InvalidDataException(
                $"The {state.Id} is damaged: some of its parts are lost or were changed. Restore it from a backup."
            );
        try
        {
            var (value, carried) = ReloadedJson.ReadCarrying<T>(SerializerOf(state.Id), bytes, state.Form);
            if (carried is not null && !silos.MayDiffer(classes.Identify(state.Id.Grain).Type, carried.Classes))
                carried.Warn();
            return value!;
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            throw new InvalidDataException($"The {state.Id} cannot be read as {typeof(T)}. {exception.Message}", exception);
        }
    }

    private IGrainStorageSerializer SerializerOf(GrainStateId id) =>
        storages.Get(id.Storage).Guarded?.Value
        ?? throw new ArgumentException($"This silo has no grain storage '{id.Storage}'. Add it with AddWriteOnceGrainStorage.", nameof(id));

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The list of states with the prefix '{Prefix}' may lack up to {Count} states. Release 0.4 stored only a hash of their "
            + "long names. Each gets its name when its grain next reads it."
    )]
    private partial void LogNameless(string prefix, long count);
}
