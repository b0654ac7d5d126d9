using Actors.Log.Machines;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Node;

/// <summary>The quota of each machine of a grain directory. The quota is part of its rules, so all silos have the same; only tests replace
/// it. Its bytes limit the size of the entries in a snapshot.</summary>
internal sealed record TableQuota(MachineQuota Quota)
{
    private static readonly TableQuota Default = new(new MachineQuota(StateMachineOptions.SnapshotBytesMaxDefault, Keys: 1_000_000));

    /// <summary>The options of these machines. Beside the state, a snapshot has the results of the latest commands.</summary>
    public static StateMachineOptions Options { get; } = new() { SnapshotBytesMax = 2 * StateMachineOptions.SnapshotBytesMaxDefault };

    public static MachineQuota Of(IServiceProvider services) => (services.GetService<TableQuota>() ?? Default).Quota;
}
