using System.Diagnostics;
using Actors.Operations;
using Actors.Runtime;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Timelines;

/// <summary>Holds back the application's background work while the cluster is a restore drill, or while that is unknown.</summary>
/// <remarks>Ask only for work that is stored, or that is about to write. Such a cluster takes no backup any more, so the gate stays open
/// once it has opened. That also holds for a client that outlives its cluster and then reaches a drill.</remarks>
/// <param name="services">Those of a silo or a client. The registers need the silo, so they are looked up later.</param>
internal sealed partial class DrillGate(IServiceProvider services) : IDisposable
{
    private static readonly TimeSpan DrillPause = TimeSpan.FromSeconds(1),
        FailurePause = TimeSpan.FromMilliseconds(100),
        WarningPause = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _disposed = new();
    private readonly Lock _lock = new();
    private Task? _opening;
    private volatile bool _isOpen,
        _wasDrill;

    public bool IsOpen => _isOpen;

    /// <summary>Whether the cluster is known to be a drill.</summary>
    public bool IsHeld => _wasDrill && !_isOpen;

    /// <exception cref="RegisterException">No quorum answers.</exception>
    public async Task<bool> IsDrillAsync()
    {
        if (_isOpen)
            return false;
        var registers = services.GetRequiredService<IRegisters>();
        if (await Timeline.ReadAsync(async key => (await registers.ReadAsync(key, _disposed.Token)).Winner(key)) is { IsDrill: true })
            return _wasDrill = true;
        _isOpen = true;
        return false;
    }

    /// <summary>Waits until the cluster is known to be no drill.</summary>
    /// <returns>Whether this process has seen a drill.</returns>
    public async Task<bool> PassAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
            _opening ??= Task.Run(WatchAsync, CancellationToken.None);
        await _opening.WaitAsync(cancellationToken).ConfigureAwait(false);
        return _wasDrill;
    }

    public void Dispose() => _disposed.Cancel();

    /// <summary>A failed read is repeated. Only lasting failures are logged, because a cluster starts without a quorum.</summary>
    private async Task WatchAsync()
    {
        await Detached.FromCaller();
        var quietSince = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                await IsDrillAsync();
                quietSince = Stopwatch.GetTimestamp();
            }
            catch (Exception exception)
            {
                _disposed.Token.ThrowIfCancellationRequested();
                if (Stopwatch.GetElapsedTime(quietSince) >= WarningPause && services.GetService<ILogger<DrillGate>>() is { } logger)
                {
                    LogUnknown(logger, exception);
                    quietSince = Stopwatch.GetTimestamp();
                }
            }
            if (_isOpen)
                return;
            await Task.Delay(_wasDrill ? DrillPause : FailurePause, _disposed.Token);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Background work waits, because this process cannot read whether the cluster is a restore drill. Check 'actors status'."
    )]
    private static partial void LogUnknown(ILogger logger, Exception exception);
}
