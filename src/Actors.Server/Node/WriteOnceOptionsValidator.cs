using Actors.Protocol.Node.Identity;
using Actors.Server.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>Refuses a wrong configuration when it is first read.</summary>
internal sealed class WriteOnceOptionsValidator(IOptions<SiloOptions> silo) : IValidateOptions<WriteOnceOptions>
{
    public ValidateOptionsResult Validate(string? name, WriteOnceOptions options) =>
        Problem(options, silo.Value.SiloName) is { } problem
            ? throw new OrleansConfigurationException($"{nameof(WriteOnceOptions)}: {problem}")
            : ValidateOptionsResult.Success;

    internal static string? Problem(WriteOnceOptions options, string node)
    {
        if (AcceptorsProblem(options.Acceptors) is { } acceptors)
            return acceptors;
        if (options.OperationTimeout < TimeSpan.FromMilliseconds(100) || options.OperationTimeout > TimeSpan.FromSeconds(25))
            return $"{nameof(options.OperationTimeout)} must be between 100 ms and 25 s; it is {options.OperationTimeout}.";
        if (options.MessageTimeout < TimeSpan.FromMilliseconds(10) || options.MessageTimeout > TimeSpan.FromSeconds(10))
            return $"{nameof(options.MessageTimeout)} must be between 10 ms and 10 s; it is {options.MessageTimeout}.";
        if (options.ListBytesPerSecond < 65_536)
            return $"{nameof(options.ListBytesPerSecond)} must be at least 65536; it is {options.ListBytesPerSecond}.";
        if (options.DiskReserveBytes < 0)
            return $"{nameof(options.DiskReserveBytes)} must be at least 0; it is {options.DiskReserveBytes}.";
        if (options.SweepInterval < TimeSpan.FromMilliseconds(100) || options.SweepInterval > TimeSpan.FromDays(1))
            return $"{nameof(options.SweepInterval)} must be between 100 ms and 1 day; it is {options.SweepInterval}.";
        if ((StartTimeoutProblem(options.StartTimeout) ?? PeriodProblem(nameof(options.CompactWithin), options.CompactWithin)) is { } time)
            return time;
        if (PeriodProblem(nameof(options.ScrubWithin), options.ScrubWithin) is { } scrub)
            return scrub;
        if (DeploymentTimeProblem(options.DeploymentTime) is { } deployment)
            return deployment;
        if (options.Votes && SizeProblem(options.Nodes, options.Acceptors) is { } size)
            return size;
        try
        {
            if (options.Votes && new ClusterLayout(options.Nodes, options.Acceptors).IndexOf(node) < 0)
                return $"{nameof(options.Nodes)} ({string.Join(", ", options.Nodes)}) "
                    + $"does not have this node, '{node}' (SiloOptions.SiloName).";
        }
        catch (ArgumentException exception)
        {
            return exception.Message;
        }
        return options.Proposer.Problem(options.OperationTimeout);
    }

    internal static string? AcceptorsProblem(int acceptors) =>
        acceptors is not (1 or 3 or 5)
            ? $"{nameof(WriteOnceOptions.Acceptors)} must be 3 or 5; it is {acceptors}. Only a cluster of one node has 1."
            : null;

    /// <inheritdoc cref="SingleNode.Problem"/>
    internal static string? SizeProblem(ICollection<string> nodes, int acceptors) =>
        SingleNode.Problem([.. nodes], acceptors, $"{nameof(WriteOnceOptions.Acceptors)} = 1");

    internal static string? PeriodProblem(string name, TimeSpan within) =>
        within < TimeSpan.FromSeconds(10) || within > TimeSpan.FromDays(365)
            ? $"{name} must be between 10 s and 365 days; it is {within}."
            : null;

    internal static string? DeploymentTimeProblem(TimeSpan time) =>
        time < TimeSpan.FromSeconds(1) || time > TimeSpan.FromDays(30)
            ? $"{nameof(WriteOnceOptions.DeploymentTime)} must be between 1 s and 30 days; it is {time}."
            : null;

    internal static string? StartTimeoutProblem(TimeSpan timeout) =>
        timeout < TimeSpan.Zero || timeout > TimeSpan.FromHours(1)
            ? $"{nameof(WriteOnceOptions.StartTimeout)} must be between zero and 1 hour; it is {timeout}."
            : null;
}
