using Actors.Infrastructure;
using Actors.Server.Maps;

namespace Actors.Silo.Nodes;

/// <summary>What the process runs for all its nodes, and each of their silos must know of.</summary>
/// <param name="Maps">The map that this process serves.</param>
/// <param name="Machines">The state machines on <see cref="LocalRegisters"/>.</param>
internal sealed record SharedServices(HostedMaps Maps, RunningMachines Machines)
{
    public void AddTo(IServiceCollection silo) => silo.AddSingleton(Maps).AddSingleton<IProblemSource>(Machines);
}
