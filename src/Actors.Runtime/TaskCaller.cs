using Actors.Protocol.Register;
using Actors.Runtime.Metrics;

namespace Actors.Runtime;

/// <summary>A caller of a <see cref="ProposerLoop"/> that awaits its outcome. It fails when the loop stops: a stopped engine has no timer
/// and no acceptors, so it would never complete a caller.</summary>
internal sealed class TaskCaller : MeasuredCaller
{
    private readonly TaskCompletionSource<Outcome> _source = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly string _node;
    private readonly CancellationTokenRegistration _stop;

    public TaskCaller(string node, CallKind kind, long started, CancellationToken stopping)
        : base(kind, started)
    {
        _node = node;
        _stop = stopping.UnsafeRegister(static caller => ((TaskCaller)caller!).Abandon(), this);
    }

    public Task<Outcome> Task => _source.Task;

    public override void Complete(Outcome outcome)
    {
        Leave();
        _source.TrySetResult(outcome);
    }

    public override void Fail(InvariantException exception)
    {
        Leave();
        _source.TrySetException(exception);
    }

    /// <summary>It no longer waits, so the loop need not keep it.</summary>
    public void Leave() => _stop.Unregister();

    private void Abandon() => _source.TrySetException(new NodeStoppedException(_node));
}
