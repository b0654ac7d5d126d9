using Actors.Protocol.Log;
using Actors.Streaming.Queues;

namespace Actors.Streaming;

/// <summary>The entries of an Orleans client whose outcome is unknown. A silo may append one at any time, so the client appends it under
/// its id before it sends later events of its stream.</summary>
internal sealed class FailedEvents
{
    /// <summary>From so many streams on, a new event also settles another stream. So streams that get no more events do not
    /// accumulate.</summary>
    public const int StreamsMax = 512;

    private readonly Lock _lock = new();
    private readonly Dictionary<StreamId, Failed> _streams = [];

    public void Add(StreamId stream, LogEntry entry)
    {
        lock (_lock)
        {
            if (!_streams.TryGetValue(stream, out var failed))
                _streams.Add(stream, failed = new());
            failed.Entries.Add(entry);
        }
    }

    /// <summary>Completes when the failed entries of a stream are in its queue, or can no longer count. Throws what the appender
    /// throws.</summary>
    public async Task SettleAsync(StreamId stream, IStreamAppender appender)
    {
        while (NextAttempt(stream, appender) is { } attempt)
            await attempt.ConfigureAwait(false);
    }

    /// <summary>Callers of one stream share an attempt. Null if nothing is left to do.</summary>
    private Task? NextAttempt(StreamId stream, IStreamAppender appender)
    {
        lock (_lock)
        {
            if (!_streams.ContainsKey(stream) && _streams.Count >= StreamsMax)
                stream = _streams.Keys.First();
            if (!_streams.TryGetValue(stream, out var failed))
                return null;
            if (failed.Attempt.IsCompleted)
                failed.Attempt = AppendAsync(stream, failed, [.. failed.Entries], appender);
            return failed.Attempt;
        }
    }

    private async Task AppendAsync(StreamId stream, Failed failed, LogEntry[] entries, IStreamAppender appender)
    {
        var next = await appender.NextAsync(stream).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        await Task.WhenAll(entries.Select(AppendOneAsync)).ConfigureAwait(false);

        async Task AppendOneAsync(LogEntry entry)
        {
            if (entry.Id.Since >= next - QueueLog.Window)
                await appender.AppendAsync(stream, entry.Id.Value, entry.Id.Since, entry.Payload).ConfigureAwait(false);
            lock (_lock)
                if (failed.Entries.Remove(entry) && failed.Entries.Count == 0)
                    _streams.Remove(stream);
        }
    }

    private sealed class Failed
    {
        public List<LogEntry> Entries { get; } = [];

        public Task Attempt { get; set; } = Task.CompletedTask;
    }
}
