using System.ComponentModel;
using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <summary>Backs a cluster up and restores a backup, part by part: see <see cref="IBackupNode"/>.</summary>
internal static class BackupOperations
{
    private static readonly Refusal NotKept = Refusal.NotFound("This node does not keep that backup. Begin a new one.");

    public static readonly Operation<Nothing, BackupHeader> Begin = Step<Nothing, BackupHeader>(
        "POST cluster/backups",
        new("Begins a backup of all registers", "The backup has every earlier decision. The nodes keep it 10 minutes after the last read."),
        _ => "begin a backup"
    );

    public static readonly Operation<Cut, BegunCut> BeginCut = Step<Cut, BegunCut>("POST cluster/backups/cuts", new(), _ =>
        "begin the next backup of a chain"
    );

    public static readonly Operation<Begun, ChainPosition?> FindPosition = Step<Begun, ChainPosition?>(
        "GET cluster/backups/{id}/position",
        new(),
        ifNull: _ => NotKept
    );

    public static readonly Operation<Page, byte[]?> Read = Step<Page, byte[]?>(
        "GET cluster/backups/{id}",
        new("Reads the part of a backup after a key", "404 if the nodes no longer keep the backup.", MayBeNotFound: true),
        ifNull: _ => NotKept
    );

    public static readonly Operation<Begun, Nothing> End = Step<Begun, Nothing>(
        "POST cluster/backups/{id}/end",
        new("Says that a backup is whole and stored", "The node then reports the backup's time as a metric."),
        backup => $"end backup {backup.Id}"
    );

    /// <summary>Why a restore cannot begin yet; empty if the nodes are ready to take or refuse a backup.</summary>
    public static readonly Operation<Nothing, string[]> FindRestoreWaits = new("GET cluster/restores/waits");

    public static readonly Operation<Restore, BegunRestore> BeginRestore = Step<Restore, BegunRestore>(
        "POST cluster/restores",
        new("Prepares a new cluster for a backup", "All nodes must run, and nothing may be decided yet. From now on no register answers."),
        restore => $"restore backup {restore.Backup}{(restore.Drill ? " as a drill" : "")}"
    );

    /// <summary>A restore has thousands of parts, so the audit log has only its beginning and its end.</summary>
    public static readonly Operation<Part, Nothing> RestorePart = Step<Part, Nothing>(
        "POST cluster/restores/{id}/parts",
        new("Takes the next part of the backup")
    );

    /// <summary>Takes a part a second time, and has each node compare it with its store.</summary>
    public static readonly Operation<Part, Nothing> VerifyPart = new("POST cluster/restores/{id}/verify")
    {
        Failures = FailureStyle.Backups,
        Title = "The restore is not verified",
    };

    public static readonly Operation<Begun, Nothing> EndRestore = Step<Begun, Nothing>(
        "POST cluster/restores/{id}/end",
        new("Ends the restore: registers answer"),
        restore => $"end restore {restore.Id}"
    );

    public static readonly Operation<Nothing, bool> Promote = new("POST cluster/promote")
    {
        Subject = _ => "promote the restore drill",
        Outcome = wasDrill => wasDrill ? null : "unchanged",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
    };

    public static readonly Change<Interval> Expect = new("POST cluster/backups/expect")
    {
        Subject = interval => interval.Every is { } every ? $"expect a backup every {every}" : "expect no backups",
        IsRetrySafe = true,
        Failures = FailureStyle.Nodes,
        Title = "The interval of backups does not change",
    };

    private static Operation<TRequest, TResult> Step<TRequest, TResult>(
        string route,
        ApiDescription api,
        Func<TRequest, string>? subject = null,
        Func<TRequest, Refusal>? ifNull = null
    )
        where TRequest : notnull =>
        new(route)
        {
            Subject = subject,
            IsRetrySafe = true,
            Failures = FailureStyle.Backups,
            Title = "There is no backup",
            IfNull = ifNull,
            Api = api,
        };

    public sealed record Cut(CutRequest Body)
    {
        public CutRequest Body { get; } =
            Body is { Ended: not null, Every.Ticks: > 0, Parent: null or { Cursors: not null } }
                ? Body
                : throw new InvalidDataException("The body is not a request for the next backup of a chain.");
    }

    public sealed record Begun(Guid Id);

    public sealed record Page(Guid Id, [Description("The last key of the part before.")] string? After = null);

    public sealed record Restore(
        [Description("The id of the backup.")] Guid Backup,
        [Description("The backup's format.")] int Format,
        [Description("Whether the cluster becomes a restore drill.")] bool Drill = false
    );

    public sealed record Part(Guid Id, ReadOnlyMemory<byte> Body);

    public sealed record Interval(TimeSpan? Every = null);
}
