using Actors.Simulation.Worlds;

namespace Actors.Simulation.Logs;

/// <summary>Nodes that read and write one log, and their callers, generated from a seed. First come the faults. Then everything heals, and
/// all nodes must reach the same end, also after each of them has begun anew.</summary>
internal sealed class LogWorld
{
    private static readonly TimeSpan HealedWithin = TimeSpan.FromSeconds(60);

    private readonly SeededRandom _network;
    private readonly List<LogClient> _clients;

    public LogWorld(LogPlan plan, LogBoundary? boundary = null, bool traced = false)
    {
        (Plan, Boundary, _network) = (plan, boundary ?? new LogBoundary(), plan.Stream("network"));
        Trace = traced ? new Trace(0, clients: 0) : null;
        Checker = new LogChecker(Report);
        Nodes = [.. Enumerable.Range(1, plan.Nodes).Select(number => new LogNode(this, number))];
        Appenders = [.. Enumerable.Range(1, 2).Select(number => new LogAppender(this, $"a{number}"))];
        Writers = [.. Nodes, .. Enumerable.Range(1, plan.Producers).Select(number => new LogProducer(this, $"p{number}"))];
        foreach (var process in Writers.Concat(Appenders))
            process.Start();
        _clients = [.. Enumerable.Range(1, plan.Clients).Select(number => new LogClient(this, number))];
        var crashes = plan.Stream("crashes");
        PlanCrash(crashes);
    }

    public LogPlan Plan { get; }
    public LogBoundary Boundary { get; }
    public EventQueue Events { get; } = new();
    public LogRegisters Registers { get; } = new();
    public LogChecker Checker { get; }
    public IReadOnlyList<LogNode> Nodes { get; }
    public IReadOnlyList<LogAppender> Appenders { get; }

    /// <summary>The processes that have callers.</summary>
    public IReadOnlyList<LogWriter> Writers { get; }
    public Trace? Trace { get; }
    public bool Healed { get; private set; }

    /// <summary>How often each kind of event has happened, to show that the worlds cover it.</summary>
    public Dictionary<string, long> Counts { get; } = [];

    /// <summary>The first violation; null if there is none.</summary>
    public Violation? Violation { get; private set; }

    public bool Ended => Violation is not null;

    public LogWorld Run()
    {
        RunUntil(Plan.FaultsEnd, () => false);
        Healed = true;
        Settle("while nodes run on");
        // The log must still have all that a node without any knowledge needs.
        foreach (var node in Nodes)
            node.Crash();
        Settle("after all have begun anew");
        foreach (var node in Nodes)
            if (!Ended)
                Checker.OnEnd(node.Name, node.State);
        return this;
    }

    public void Report(string checker, string text)
    {
        Violation ??= new Violation(checker, text, Events.Now);
        Trace?.Add(Events.Now, -1, $"VIOLATION {checker}: {text}");
    }

    public void Count(string what) => Counts[what] = Counts.GetValueOrDefault(what) + 1;

    /// <summary>Asks the registers, and brings back the answer. Both ways may fail or take long.</summary>
    public void Ask<T>(LogWriter node, Func<T> question, Action<T> then)
    {
        var here = node.Here();
        Travel(() =>
        {
            if (Ended)
                return;
            var answer = question();
            Travel(() =>
            {
                if (!Ended && here())
                    then(answer);
            });
        });
    }

    /// <summary>Sends a message, which may be lost or take long.</summary>
    public void Travel(Action arrive)
    {
        if (!Healed && _network.Chance(Plan.Loss))
            return;
        var delay = _network.Spread(TimeSpan.FromMilliseconds(0.1), TimeSpan.FromMilliseconds(2));
        Events.After(!Healed && _network.Chance(Plan.SlowShare) ? delay * 100 : delay, arrive);
    }

    private void PlanCrash(SeededRandom random) => Events.After(Plan.CrashEvery * (0.2 + 1.6 * random.NextDouble()), () =>
        {
            if (Healed)
                return;
            random.Pick(Writers.Concat(Appenders).ToList()).Crash();
            PlanCrash(random);
        });

    private void Settle(string when)
    {
        RunUntil(Events.Now + HealedWithin, IsSettled);
        if (!Ended && !IsSettled())
            Report("Gap", $"{when} nodes are at {string.Join(", ", Nodes.Select(node => node.Next))} and the log ends at {Registers.End}");
    }

    private bool IsSettled() => _clients.All(client => client.IsDone) && Nodes.All(node => node.Up && node.Next == Registers.End);

    private void RunUntil(TimeSpan end, Func<bool> enough)
    {
        while (!Ended && !enough() && Events.Step(end)) { }
    }
}
