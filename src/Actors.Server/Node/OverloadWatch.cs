using Actors.Infrastructure;
using Actors.Runtime;
using Actors.Runtime.Metrics;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>Shows operators what a silo's admission control does: as a metric, and as a problem while it sheds calls.</summary>
internal sealed class OverloadWatch(IOptions<SiloOptions> silo, [OwnClock] TimeProvider time) : IProblemSource
{
    private static readonly TimeSpan ListedFor = TimeSpan.FromMinutes(1),
        Lately = TimeSpan.FromSeconds(5);

    private AdmissionGate? _gate;
    private long _shed,
        _shedAt;

    public AdmissionGate Watch(AdmissionGate gate)
    {
        gate.Waited = OnWaited;
        return _gate = gate;
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _shed) == 0 || time.GetElapsedTime(Volatile.Read(ref _shedAt)) > ListedFor)
            return Task.FromResult<IReadOnlyList<Finding>>([]);
        var overloaded = new Finding(
            ProblemNames.Overloaded,
            silo.Value.SiloName,
            $"The silo gets more calls than the cluster can finish. Calls waiting: {_gate!.WaitingCalls}. Shed since its start: {_shed}.",
            ThreadPoolWatch.HasStalledWithin(Lately)
                ? "The silo's thread pool is backed up. Reduce the load, add processors, or look for code that blocks threads."
                : "Reduce the load, or add capacity. Compare the nodes' processor use, and their disks by write_once.store.write.duration."
        );
        return Task.FromResult<IReadOnlyList<Finding>>([overloaded]);
    }

    private void OnWaited(TimeSpan wait, bool isShed)
    {
        if (isShed)
        {
            Volatile.Write(ref _shedAt, time.GetTimestamp());
            Interlocked.Increment(ref _shed);
        }
        WriteOnceMeter.AdmissionWait.Record(
            wait.TotalSeconds,
            new(WriteOnceMeter.NodeTag, silo.Value.SiloName),
            new(WriteOnceMeter.OutcomeTag, isShed ? "shed" : "admitted")
        );
    }
}
