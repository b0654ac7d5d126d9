using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>An import at the cluster: first a dry run of all states, then their changes, each on condition of the version that its dry
/// run has seen.</summary>
/// <param name="overwrites">Whether to replace another version than the one that was exported.</param>
/// <param name="keepsNewer">Whether the import succeeds although it leaves states that were written or cleared since.</param>
/// <param name="bringsBack">Whether the <see cref="Cleared"/> states are created. That undoes erasures.</param>
/// <param name="createsUncertain">Whether the <see cref="Uncertain"/> states are created.</param>
internal sealed class Import(ILiveData data, bool overwrites, bool keepsNewer, bool bringsBack, bool createsUncertain) : IDisposable
{
    private const int AtOnce = 64,
        BatchBytesMax = 2 * 1024 * 1024;

    /// <summary>Larger batches outlive a node's garbage collections, which then cost more than the requests that they save.</summary>
    private const int BatchMax = 128;

    private readonly Spool<ImportedState> _plan = new(ImportedState.Write, ImportedState.Read);
    private readonly long[] _steps = new long[Enum.GetValues<ImportStep>().Length];
    private readonly ConcurrentDictionary<string, Task<IReadOnlyList<(string State, string Storage)>>> _namesOfTypes = new();

    /// <inheritdoc cref="Import" path="/param[@name='keepsNewer']"/>
    public bool KeepsNewer => keepsNewer;

    /// <summary>How many of the <see cref="Uncertain"/> states stay absent: all or none.</summary>
    public long UncertainLeft => createsUncertain ? 0 : Uncertain.Count;

    /// <summary>The same for the <see cref="Cleared"/> states.</summary>
    public long ClearedLeft => bringsBack ? 0 : Cleared.Count;

    /// <summary>The states that differ from the stored ones, in the order of the file.</summary>
    public IEnumerable<ImportedState> Plan => _plan.Read();

    /// <summary>The states that a node refuses in the dry run.</summary>
    public ProblemSample Refused { get; } = new();

    /// <summary>The states that are left, because they were written since the export.</summary>
    public ProblemSample Newer { get; } = new();

    /// <summary>The states that have a tombstone in the cluster.</summary>
    public ProblemSample Cleared { get; } = new();

    /// <summary>The exported states of which the cluster cannot tell whether it has erased them or never had them.</summary>
    public ProblemSample Uncertain { get; } = new();

    /// <summary>The states that have got back digits that a program had rounded.</summary>
    public ProblemSample Rounded { get; } = new();

    /// <summary>The states of which a node warns in the dry run.</summary>
    public ProblemSample Warned { get; } = new();

    /// <summary>The changes that were not made, although their dry run has passed.</summary>
    public ProblemSample Failed { get; } = new();

    /// <summary>The states that have these bytes already.</summary>
    public long Unchanged { get; private set; }

    /// <summary>The changes whose class no silo knows.</summary>
    public long Unchecked { get; private set; }

    /// <summary>The changes whose grain was active.</summary>
    public long Active { get; private set; }

    /// <summary>How many states get a step, or have got it.</summary>
    public long CountOf(ImportStep step) => _steps[(int)step];

