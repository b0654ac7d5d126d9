using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>Each accept of a state trims below the slot before it, also if that is a part, or the list of a version's parts.</summary>
internal sealed class RideAfterPart : ColocatedWorlds
{
    public override SystemKey OnWrite(SystemKey key) => key.FollowsVersion ? key : new(key.Slot) { FollowsVersion = true };
}

/// <summary>A later epoch places the slots of states by their logs, and no heir follows them.</summary>
internal sealed class ColocateWithData : ColocatedWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.SetAcceptors(plan.Acceptors, more: 3);
        (plan.Colocates, plan.Replacements, plan.Moves) = (false, 6, 0);
    }

    public override ClusterLayout Places(ClusterLayout decided) =>
        new(decided.Nodes, decided.Quorums, decided.Epoch, decided.Format, decided.Zones, colocates: decided.Epoch > 0);
}

/// <summary>An heir takes the floors that all nodes keep, and no others.</summary>
internal sealed class StateWithoutFloor : ColocatedWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        (plan.Replacements, plan.Moves) = (6, 6);
    }

    public override InheritanceStep OnInherit(SimulatedNode node, InheritanceStep step) =>
        step with
        {
            Floors = [.. step.Floors.Where(floor => !PurgeList.IsOfState(floor.Log))],
        };
}

/// <summary>Mistakes that can only show where all slots of a state have the same acceptors.</summary>
internal abstract class ColocatedWorlds : PurgeWorlds
{
    public override void Prepare(WorldPlan plan)
    {
        base.Prepare(plan);
        plan.Colocates = true;
    }
}
