namespace Actors.Operations;

/// <summary>The status in a report for people outside the application's team.</summary>
internal static class SharedStatus
{
    /// <summary>How the names of the problems begin whose details quote the application's exceptions.</summary>
    private static readonly string[] Quoting = ["schedule-", "feed-", "machine-", "state-", "setting-"];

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
