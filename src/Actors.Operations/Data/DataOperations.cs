using Actors.GrainState.Versions;

namespace Actors.Operations;

/// <summary>Lists and corrects what an application has stored: see <see cref="ILiveData"/>.</summary>
internal static class DataOperations
{
    /// <summary>The most states of one call of a revert or an import.</summary>
    public const int BatchMax = 512;

    /// <summary>The largest state in base64, and its names.</summary>
    private const int ChangeBytesMax = (StateLog.StateBytesMax / 3 * 4) + (1024 * 1024);

    public static readonly Operation<States, StateRows> ListStates = Read<States, StateRows>("GET states");
    public static readonly Operation<Page, RegisterRows> ListRegisters = Read<Page, RegisterRows>("GET registers");
    public static readonly Operation<Page, ReminderPage> ListReminders = Read<Page, ReminderPage>("GET reminders");
    public static readonly Operation<Nothing, GrainClass[]> ListClasses = Read<Nothing, GrainClass[]>("GET grains/classes");
    public static readonly Operation<Count, Usage> GetUsage = Read<Count, Usage>("GET usage");
    public static readonly Operation<Edit, StateChangeResult> CheckState = Read<Edit, StateChangeResult>("POST states/check");
    public static readonly Operation<Batch, StateChangeResult[]> CheckRevert = Read<Batch, StateChangeResult[]>("POST states/revert/check");
    public static readonly Operation<Batch, StateChangeResult[]> CheckImport = Read<Batch, StateChangeResult[]>("POST states/import/check");
    public static readonly Operation<Renaming, RenameStep> CheckRename = Read<Renaming, RenameStep>("GET states/rename");

    public static readonly Operation<Edit, StateChangeResult> ChangeState = Write<Edit, StateChangeResult>(
        "POST states/change",
        edit => $"{(edit.Body.Bytes is null ? "clear" : "set")} {edit.Body.ToId()}",
        result => $"{result.Outcome}".ToLowerInvariant()
    );

    public static readonly Operation<Batch, StateChangeResult[]> Revert = Write<Batch, StateChangeResult[]>(
        "POST states/revert",
        batch => $"revert from {batch.Rows[0].ToId()} to {batch.Rows[^1].ToId()}",
        results => string.Join(", ", results.CountBy(each => each.Outcome).Select(each => $"{each.Key} {each.Value}")).ToLowerInvariant()
    );

    public static readonly BatchOperation<Batch, Edit, StateChangeResult> Import = new("POST states/import", ChangeState, batch =>
        batch.ToImports()
    );

    public static readonly Operation<Renaming, RenameStep> Rename = Write<Renaming, RenameStep>(
        "POST states/rename",
        rename => $"rename '{rename.From}' to '{rename.To}'",
        step => $"states {step.States}, overwritten {step.Overwritten}, reminders {step.Reminders}, fences {step.Fences}"
    );

    public static readonly Operation<Reminder, bool> RemoveReminder = Write<Reminder, bool>(
        "POST reminders/remove",
        reminder => $"remove reminder '{reminder.Name}' of {reminder.Grain}",
        isRemoved => isRemoved ? null : "unchanged"
    );

    private static Operation<TRequest, TResult> Read<TRequest, TResult>(string route)
        where TRequest : notnull => new(route) { Failures = FailureStyle.Data, BodyBytesMax = ChangeBytesMax };

    private static Operation<TRequest, TResult> Write<TRequest, TResult>(
        string route,
        Func<TRequest, string> subject,
        Func<TResult, string?> outcome
    )
        where TRequest : notnull =>
        new(route)
        {
            Role = OperationRole.Editor,
            Subject = subject,
            Outcome = outcome,
            IsRetrySafe = true,
            Failures = FailureStyle.Data,
            BodyBytesMax = ChangeBytesMax,
        };

    public sealed record Page(string Prefix = "", string? After = null, int Limit = 100);

    public sealed record States(
        string Prefix = "",
        string? After = null,
        int Limit = 100,
        string? State = null,
        string? Storage = null,
        bool Exact = false,
        bool Bytes = false
    )
    {
        public StateQuery ToQuery() =>
            new()
            {
                Prefix = Prefix,
                State = State,
                Storage = Storage,
                IsExact = Exact,
            };
    }

    public sealed record Count(bool Recount = false);

    public sealed record Reminder(string Grain = "", string Name = "");

    public sealed record Edit(StateRow Body, bool MayHaveMore = false, bool IgnoreTransactions = false)
    {
        public StateChange ToChange(bool isDryRun) =>
            new(Body.ToId(), Body.Bytes?.ToArray(), Body.ETag, isDryRun)
            {
                MayHaveMore = MayHaveMore,
                IgnoresTransactions = IgnoreTransactions,
            };
    }

    public sealed record Batch(StateRows Body)
    {
        public IReadOnlyList<StateRow> Rows =>
            Body.States is { Count: > 0 and <= BatchMax } rows && rows.All(row => row is not null)
                ? rows
                : throw new InvalidDataException($"The body must have 1 to {BatchMax} 'states'.");

        public List<Edit> ToImports() => [.. Rows.Select(row => new Edit(row, MayHaveMore: true))];

        public List<StateChange> ToChanges() =>
            [.. Rows.Select(row => new Edit(row).ToChange(isDryRun: false) with { ClearedLineage = row.Lineage })];
    }

    public sealed record Renaming(
        string From = "",
        string To = "",
        string? After = null,
        bool Overwrite = false,
        bool IgnoreTransactions = false,
        string? FromState = null,
        string? ToState = null
    )
    {
        public TypeRename ToRename() =>
            new(From, To)
            {
                Overwrites = Overwrite,
                IgnoresTransactions = IgnoreTransactions,
                FromState = FromState,
                ToState = ToState,
            };
    }
}
