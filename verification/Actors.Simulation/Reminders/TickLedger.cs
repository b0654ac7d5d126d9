using Actors.Protocol.Reminders;

namespace Actors.Simulation.Reminders;

/// <summary>Judges the ticks by what callers and handlers have seen. It shares no rule with the product.</summary>
internal sealed class TickLedger(ReminderWorld world)
{
    private readonly Dictionary<long, Registration> _registrations = [];

    /// <summary>Whether a tick that comes twice is a violation.</summary>
    public bool ForbidsRepeats { get; set; }

    public void OnRegistered(int key, TickPlan plan) => _registrations[plan.Version] = new(key, plan.Start, plan.Period);

    /// <summary>The versions of a reminder that a change ends, if it begins now and is confirmed.</summary>
    public List<long> VersionsOf(int key) => [.. _registrations.Where(each => each.Value.Key == key).Select(each => each.Key)];

    public void OnEnded(IEnumerable<long> versions)
    {
        foreach (var version in versions)
            _registrations[version].HasEnded = true;
    }

    public void OnWritten(long version)
    {
        if (_registrations[version].HasEnded)
            world.Report("Final", $"version {version} is written after a later change was confirmed");
    }

    public void OnSent(long version, TimeSpan told)
    {
        var registration = _registrations[version];
        if (registration.HasEnded)
            world.Report("Removed", $"a tick of version {version} is sent after a later change was confirmed");
        if (told < registration.Start || told > world.Now)
            world.Report("Early", $"a tick of version {version} has a wrong time");
    }

    public void OnHandled(long version, TimeSpan told)
    {
        var registration = _registrations[version];
        var tick = registration.NumberAt(told);
        if (tick <= registration.Handled)
        {
            world.Count("repeats");
            if (ForbidsRepeats)
                world.Report("Repeat", $"tick {tick} of version {version} comes again, and no silo has crashed");
        }
        else if (tick > registration.Handled + 1)
            world.Count("several ticks as one");
        registration.Handled = Math.Max(registration.Handled, tick);
    }

    /// <summary>Each planned tick up to a time has had a handler, for itself or for a later one.</summary>
    public void RequireTicks(IEnumerable<long> versions, TimeSpan until)
    {
        foreach (var version in versions)
            if (_registrations[version] is var registration && registration.Handled < registration.NumberAt(until))
                world.Report(
                    "Skipped",
                    $"tick {registration.NumberAt(until)} of version {version} (reminder {registration.Key}) has not come"
                );
    }

    private sealed record Registration(int Key, TimeSpan Start, TimeSpan Period)
    {
        public bool HasEnded { get; set; }

        public long Handled { get; set; } = -1;

        public long NumberAt(TimeSpan time) => time < Start ? -1 : (time - Start).Ticks / Period.Ticks;
    }
}
