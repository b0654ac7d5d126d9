using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>Each accept of a state trims below the slot before it, also if that is a part, or the list of a version's parts.</summary>
internal sealed class RideAfterPart : ColocatedWorlds
{
    public override SystemKey OnWrite(SystemKey key) =>
        key.FollowsVersion || key.Slot.Slot == 0 || key.Slot.Generation is null ? key : new(key.Slot) { FollowsVersion = true };
}

/// <summary>A store forgets all below the slot of a state in which it votes.</summary>
internal sealed class FloorAtProposed : ColocatedWorlds
{
    public override IRegisterStore Open(SimulatedDisk disk) => new Eager(disk);

    private sealed class Eager(IRegisterStore store) : NotingStore(store)
    {
        public override void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
        {
            Store.Write(batch, durable);
            foreach (var (key, state) in batch)
                if (state.Accepted is not null && PurgeList.Covers(key) && SlotKey.TryParse(key, out var slot))
                    if (slot.Slot > TrimmedSlot.FloorOf(Store.Read(slot.FloorKey)))
                        Store.Trim(slot);
        }
    }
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
