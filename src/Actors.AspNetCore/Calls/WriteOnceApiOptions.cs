using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.AspNetCore;

/// <summary>Who may call the HTTP API. Each policy is the name of an authorization policy of the application. No role includes another: if
/// writers may also read, the policy of readers admits them.</summary>
public sealed class WriteOnceApiOptions
{
    /// <summary>The authorization policy for callers that read registers, the map, locks and the status of the cluster. Default: null, the
    /// callers that <c>RequireAuthorization</c> or <c>AllowAnonymous</c> on the group admits; without these, see
    /// <see cref="TrustLocalhost"/>.</summary>
    public string? ReaderPolicy { get; set; }

    /// <summary>The authorization policy for callers that propose values, change the map and use locks. Default: null, as for
    /// <see cref="ReaderPolicy"/>.</summary>
    public string? WriterPolicy { get; set; }

    /// <summary>The authorization policy for callers that change the nodes, make and restore backups, and read reserved keys. Default:
    /// null, see <see cref="TrustLocalhost"/>, whatever the group admits.</summary>
    public string? OperatorPolicy { get; set; }

    /// <summary>Whether callers at <c>localhost</c> have each role without authorization. Set it to true only if no proxy on this machine
    /// forwards requests to the application. With false, such a role admits no caller. Default: null, true in the environment
    /// <c>Development</c>; in other environments, a role without authorization fails the start.</summary>
    public bool? TrustLocalhost { get; set; }

    /// <summary>Gets the request and each key that a writer is about to change: of a register, of the map, or the name of a lock. Returns
    /// the reason for a 403 response, or null to allow the change. Default: null, writers may change any key.</summary>
    public Func<HttpContext, string, string?>? RefuseWrite { get; set; }

    /// <summary>Builds the response of <c>GET cluster</c>, for a process that has several silos. Default: null, the service
    /// <see cref="Server.Clustering.IClusterOperator"/> builds the response.</summary>
    public Func<CancellationToken, Task<ClusterStatus>>? GetStatus { get; set; }
}
