namespace Actors.Operations;

/// <summary>Plans a revert or its undo into an <see cref="UndoFile"/>, and then makes the writes of that file. An interrupted run is never
/// planned anew: that would overwrite what grains have written since, and lose the replaced values.</summary>
/// <remarks>A refusal is a <see cref="RefusedException"/>, and a problem with a file a <see cref="BackupException"/>.</remarks>
internal sealed class RevertJob(ILiveData data, ClusterStatus cluster, RevertOptions options, CancellationToken cancellationToken)
{
    private readonly Guid[] _stores = [.. cluster.Nodes.Select(node => node.StoreId).OfType<Guid>()];

    /// <summary>Gets each plan, also one that is then refused. One that is resumed has its <see cref="RevertSummary.UndoFile"/>.</summary>
    public Action<RevertSummary>? Show { get; init; }

    /// <summary>Gets the warnings that need no <see cref="RevertOptions.Force"/>, before the plan.</summary>
    public Action<string>? Warn { get; init; }

    public async Task<RevertSummary> RevertAsync(StateRevert revert, string undoFile)
    {
        if (revert.States.Prefix.Length == 0)
            throw new ArgumentException("Name a grain type, or a prefix of grain ids.", nameof(revert));
        var catalog = await BackupCatalog.ReadAsync(revert.Backups, cancellationToken);
        var (first, end) = revert.Moments ?? (new(revert.To), revert.Until is null ? default(MomentChoice?) : new(revert.Until));
        var (to, stale, _) = Choose(first);
        var (until, staleEnd, ending) = end is null ? default : Choose(end.Value);
        if (until is not null && MomentOrder.Compare(until, to) <= 0)
            throw new RefusedException(
                "No backup was taken between the two times, so every state would be spared. "
                    + (ending.After(to) is { } later ? $"Choose a later end: the next backup is of {later}." : "Leave the end out.")
            );
        var isRounded = until is not null && ending.IsRoundedDown(until, end!.Value);
        var next = isRounded ? ending.After(until!) : null;
        var uncertain = isRounded ? UncertainOf(revert, to, next) : null;
        var states = revert.States with { IsExact = false };
        var header = new RevertHeader(_stores, states, revert.OneGrain, to.TakenAt, until?.TakenAt, revert.BringBack)
        {
            Timeline = cluster.Timeline,
            Moment = to.Id,
        };
        string[] warnings = [.. new[] { WarningOf(to.Path, to.Timeline?.Id, to.Stores), stale, staleEnd }.OfType<string>()];
        return await WithFilesAsync(() =>
            RunAsync(header, undoFile, warnings is [] ? null : string.Join(' ', warnings), comparison =>
                comparison.WithAsync(to, until, next, uncertain)
            )
        );

        (BackupMoment Moment, string? Staleness, BackupLine Line) Choose(MomentChoice choice)
        {
            var line = catalog.LineOf(choice, cluster.Timeline);
            foreach (var doubt in line.DoubtsAbout(choice))
                Warn?.Invoke(doubt);
            var moment = line.At(choice);
            return (moment, line.StalenessOf(moment, choice), line);
        }
    }

    /// <summary>The file that an undo leaves in its turn.</summary>
    public static string RedoOf(string undoFile) => $"{undoFile}.redo";

    public Task<RevertSummary> UndoAsync(string undoFile) =>
        WithFilesAsync(async () =>
        {
            using var revert = UndoFile.Open(undoFile);
            var header = new RevertHeader(_stores, revert.Header.States, revert.Header.OneGrain, Undoes: Path.GetFileName(undoFile))
            {
                BringBack = options.UndoErasures,
                Timeline = cluster.Timeline,
            };
            return await RunAsync(header, RedoOf(undoFile), WarningOf(revert), comparison => comparison.WithAsync(revert), revert.Abandon);
        });

    public Task<RevertSummary> ResumeAsync(string undoFile) => WithFilesAsync(() => ResumeAsync(undoFile, expected: null));

    /// <summary>The arguments name moments by their ids: a relative time would soon mean another one.</summary>
    private static UncertainStates UncertainOf(StateRevert revert, BackupMoment to, BackupMoment? next)
    {
        return new()
        {
            Until = next?.TakenAt,
            Moment = next?.Id,
            Arguments =
            [
                revert.States.Prefix,
                .. revert.OneGrain ? (string[])["--exact"] : [],
                .. Option("--state", revert.States.State),
                .. Option("--storage", revert.States.Storage),
                .. Option("--to", to.Id),
                .. Option("--until", next?.Id),
                .. Option("--backup", Path.GetFullPath(revert.Backups)),
                .. revert.BringBack ? (string[])["--bring-back"] : [],
            ],
        };

        static string[] Option(string name, string? value) => value is null ? [] : [name, value];
    }

    /// <summary>Test and production may share all names, but no timeline. Nodes and undo files of 0.6 name only stores.</summary>
    private string? WarningOf(string path, string? timeline, IReadOnlyList<Guid>? stores) =>
        (
            timeline is not null && cluster.Timeline is not null
                ? timeline == cluster.Timeline
                : stores is null or [] || stores.Intersect(_stores).Any()
        )
            ? null
            : $"'{path}' belongs to another cluster, or to this one before a restore.";

    private string? WarningOf(UndoFile file) => WarningOf(file.Path, file.Header.Timeline, file.Header.Stores);

