using System.Collections.Concurrent;
using Actors.Infrastructure;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Background;

/// <summary>Lists background work that should run and does not: the host has never started it, or it keeps failing.</summary>
internal sealed class WorkStates(ILogger logger, TimeProvider time) : IProblemSource, ILifecycleParticipant<ISiloLifecycle>
{
    /// <summary>How long the host's other services may take to start after the silo, and how long a failure stays listed.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(30);

    private readonly ConcurrentQueue<State> _all = new();
    private long _siloStartedAt;

    public State Add(string name)
    {
        var state = new State(name, logger.RestartsOf(name), time);
        _all.Enqueue(state);
        return state;
    }

    public void Participate(ISiloLifecycle lifecycle) => lifecycle.Subscribe<WorkStates>(ServiceLifecycleStage.Last, _ =>
        {
            Volatile.Write(ref _siloStartedAt, time.GetTimestamp());
            return Task.CompletedTask;
        });

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>([.. _all.Select(work => work.FindFailure()).Prepend(FindUnstarted()).OfType<Finding>()]);

    private Finding? FindUnstarted()
    {
        if (Volatile.Read(ref _siloStartedAt) is not (not 0 and var startedAt) || time.GetElapsedTime(startedAt) < Grace)
            return null;
        var names = string.Join(", ", _all.Where(work => !work.HasBegun).Select(work => work.Name));
        return names is ""
            ? null
            : new(
                ProblemNames.BackgroundStopped,
                "host",
                $"The silo runs, but its host has not finished starting, so this background work has never run: {names}.",
                "Find the hosted service whose StartAsync does not return, and move its long work to a BackgroundService. "
                    + "A custom host must call IHostedLifecycleService.StartedAsync."
            );
    }

    internal sealed class State(string name, Action<Exception> log, TimeProvider time)
    {
        private volatile Tuple<Type, long>? _failure;

        public string Name => name;

        public bool HasBegun { get; private set; }

        public Task RunAsync(Func<CancellationToken, Task> work, CancellationToken stopping)
        {
            HasBegun = true;
            return RestartingLoop.RunAsync(() => work(stopping), OnFailure, stopping);
        }

        public Finding? FindFailure() =>
            _failure is var (type, at) && time.GetElapsedTime(at) < Grace
                ? new(
                    ProblemNames.BackgroundStopped,
                    name,
                    $"The background work for {name} has failed with {type.Name}, and has been restarted.",
                    "If this problem stays, look for the exception in the silo's log."
                )
                : null;

        private void OnFailure(Exception exception)
        {
            _failure = new(exception.GetType(), time.GetTimestamp());
            log(exception);
        }
    }
}
