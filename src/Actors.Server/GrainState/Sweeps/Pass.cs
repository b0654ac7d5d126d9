using Actors.Protocol.Node;
using Actors.Server.Background;
using Actors.Server.Hosting;

namespace Actors.Server.Sweeps;

/// <summary>One walk over many logs. It bounds the rate, and goes on after a log that fails.</summary>
/// <param name="options">Has the rate of lists.</param>
/// <param name="isUrgent">Whether a person waits for it. Then it has the whole rate.</param>
/// <param name="time">The clock.</param>
/// <param name="token">Ends it.</param>
internal sealed class Pass(WriteOnceOptions options, bool isUrgent, TimeProvider time, CancellationToken token)
{
    /// <summary>How many logs are worked on together.</summary>
    public const int AtOnce = 64;

    /// <summary>In the background, the rate of lists is divided by this.</summary>
    private const int Share = 8;

    /// <summary>The work on one log counts like reading so many bytes.</summary>
    private const int LogBytes = 1024;

    private static readonly TimeSpan Burst = TimeSpan.FromMilliseconds(100),
        AskPause = TimeSpan.FromMilliseconds(200);

    private readonly long _began = time.GetTimestamp();
    private TimeSpan _paidAt;
    private long _failed;

    public CancellationToken Token => token;

    public bool IsUrgent => isUrgent;

    /// <summary>Whether it waits for answers without a limit. A pass that fails begins again from the start.</summary>
    public bool IsPatient { get; init; }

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
    public TimeSpan Elapsed => time.GetElapsedTime(_began);

    /// <summary>How long it takes to read so many bytes.</summary>
    public TimeSpan TimeOf(long bytes) => TimeSpan.FromSeconds((double)bytes * (isUrgent ? 1 : Share) / options.ListBytesPerSecond);

    /// <summary>Asks until there is an answer, so a restart of nodes does not end a long pass.</summary>
    /// <exception cref="RegisterException">There was none within the operation timeout, and it is not patient.</exception>
    public async Task<T> AskAsync<T>(Func<Task<T>> ask)
    {
        TimeSpan? toldAt = null;
        for (var since = Elapsed; ; await Task.Delay(AskPause, time, token))
            try
            {
                var answer = await ask().WaitAsync(token);
                if (toldAt is not null)
                    OnStall?.Invoke(null);
                return answer;
            }
            catch (RegisterException exception) when (IsPatient || toldAt is null || Elapsed - since < options.OperationTimeout)
            {
                if (Elapsed - toldAt < Pauses.RetryMax)
                    continue;
                toldAt = Elapsed;
                OnStall?.Invoke(exception.Message);
            }
    }

    /// <summary>Waits until the rate allows for a page, and for the bytes that its store has read and omitted.</summary>
    public Task PayAsync(StorePage page, long omitted = 0) => PayAsync(page.Registers.Sum(PageCodec.SizeOf) + omitted);

    /// <summary>Waits until <see cref="Elapsed"/> has reached a time.</summary>
    public Task WaitUntilAsync(TimeSpan elapsed) =>
        elapsed - Elapsed is var left && left > TimeSpan.Zero ? Task.Delay(left, time, token) : Task.CompletedTask;

    /// <summary>Works on each of some logs.</summary>
    public async Task ForEachAsync<T>(IEnumerable<T> logs, Func<T, Task> work)
    {
        foreach (var some in logs.Chunk(AtOnce))
        {
            token.ThrowIfCancellationRequested();
            var began = Elapsed;
            await Task.WhenAll(some.Select(TryAsync)).WaitAsync(token);
            // Slow answers mean that callers queue. The pass leaves them half of its time; longer waits are outages.
            if (!isUrgent && Elapsed - began is { TotalSeconds: > 0.5 and < 5 } busy)
                await Task.Delay(busy, time, token);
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

    private Task PayAsync(long bytes)
    {
        var now = Elapsed;
        _paidAt = (_paidAt > now ? _paidAt : now) + TimeOf(bytes);
        return WaitUntilAsync(_paidAt - Burst);
    }
}