    private async Task<RevertSummary> RunAsync(
        RevertHeader header,
        string path,
        string? warning,
        Func<RevertComparison, Task> compare,
        Action? onConfirmed = null
    )
    {
        if (File.Exists(path))
            return await ResumeAsync(path, header);
        var (summary, goesOn) = await (
            options.DryRun ? PlanAsync(Stream.Null) : new WholeFile(path).WriteAsync(PlanAsync, planned => planned.GoesOn)
        );
        if (!goesOn)
            return summary;
        using var file = UndoFile.Open(path);
        return await WriteAsync(file, isResumed: false);

        async Task<(RevertSummary Summary, bool GoesOn)> PlanAsync(Stream stream)
        {
            UndoFile.Begin(stream, header);
            var plan = new RevertPlan(data, stream, options.Progress, cancellationToken) { Tally = { Warning = warning } };
            await compare(new(data, header, plan, cancellationToken));
            await plan.FlushAsync();
            var planned = plan.Tally.ToSummary(header, file: null);
            UndoFile.End(stream, planned);
            var isConfirmed = await ConfirmAsync(planned);
            if (isConfirmed)
                onConfirmed?.Invoke();
            return (planned, isConfirmed && planned.Writes > 0);
        }
    }

    private async Task<RevertSummary> ResumeAsync(string path, RevertHeader? expected)
    {
        using var file = UndoFile.Open(path);
        if (
            expected is not null
            && file.Header != expected with { Stores = file.Header.Stores, Timeline = file.Header.Timeline, Moment = file.Header.Moment }
        )
            throw new RefusedException(
                file.IsFinished
                    ? $"'{file.Path}' is the undo file of another revert. Name a new file."
                    : $"'{file.Path}' belongs to an unfinished revert with other times or options. Name a new undo file, undo that "
                        + "revert with 'actors state undo', or finish it: actors state revert --resume FILE"
            );
        if (file.IsFinished)
            throw new RefusedException($"'{file.Path}' belongs to a run that has ended. For a new one, move that file away.");
        var plan = new RevertTally(file.Plan) { Warning = WarningOf(file) };
        return await ConfirmAsync(plan.ToSummary(file.Header, file.Path)) ? await WriteAsync(file, isResumed: true) : file.Plan;
    }

    private async Task<bool> ConfirmAsync(RevertSummary plan)
    {
        Show?.Invoke(plan);
        if (options.DryRun)
            return false;
        if (RefusalOf(plan, options) is { } refusal)
            throw new RefusedException(refusal);
        return plan.Writes == 0 || options.Confirm is null || await options.Confirm(plan, cancellationToken);
    }

    /// <summary>Why a plan is not carried out; null if it is. For one that is resumed, the refusals were accepted.</summary>
    public static string? RefusalOf(RevertSummary plan, RevertOptions options) =>
        plan.Counts[RevertOutcome.Refused] is > 0 and var refused && !options.SkipRefused && plan.UndoFile is null
            ? $"{Amounts.Of(refused, "state")} cannot be reverted, so none was. {plan.Examples[RevertOutcome.Refused][0]}"
                + (plan.Writes > 0 ? " To revert the others, give --skip-refused (in code, SkipRefused)." : "")
        : plan.Warning is { } warning
        && !options.Force
        && (plan.Writes > 0 || (plan.To is null && plan.Counts[RevertOutcome.NotBroughtBack] > 0))
            ? $"{warning} Nothing was changed. If the plan is right, give --force (in code, Force)."
        : null;

    private async Task<RevertSummary> WriteAsync(UndoFile file, bool isResumed)
    {
        var tally = new RevertTally(file.Plan);
        tally.ForgetWrites();
        foreach (var batch in file.Batches())
        {
            var (steps, outcomes, results) = (batch.Steps, batch.Outcomes, (StateChangeResult[]?)null);
            if (outcomes is null)
            {
                cancellationToken.ThrowIfCancellationRequested();
                results = await data.RevertAsync(steps.ConvertAll(step => step.ToChange()), isDryRun: false, cancellationToken);
                file.Finish(
                    batch,
                    outcomes = [.. steps.Zip(results, (step, result) => OutcomeOf(step, result, isResumed && batch.IsInDoubt))]
                );
            }
            foreach (var (at, outcome) in outcomes.Index())
                tally.Add(outcome, steps[at], outcome is RevertOutcome.Refused ? results?[at].Refusal : null);
            options.Progress?.Report($"Wrote {batch.First + steps.Count:N0} of {Amounts.Of(file.Plan.Writes, "state")}.");
        }
        return tally.ToSummary(file.Header, file.Path);
    }

    private RevertOutcome OutcomeOf(RevertStep step, StateChangeResult result, bool isRepeated) =>
        result.Outcome switch
        {
            StateChangeOutcome.Conflict => RevertOutcome.Conflict,
            // It has passed its check, so the application has stopped or changed since.
            StateChangeOutcome.Refused when !options.SkipRefused => throw new RefusedException(
                $"{result.Refusal} The revert is unfinished. Fix that, and run it again."
            ),
            StateChangeOutcome.Refused => RevertOutcome.Refused,
            // If the application has cleared it, no undo may bring it back.
            StateChangeOutcome.Unchanged when !isRepeated => RevertOutcome.Unchanged,
            _ => step.Effect,
        };

    private static async Task<RevertSummary> WithFilesAsync(Func<Task<RevertSummary>> run)
    {
        try
        {
            return await run();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"{exception.Message.TrimEnd('.')}. Fix that, and run it again.", exception);
        }
    }
}
