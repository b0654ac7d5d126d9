namespace Actors.Infrastructure;

/// <summary>What a process is told whose logs were those of an earlier cluster: see <see cref="ILogRegisters.Ended"/>.</summary>
internal static class EndedCluster
{
    /// <summary>No <see cref="RegisterException"/>, because callers repeat those.</summary>
    public static InvalidOperationException Refusal() =>
        new(
            "The cluster was restored or set up anew while this process ran. What the process knows of logs, maps and locks is of the old "
                + "one, so it cannot use them any more. Start the process again."
        );
}
