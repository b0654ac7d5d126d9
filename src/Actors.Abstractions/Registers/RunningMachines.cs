using System.Collections.Concurrent;

namespace Actors.Infrastructure;

/// <summary>The state machines that a process follows on its registers, those of this library and those of the application.</summary>
internal sealed class RunningMachines : IProblemSource
{
    private readonly ConcurrentDictionary<IRunningMachine, bool> _machines = new();
    private readonly ConcurrentDictionary<object, Finding> _failedStarts = new();

    /// <summary>Why the silo is not ready, with what to do; null if it follows all machines of this library.</summary>
    public string? NotReadyBecause => _machines.Keys.Select(machine => machine.NotReadyBecause).Min(StringComparer.Ordinal);

    public void Add(IRunningMachine machine) => _machines[machine] = true;

    /// <summary>The process does not use a machine any more.</summary>
    public void Remove(IRunningMachine machine) => _machines.TryRemove(machine, out _);

    /// <summary>Notes why one instance of a machine could not start; null once it has started or is disposed.</summary>
    public void SetStartFailure(object instance, Finding? failure)
    {
        if (failure is null)
            _failedStarts.TryRemove(instance, out _);
        else
            _failedStarts[instance] = failure;
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>([
            // A process may have several objects for one machine.
            .. _machines
                .Keys.SelectMany(machine => machine.FindProblems())
                .Concat(_failedStarts.Values)
                .DistinctBy(problem => (problem.Kind, problem.Subject)),
        ]);
}

/// <summary>A state machine in this process.</summary>
internal interface IRunningMachine
{
    /// <summary>Why it has stopped, if it is a machine of this library; otherwise null.</summary>
    string? NotReadyBecause { get; }

    /// <summary>What needs attention. Answers from memory.</summary>
    IEnumerable<Finding> FindProblems();
}
