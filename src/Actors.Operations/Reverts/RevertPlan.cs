namespace Actors.Operations;

/// <summary>Takes the steps of a revert in order, has the cluster check them, and writes them to an <see cref="UndoFile"/>.</summary>
internal sealed class RevertPlan(ILiveData data, Stream file, IProgress<string>? progress, CancellationToken cancellationToken)
{
    /// <summary>The most steps that a node makes at once.</summary>
    public const int BatchMax = DataOperations.BatchMax;

    private const int BatchBytesMax = 2 * 1024 * 1024;

    private List<RevertStep> _batch = [];
    private (List<RevertStep> Steps, Task<StateChangeResult[]> Results)? _sent;
    private int _bytes;
    private long _compared;

    public RevertTally Tally { get; } = new();

    /// <param name="step">What would revert a state.</param>
    /// <param name="left">Why the state is left; null if it is to be written.</param>
    /// <param name="refusal">Why it cannot be written; null if the caller knows no reason.</param>
    public async ValueTask AddAsync(RevertStep step, RevertOutcome? left, string? refusal)
    {
        if (++_compared % BatchMax == 0)
            progress?.Report($"Compared {Amounts.Of(_compared, "state")}.");
        if (left is { } outcome)
            Tally.Add(outcome, step);
        else if ((refusal ?? RevertRefusals.Of(step)) is { } reason)
            Tally.Add(RevertOutcome.Refused, step, $"The {step.Id} was not changed. {reason}");
        else
        {
            if (_batch.Count == BatchMax || _bytes + step.Size > BatchBytesMax)
                await SendAsync();
            _batch.Add(step);
            _bytes += step.Size;
        }
    }

    public async Task FlushAsync()
    {
        while (_batch.Count > 0 || _sent is not null)
            await SendAsync();
    }

    /// <summary>The cluster checks a batch while the one before is written, and the next one is compared.</summary>
    private async Task SendAsync()
    {
        var (before, changes) = (_sent, _batch.ConvertAll(step => step.ToChange()));
        _sent = changes.Count == 0 ? null : (_batch, data.RevertAsync(changes, isDryRun: true, cancellationToken));
        (_batch, _bytes) = ([], 0);
        if (before is var (steps, results))
            Write(steps, await results);
    }

    private void Write(List<RevertStep> steps, StateChangeResult[] results)
    {
        foreach (var (step, result) in steps.Zip(results))
        {
            if (result.Outcome is StateChangeOutcome.Conflict)
                Tally.Add(RevertOutcome.NotBroughtBack, step);
            else
                Tally.Add(result.Refusal is null ? step.Effect : RevertOutcome.Refused, step, result.Refusal);
            Tally.Unchecked += result is { Refusal: null, CheckedAs: null } ? 1 : 0;
        }
        if (steps.Where((_, at) => results[at].Refusal is null).ToList() is [_, ..] passed)
            UndoFile.Add(file, passed);
    }
}
