using Actors.Server.Hosting;
using Actors.Server.Membership;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Health;

/// <summary>Delays the end of a silo's start until a majority of the nodes votes, so that registers decide when the application
/// makes its first call. The log says when that is so.</summary>
internal sealed partial class ServingWait(
    IServing silo,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    ILogger<ServingWait> logger
) : IDisposable
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stopping = new();

    public void Dispose() => _stopping.Dispose();

    /// <summary>Ends a wait that goes on in the background.</summary>
    public Task CancelAsync() => _stopping.CancelAsync();

    /// <exception cref="NoQuorumException">No majority has voted within the start timeout.</exception>
    public Task WaitAsync(CancellationToken cancellationToken)
    {
        if (options.Value.StartTimeout > TimeSpan.Zero)
            return WaitAsync(options.Value.StartTimeout, cancellationToken);
        // Nothing waits for it but the log.
        WaitAsync(Timeout.InfiniteTimeSpan, _stopping.Token).Ignore();
        return Task.CompletedTask;
    }

    private async Task WaitAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var (began, waits) = (time.GetTimestamp(), new WaitLog(silo.Who, logger, time));
        while (await silo.FindStartProblemAsync() is { } problem)
        {
            if (timeout > TimeSpan.Zero && time.GetElapsedTime(began) >= timeout)
                throw NotServing(problem, timeout);
            waits.Wait($"waits for a majority: {problem}");
            await Task.Delay(AskInterval, time, cancellationToken);
        }
        LogReady(silo.Who);
    }

    private NoQuorumException NotServing(string problem, TimeSpan timeout) =>
        new(
            $"{silo.Who}: no majority of the nodes voted within {timeout.TotalSeconds:0.#} s after the silo started. {problem}",
            $"Start the nodes at the same time, or set {nameof(WriteOnceOptions)}.{nameof(WriteOnceOptions.StartTimeout)} to zero to "
                + "start without waiting."
        );

    [LoggerMessage(Level = LogLevel.Information, Message = "{Silo} has a quorum: a majority of the nodes votes.")]
    private partial void LogReady(string silo);
}
