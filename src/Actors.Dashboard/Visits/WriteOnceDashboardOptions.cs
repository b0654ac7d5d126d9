namespace Microsoft.AspNetCore.Builder;

/// <summary>Who sees the application's data in the dashboard, and whether it can be changed there.</summary>
public sealed class WriteOnceDashboardOptions
{
    /// <summary>The authorization policy of the callers that see the states of grains, reminders, the map, lists of registers and logs, and
    /// disk usage. Default: null, no caller if the page has <c>RequireAuthorization</c> or <c>AllowAnonymous</c>; else callers on this
    /// machine.</summary>
    public string? OperatorPolicy { get; set; }

    /// <summary>Whether operators may set and clear states, and remove reminders. Default: false.</summary>
    public bool AllowEditing { get; set; }

    /// <summary>The directory of backups from which operators see the history of a state. This process must be able to read the directory.
    /// Default: null, no history.</summary>
    public string? BackupDirectory { get; set; }
}
