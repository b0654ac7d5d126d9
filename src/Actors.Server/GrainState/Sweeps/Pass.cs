using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Server.Sweeps;

/// <summary>One walk over many logs. It rests between its steps, and goes on after a log that fails.</summary>
/// <param name="subject">What the pass is for, such as <c>trims</c>.</param>
/// <param name="options">Has the rate of lists.</param>
/// <param name="isUrgent">Whether a person waits for it. Then it has the whole rate.</param>
/// <param name="token">Ends it.</param>
internal sealed class Pass(string subject, WriteOnceOptions options, bool isUrgent, Scheduler scheduler, CancellationToken token)
    : IDisposable
{
    /// <summary>How many logs are worked on together.</summary>
    public const int AtOnce = 64;

    /// <summary>In the background, the rate of lists is divided by this.</summary>
    private const int Share = 8;

    /// <summary>The work on one log counts like reading so many bytes.</summary>
    private const int LogBytes = 1024;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    private readonly BackgroundJob _job = scheduler.Begin(subject, isUrgent ? JobPriority.Urgent : JobPriority.Low);
    private long _failed,
        _bytes;

    public string Subject => subject;

    public CancellationToken Token => token;

    public bool IsUrgent => isUrgent;

    /// <summary>Whether it waits for answers without a limit. A pass that fails begins again from the start.</summary>
    public bool RetriesIndefinitely { get; init; }

    /// <summary>Is told now and then why it gets no answer, and null when it has got one again.</summary>
    public Action<string?>? OnStall { get; set; }

    /// <summary>Gets each exception that the pass survives.</summary>
    public Action<Exception>? OnException { get; set; }

    /// <summary>On how many logs the work has failed.</summary>
    public long Failed => Interlocked.Read(ref _failed);

    /// <summary>Why it has failed on the last of them.</summary>
    public string? Failure { get; private set; }

    /// <summary>What it has come to so far.</summary>
    public PassResult Result => Failure is { } failure ? new PassResult.Failed(failure) : new PassResult.Done();

    /// <summary>The time since it began.</summary>
    public TimeSpan Elapsed => _job.Elapsed;

    private double BytesPerSecond => (double)options.ListBytesPerSecond / (isUrgent ? 1 : Share);

    /// <summary>How long it takes to read so many bytes.</summary>
    public TimeSpan TimeOf(long bytes) => TimeSpan.FromSeconds(bytes / BytesPerSecond);

    /// <summary>Asks until there is an answer, so a restart of nodes does not end a long pass.</summary>
    /// <exception cref="RegisterException">There was none within the operation timeout, and retries are limited.</exception>
    public async Task<T> AskAsync<T>(Func<Task<T>> ask)
    {
        var (answer, toldAt) = (default(T)!, default(TimeSpan?));
        await _job.RetryAsync(async () => answer = await ask().WaitAsync(token), ShouldRetry, RetryDelay, token);
        if (toldAt is not null)
            OnStall?.Invoke(null);
        return answer;

        bool ShouldRetry(Exception exception, TimeSpan waited)
        {
            var retries = exception is RegisterException && (RetriesIndefinitely || toldAt is null || waited < options.OperationTimeout);
            if (retries && (toldAt is null || waited - toldAt >= Pauses.RetryMax))
            {
                toldAt = waited;
                OnStall?.Invoke(exception.Message);
            }
            return retries;
        }
    }

    /// <summary>Waits until the rate allows for a page, and for the bytes that its store has read and omitted.</summary>
    public Task PayAsync(StorePage page, long omitted = 0) => PayAsync(page.Registers.Sum(PageCodec.SizeOf) + omitted);

    /// <summary>Waits until <see cref="Elapsed"/> has reached a time.</summary>
    public Task WaitUntilAsync(TimeSpan elapsed) =>
        elapsed - Elapsed is var left && left > TimeSpan.Zero ? _job.WaitAsync(left, token) : Task.CompletedTask;

    /// <summary>Works on each of some logs.</summary>
    public async Task ForEachAsync<T>(IEnumerable<T> logs, Func<T, Task> work)
    {
        foreach (var some in logs.Chunk(AtOnce))
        {
            token.ThrowIfCancellationRequested();
            await Task.WhenAll(some.Select(TryAsync)).WaitAsync(token);
            await PayAsync(some.Length * LogBytes);
        }

        async Task TryAsync(T log)
        {
            try
            {
                await work(log);
            }
            catch (Exception exception)
            {
                Fail(exception.Message, exception);
            }
        }
    }

    /// <summary>The work on one log has failed.</summary>
    public void Fail(string reason, Exception? cause = null)
    {
        if (cause is not null)
            OnException?.Invoke(cause);
        Failure = reason;
        Interlocked.Increment(ref _failed);
    }

    public void Dispose() => _job.Dispose();

    private Task PayAsync(long bytes)
    {
        _bytes += bytes;
        // A pass that outlasts the interval may fall behind the callers' clears.
        (_job.RateLimit, _job.UrgentAfter) = (BytesPerSecond, options.SweepInterval);
        _job.Progress = () => $"about {Amounts.OfBytes(_bytes)} read";
        return _job.RestAsync(bytes, token);
    }
}
