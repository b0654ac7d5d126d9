using System.Collections.Concurrent;
using Actors.Runtime;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Background;

/// <summary>Runs the application's jobs and singletons so that none holds up another one, or the stop of its host. All of them together
/// get half of the host's time to stop, and the silo the rest.</summary>
internal sealed partial class JobHost(IOptions<HostOptions> options, ILoggerFactory loggers, TimeProvider? time = null)
{
    private readonly ILogger _logger = new SafeLogger(loggers.CreateLogger("Actors.Server.Singletons.JobHost"));
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentDictionary<Task, string> _running = new();
    private readonly Lock _lock = new();
    private Task? _shareEnds;

    /// <summary>Cancelled when the host begins to stop.</summary>
    public CancellationToken Stopping => _stopping.Token;

    /// <summary>Whether each <see cref="ServingWork"/> of the host runs.</summary>
    public WorkStates Work { get; } = new(loggers.CreateLogger<ServingWork>(), time ?? TimeProvider.System);

    private TimeSpan Share => options.Value.ShutdownTimeout is var all && all == Timeout.InfiniteTimeSpan ? all : all / 2;

    /// <summary>Runs code of the application. It may block its thread, also in what it registers with its token: so it begins on a thread
    /// of its own, and has a token of its own.</summary>
    /// <param name="name">What the log calls it.</param>
    /// <param name="job">The code.</param>
    /// <param name="lost">Tells it to end.</param>
    public async Task RunAsync(string name, Func<CancellationToken, Task> job, CancellationToken lost)
    {
        var own = new CancellationTokenSource();
        await using var link = lost.Register(() => _ = own.CancelAsync());
        var running = Task
            .Factory.StartNew(
                () => job(own.Token),
                CancellationToken.None,
                TaskCreationOptions.LongRunning | TaskCreationOptions.DenyChildAttach,
                TaskScheduler.Default
            )
            .Unwrap();
        _running[running] = name;
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _running.TryRemove(running, out _);
        await running;
    }

    /// <summary>Tells all work to end.</summary>
    public void Stop() => _stopping.Cancel();

    /// <summary>Does the same, and waits for some work while the share lasts. Work that is left behind goes on, with its locks.</summary>
    public async Task StopAsync(Task work, CancellationToken cancellationToken)
    {
        lock (_lock)
            _shareEnds ??= Task.Delay(Share, time ?? TimeProvider.System, cancellationToken);
        await _stopping.CancelAsync();
        if (await Task.WhenAny(work, _shareEnds) == work)
            return;
        foreach (var running in _running.Keys)
            if (_running.TryRemove(running, out var name))
                LogLeftBehind(_logger, name, Share.TotalSeconds);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Job} still runs after {Seconds} s, which is half of HostOptions.ShutdownTimeout, and the host stops without it. "
            + "Another process takes over when the lease expires. Make the job return when its token is cancelled."
    )]
    private static partial void LogLeftBehind(ILogger logger, string job, double seconds);
}
