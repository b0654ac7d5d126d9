using System.Diagnostics.Metrics;
using Actors.Runtime.Metrics;
using Actors.Server.Calls;

namespace Actors.Server.Diagnostics;

/// <summary>Counts the <see cref="ApplicationFigures"/> of this silo. Orleans times each call on grain state anyway, so this class listens
/// to Orleans' instruments, and the storage has none of its own.</summary>
internal sealed class ApplicationMeter : IDisposable
{
    private const string StreamLagGauge = "write_once.stream.lag";

    private readonly MeterListener _listener = new();
    private readonly Lock _observing = new();
    private readonly Tally _reads = new(),
        _writes = new();
    private readonly LateTicks _ticks;
    private readonly TimeProvider _time;
    private readonly KeyValuePair<string, object?> _silo;
    private readonly long _started;
    private double? _lagSeconds;

    /// <param name="orleans">Each silo of a process has its own.</param>
    public ApplicationMeter(OrleansInstruments orleans, LateTicks ticks, ILocalSiloDetails silo, [OwnClock] TimeProvider time)
    {
        (_ticks, _time, _started, _silo) = (ticks, time, time.GetTimestamp(), new(WriteOnceMeter.NodeTag, silo.Name));
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter == orleans.Meter && TallyOf(instrument.Name) is { } tally)
                listener.EnableMeasurementEvents(instrument, tally);
            else if (instrument is { Name: StreamLagGauge, Meter.Name: WriteOnceMeter.Name })
                listener.EnableMeasurementEvents(instrument);
        };
        _listener.SetMeasurementEventCallback<double>(OnTime);
        _listener.SetMeasurementEventCallback<int>(static (_, count, _, tally) => (tally as Tally)?.OnFailed(count));
        _listener.Start();
    }

    /// <summary>The figures since the silo's start.</summary>
    public ApplicationFigures Read()
    {
        lock (_observing)
        {
            _lagSeconds = null;
            _listener.RecordObservableInstruments();
            var (late, ended) = _ticks.Counts;
            TimeSpan? lag = _lagSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
            return new(_time.GetElapsedTime(_started), _reads.Read(), _writes.Read(), late, ended, lag);
        }
    }

    public void Dispose() => _listener.Dispose();

    private Tally? TallyOf(string instrument) =>
        instrument switch
        {
            "orleans-storage-read-latency" or "orleans-storage-read-errors" => _reads,
            "orleans-storage-write-latency" or "orleans-storage-write-errors" => _writes,
            "orleans-storage-clear-latency" or "orleans-storage-clear-errors" => _writes,
            _ => null,
        };

    /// <summary>Gets the milliseconds of a call, or the lag of a queue on any silo of this process.</summary>
    private void OnTime(Instrument instrument, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags, object? tally)
    {
        if (tally is Tally calls)
            calls.OnSucceeded(TimeSpan.FromMilliseconds(value));
        else if (tags.Contains(_silo))
            _lagSeconds = Math.Max(_lagSeconds ?? 0, value);
    }

    private sealed class Tally
    {
        private readonly DurationBuckets _durations = new();
        private long _failed;

        public void OnSucceeded(TimeSpan duration) => _durations.Add(duration);

        public void OnFailed(int count) => Interlocked.Add(ref _failed, count);

        public StateCalls Read() =>
            new(_durations.NotEmpty().Select(bucket => new DurationBucket(bucket.UpTo, bucket.Count)).ToList(), Volatile.Read(ref _failed));
    }
}
