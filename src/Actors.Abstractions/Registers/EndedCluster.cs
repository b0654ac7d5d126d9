namespace Actors.Infrastructure;

/// <summary>What a process is told whose logs were those of an earlier cluster: see <see cref="ILogRegisters.Ended"/>.</summary>
internal static class EndedCluster
{
    /// <summary>No <see cref="RegisterException"/>, because callers repeat those.</summary>
    public static InvalidOperationException Refusal() =>
        new(
            "The cluster was restored or recreated while this process ran. The process's cached logs, maps and locks belong to the old "
                + "cluster. Start the process again."
        );
}
