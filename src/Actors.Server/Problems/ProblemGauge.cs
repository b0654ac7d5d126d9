using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Actors.Infrastructure;
using Actors.Runtime.Metrics;

namespace Actors.Server.Problems;

/// <summary>Counts the problems of the cluster by name, as each running silo of this process sees them.</summary>
internal sealed class ProblemGauge(WatchedProblems problems) : ILifecycleParticipant<ISiloLifecycle>, IDisposable
{
    /// <summary>An instrument cannot answer later, so a scrape waits for so long at most.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(1);

    private static readonly ConcurrentDictionary<WatchedProblems, byte> Silos = new();

    static ProblemGauge() =>
        new Meter(WriteOnceMeter.Name).CreateObservableGauge(
            "write_once.problems",
            Observe,
            "{problem}",
            "Problems of the whole cluster that need attention, by name."
        );

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(
            nameof(ProblemGauge),
            ServiceLifecycleStage.Active,
            _ => Task.FromResult(Silos.TryAdd(problems, 0)),
            _ => Task.FromResult(Silos.TryRemove(problems, out var _))
        );

    public void Dispose() => Silos.TryRemove(problems, out _);

    private static IEnumerable<Measurement<long>> Observe() =>
        from asked in Silos.Keys.Select(silo => (silo.Silo, List: silo.GetAsync(AnswerTimeout))).ToList()
        let list = asked.List.Result
        // A node of a later release may have more names.
        let notices = list.Problems.Where(problem => problem.IsNotice).Select(problem => problem.Name)
        from name in ProblemNames.All.Union(list.Problems.Select(problem => problem.Name))
        select new Measurement<long>(
            list.CountOf(name),
            new(WriteOnceMeter.NodeTag, asked.Silo),
            new("write_once.problem", name),
            new("write_once.severity", ProblemNames.IsNotice(name) || notices.Contains(name) ? "notice" : "warning")
        );
}
