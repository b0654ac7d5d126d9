using Actors.Protocol.Register;
using Actors.Runtime.Metrics;

namespace Actors.Runtime;

/// <summary>A caller of a <see cref="ProposerLoop"/> that awaits its outcome. It ends with the loop's engine: a stopped or failed
/// engine would never complete a caller.</summary>
internal sealed class TaskCaller : MeasuredCaller, IThreadPoolWorkItem
{
    /// <summary>The failed engine may have sent the proposal.</summary>
    private static readonly Outcome Interrupted = new(OutcomeKind.Unknown, null, 0, 0) { WentOn = true };

    private readonly TaskCompletionSource<Outcome> _source = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly string _node;
    private readonly CancellationToken _stopping;
    private readonly CancellationTokenRegistration _stop;
    private Outcome _outcome = null!;

    public TaskCaller(string node, CallKind kind, long started, CancellationToken engineEnds, CancellationToken stopping)
        : base(kind, started)
    {
        (_node, _stopping) = (node, stopping);
        _stop = engineEnds.UnsafeRegister(static caller => ((TaskCaller)caller!).Abandon(), this);
    }

    /// <summary>Whether the call may renew a lease, and so takes the <see cref="PoolBypass"/>.</summary>
    public bool MayBeLease { get; init; }

    public Task<Outcome> Task => _source.Task;

    public override void Complete(Outcome outcome)
    {
        Leave();
        _outcome = outcome;
        if (MayBeLease && !Thread.CurrentThread.IsThreadPoolThread)
            PoolBypass.Post(this);
        else if (!MayBeLease && PoolBypass.IsCurrent)
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        else
            Execute();
    }

    public void Execute() => _source.TrySetResult(_outcome);

    public override void Fail(InvariantException exception)
    {
        Leave();
        _source.TrySetException(exception);
    }

    /// <summary>It no longer waits, so the loop need not keep it.</summary>
    public void Leave() => _stop.Unregister();

    private void Abandon()
    {
        if (_stopping.IsCancellationRequested)
            _source.TrySetException(new NodeStoppedException(_node));
        else
            _source.TrySetResult(Interrupted);
    }
}
