namespace Microsoft.AspNetCore.Builder;

/// <summary>Who sees the application's data in the dashboard, and whether it can be changed there.</summary>
public sealed class WriteOnceDashboardOptions
{
    /// <summary>The authorization policy of the callers that see the application's keys and values, and press buttons. Default: null, no
    /// caller if the page has <c>RequireAuthorization</c> or <c>AllowAnonymous</c>; else see <see cref="TrustLocalhost"/>.</summary>
    public string? OperatorPolicy { get; set; }

    /// <summary>Whether callers at <c>localhost</c> are operators of a page without authorization, also outside the environment
    /// <c>Development</c>. Set it only if no proxy on this machine forwards requests to the application. Default: false.</summary>
    public bool TrustLocalhost { get; set; }

    /// <summary>Whether operators may set and clear states, and remove reminders. Default: false.</summary>
    public bool AllowEditing { get; set; }

    /// <summary>The directory of backups from which operators see the history of a state. This process must be able to read the directory.
    /// Default: null, no history.</summary>
    public string? BackupDirectory { get; set; }
}
