using Actors.Protocol.Scheduling;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Scheduling;

/// <summary>A person who cancels what is overdue. While there are faults, the person also cancels at random, and any step may be the last
/// one.</summary>
internal sealed class ScheduleOperator(ScheduleWorld world, IReadOnlyList<SchedulingNode> nodes)
{
    private readonly SeededRandom _random = world.Plan.Stream("operator");

    private Schedule? Seen => world.Tables[^1].Find(ScheduleWorld.Name);

    private TimeSpan Now => ScheduleWorld.Start + world.Events.Now;

    public void Watch() => world.Events.After(_random.Spread(TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(1)), () =>
        {
            if (Seen is { } seen && Choose(seen) is { } planned)
                Cancel(planned);
            Watch();
        });

    private TimeSpan? Choose(Schedule seen) =>
        !world.Healed && _random.Chance(0.1)
            ? seen.Occurrences.Find(occurrence => occurrence.IsOpen())?.Planned
            : new ScheduleWatch(world.CalendarOf(nodes[0].HasLaterCalendar), mayOverlap: false, overdueAfter: null, ScheduleWorld.Start)
                .FindOverdue(seen, Now)
                ?.Planned;

    private void Cancel(TimeSpan planned)
    {
        if (Seen?.Find(planned) is not { } seen || Cancellation.StepFor(ScheduleWorld.Name, seen, Now) is not { } step)
            return;
        world.Travel(_random.Pick(nodes), () =>
        {
            if (world.Apply(step).Done && step.Ends is not null)
                world.Count(seen.IsOperators() ? "cancelled waiting" : "cancelled running");
            else
                Cancel(planned);
        });
    }
}
