using Actors.Infrastructure;
using Actors.Runtime;
using Actors.Server.Diagnostics;
using Actors.Server.Node;

namespace Actors.Server.Overload;

/// <summary>Lists a problem while a silo sheds or delays calls. It measures the nodes meanwhile, to name the bottleneck.</summary>
internal sealed class OverloadWatch : IProblemSource
{
    private static readonly TimeSpan ListedFor = TimeSpan.FromMinutes(1),
        Sample = TimeSpan.FromSeconds(3);

    private readonly AdmissionCounts _counts;
    private readonly Func<IClusterFigures> _figures;
    private readonly TimeProvider _time;
    private volatile Bottleneck? _bottleneck;
    private bool _isMeasuring;

    /// <param name="figures">Called when needed, because grain calls depend on admission control.</param>
    public OverloadWatch(AdmissionCounts counts, Func<IClusterFigures> figures, TimeProvider time)
    {
        (_counts, _figures, _time) = (counts, figures, time);
        counts.Overloaded += () =>
        {
            if (!Interlocked.Exchange(ref _isMeasuring, true))
                Detached.Run(MeasureAsync);
        };
    }

    public AdmissionCounts Counts => _counts;

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        if (!_counts.WasOverloadedWithin(ListedFor))
        {
            _bottleneck = null;
            return Task.FromResult<IReadOnlyList<Finding>>([]);
        }
        var (cause, remedy) = _bottleneck ?? Bottleneck.Unknown;
        var detail = $"The silo gets more calls than the cluster can finish. Calls shed since its start: {_counts.Shed}. {cause}";
        return Task.FromResult<IReadOnlyList<Finding>>([new(ProblemNames.Overloaded, _counts.Silo, detail, remedy)]);
    }

    private async Task MeasureAsync()
    {
        try
        {
            var (began, used, idle) = (_time.GetTimestamp(), NodeFigures.OwnProcessorTime, MachineIdleTime.Read());
            var before = await _figures().AskAsync();
            await Task.Delay(Sample, _time);
            var elapsed = _time.GetElapsedTime(began);
            var own = (_counts.Silo, (NodeFigures.OwnProcessorTime - used) / elapsed);
            var idleCores = (MachineIdleTime.Read() - idle) / elapsed;
            // Nodes that are idle again tell nothing of the overload.
            if (_counts.WasOverloadedWithin(Sample / 3))
                _bottleneck = Bottleneck.Between(before, await _figures().AskAsync(), own, idleCores);
        }
        finally
        {
            Volatile.Write(ref _isMeasuring, false);
        }
    }
}
