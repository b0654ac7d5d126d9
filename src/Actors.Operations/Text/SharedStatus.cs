namespace Actors.Operations;

/// <summary>The status for people who may not see all of it.</summary>
internal static class SharedStatus
{
    /// <summary>How the names of the problems begin whose details quote the application's exceptions.</summary>
    private static readonly string[] Quoting = ["schedule-", "feed-", "machine-", "state-", "setting-"];

    /// <summary>For a caller who is no operator. Problems and background jobs name the keys of customers, and quote errors.</summary>
    /// <param name="status">The whole status.</param>
    /// <param name="why">Replaces each remedy.</param>
    public static ClusterStatus WithoutData(this ClusterStatus status, string why) =>
        status with
        {
            Problems =
            [
                .. from problem in status.Problems
                let isOfSilo = problem.Silos.Contains(problem.Subject) || status.Nodes.Any(node => node.Name == problem.Subject)
                select problem with
                {
                    Subject = isOfSilo ? problem.Subject : "",
                    Detail = "",
                    Remedy = why,
                },
            ],
            Nodes =
            [
                .. status.Nodes.Select(node =>
                    node with
                    {
                        BackgroundJobs = null,
                        Sync = node.Sync is { } sync ? sync with { Detail = null } : null,
                    }
                ),
            ],
        };

    /// <summary>For a report to people outside the application's team.</summary>
    public static ClusterStatus ToShare(this ClusterStatus status) =>
        status with
        {
            Problems =
            [
                .. status.Problems.Select(problem =>
                    Quoting.Any(kind => problem.Name.StartsWith(kind, StringComparison.Ordinal))
                        ? problem with
                        {
                            Detail = "Left out, because it may quote the application's data. 'actors status' has it.",
                        }
                        : problem
                ),
            ],
        };
}