    public async Task CheckAsync(Spool<ImportedState> states, Action<string> tell, CancellationToken cancellationToken)
    {
        var done = 0L;
        await foreach (var results in SendInBatchesAsync(states.Read(), isDryRun: true, cancellationToken))
        {
            var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken };
            await Parallel.ForAsync(0, results.Length, options, async (at, token) =>
            {
                var (state, result) = results[at];
                results[at] = await RestoreDigitsAsync(state, await CheckPaddingAsync(state.Id, result, token), token);
            });
            foreach (var (state, result) in results)
                Note(state, result);
            tell($"Checked {done += results.Length:N0} of {Amounts.Of(states.Count, "state")}.");
        }
    }

    public async Task WriteAsync(Action<string> tell, CancellationToken cancellationToken)
    {
        var (done, total) = (0L, _plan.Count - CountOf(ImportStep.Leave));
        var changed = Plan.Where(state => state.Step != ImportStep.Leave);
        await foreach (var results in SendInBatchesAsync(changed, isDryRun: false, cancellationToken))
        {
            foreach (var (state, result) in results)
            {
                Active += result.WasActive ? 1 : 0;
                if (result.Outcome is StateChangeOutcome.Created or StateChangeOutcome.Replaced)
                    continue;
                _steps[(int)state.Step]--;
                if (result.Outcome == StateChangeOutcome.Unchanged)
                    Unchanged++;
                else
                    Failed.Add(state.Line, result.Refusal!);
            }
            tell($"Wrote {done += results.Length:N0} of {Amounts.Of(total, "state")}.");
        }
    }

    public void Dispose() => _plan.Dispose();

    /// <summary>Keeps two batches in flight, so that the node need not wait for this program. The results keep their order.</summary>
    private async IAsyncEnumerable<(ImportedState State, StateChangeResult Result)[]> SendInBatchesAsync(
        IEnumerable<ImportedState> states,
        bool isDryRun,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var sent = new Queue<Task<(ImportedState, StateChangeResult)[]>>();
        try
        {
            foreach (var batch in Batches(states))
            {
                sent.Enqueue(PairAsync(batch));
                if (sent.Count == 2)
                    yield return await sent.Dequeue();
            }
            if (sent.TryDequeue(out var last))
                yield return await last;
        }
        finally
        {
            // A failure is reported only once the other batch has its answer too.
            await ((Task)Task.WhenAll(sent)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task<(ImportedState, StateChangeResult)[]> PairAsync(List<ImportedState> batch) =>
            [.. batch.Zip(await SendAsync(batch, isDryRun, cancellationToken))];
    }

    private static IEnumerable<List<ImportedState>> Batches(IEnumerable<ImportedState> states)
    {
        var (batch, bytes) = (new List<ImportedState>(), 0L);
        foreach (var state in states)
        {
            var size = state.Bytes.Length + state.Id.Grain.Key.Value.Length;
            if (batch.Count == BatchMax || (batch.Count > 0 && bytes + size > BatchBytesMax))
            {
                yield return batch;
                (batch, bytes) = ([], 0);
            }
            batch.Add(state);
            bytes += size;
        }
        if (batch.Count > 0)
            yield return batch;
    }

    private void Note(ImportedState state, StateChangeResult result)
    {
        if (state.WasRounded)
            Rounded.Add(state.Line, $"{state.Id}");
        if (result.Warning is { } warning)
            Warned.Add(state.Line, warning);
        if (result.Outcome == StateChangeOutcome.Unchanged)
        {
            Unchanged++;
            return;
        }
        // In a dry run, a conflict is an unfinished transaction. That is no obstacle if the state is left as newer.
        var isRefused = result.Outcome is StateChangeOutcome.Refused;
        if (isRefused || (result.Outcome is StateChangeOutcome.Conflict && (overwrites || result.ETag == state.ETag)))
        {
            Refused.Add(state.Line, result.Refusal!);
            return;
        }
        // An edit may have dropped the ETag. Without one, a doubt alone would hold back the new states of any file.
        var mayBeErased =
            result is { Outcome: StateChangeOutcome.Created, NeverExisted: false } && (result.WasCleared || state.ETag is not null);
        if (mayBeErased)
            (result.WasCleared ? Cleared : Uncertain).Add(state.Line, $"{state.Id}");
        var step =
            mayBeErased && !(result.WasCleared ? bringsBack : createsUncertain) ? ImportStep.Leave
            : result.Outcome == StateChangeOutcome.Created ? ImportStep.Create
            : result.ETag == state.ETag ? ImportStep.Replace
            : overwrites ? ImportStep.Overwrite
            : ImportStep.Leave;
        _steps[(int)step]++;
        _plan.Add(state with { ETag = result.ETag, Step = step });
        if (step == ImportStep.Leave && !mayBeErased)
            Newer.Add(state.Line, $"The {state.Id} has ETag {result.ETag}; the file has {state.ETag ?? "none"}.");
        else if (step != ImportStep.Leave && result.CheckedAs is null)
            Unchecked++;
    }

    /// <summary>Where no silo knows the class, the stored states of the grain type tell a name with padding from a new name.</summary>
    private async Task<StateChangeResult> CheckPaddingAsync(GrainStateId id, StateChangeResult result, CancellationToken cancellationToken)
    {
        if (result is not { Outcome: StateChangeOutcome.Created, CheckedAs: null } || PaddedNames.CauseOf(id) is not [_, ..] cause)
            return result;
        var meant = PaddedNames.Trim(id);
        return await IsInUseAsync(meant) && !await IsInUseAsync(id)
            ? new(
                StateChangeOutcome.Refused,
                null,
                $"The {id} would be the first of its name.{cause} Do you mean the {meant}? If not, create it with the option "
                    + "--if-absent of 'actors state set'."
            )
            : result;

        async Task<bool> IsInUseAsync(GrainStateId named) =>
            (
                await _namesOfTypes.GetOrAdd(GrainNames.TypeOf($"{named.Grain}"), new StateSearch(data, cancellationToken).FindNamesAsync)
            ).Contains((named.State, named.Storage));
    }

    /// <summary>A line may lack the exact bytes. If the stored version is the exported one, that has them.</summary>
    private async Task<(ImportedState, StateChangeResult)> RestoreDigitsAsync(
        ImportedState state,
        StateChangeResult result,
        CancellationToken cancellationToken
    )
    {
        if (result.Outcome is not StateChangeOutcome.Replaced || result.ETag != state.ETag || state.WasRounded)
            return (state, result);
        if (!JsonBytes.IsJson(state.Bytes) || !RoundedNumbers.MayBeIn(state.Bytes))
            return (state, result);
        var stored = await new StateSearch(data, cancellationToken).FindAsync(StateQuery.Of(state.Id), withBytes: true);
        if (stored is not [{ Bytes: { } bytes } found] || found.ETag != state.ETag || !JsonBytes.IsJson(bytes.Span))
            return (state, result);
        try
        {
            if (RoundedNumbers.Restore(bytes.Span, state.Bytes) is not { } exact)
                return (state, result);
            state = state with { Bytes = exact, WasRounded = true };
        }
        catch (InvalidDataException exception)
        {
            return (state, new(StateChangeOutcome.Refused, result.ETag, exception.Message));
        }
        return (state, (await SendAsync([state], isDryRun: true, cancellationToken))[0]);
    }

    private Task<StateChangeResult[]> SendAsync(List<ImportedState> states, bool isDryRun, CancellationToken cancellationToken) =>
        data.ImportAsync(
            states.ConvertAll(state => new StateChange(state.Id, state.Bytes, state.ETag, isDryRun) { MayHaveMore = true }),
            cancellationToken
        );
}
