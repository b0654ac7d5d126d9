using Actors.Runtime;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Settings;

/// <summary>Tells a <see cref="SettingsStart"/> how the host fares, and the log if it has fallen back.</summary>
internal sealed partial class HostStart(
    SettingsStart start,
    IServiceProvider services,
    IHostApplicationLifetime lifetime,
    [OwnClock] TimeProvider time,
    ILoggerFactory loggers
) : IDisposable
{
    /// <summary>The host does not wait for background services. So a failure this soon after its start is one of the start.</summary>
    private static readonly TimeSpan Probation = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.SettingsStart);
    private ITimer? _probation;
    private bool _hasBegun,
        _isOver;

    /// <param name="hasCopy">Whether the host uses the settings of the copy.</param>
    public void OnStarting(bool hasCopy)
    {
        _hasBegun = true;
        if (!hasCopy)
        {
            End();
            return;
        }
        start.Begin();
        if (start.FallsBackBecause is { } problem)
            LogFallback(start.Copy.Prefix, problem, SettingProblems.Some(start.Differences), $"{start.Notes}");
        lifetime.ApplicationStopping.Register(OnStopping);
    }

    public void OnStarted()
    {
        if (_isOver)
            return;
        start.Succeed();
        _probation = Detached.Timer(time, End, Probation, Timeout.InfiniteTimeSpan);
    }

    /// <summary>An exception that ends the process comes after this.</summary>
    public void Dispose()
    {
        // Before any service starts, a host only makes them and validates options.
        if (_probation is null && !_isOver)
            start.Fail("The host did not start.", isFailure: !_hasBegun);
        _isOver = true;
    }

    private void OnStopping()
    {
        if (_isOver)
            return;
        var failure = services
            .GetServices<IHostedService>()
            .Select(service => (service as BackgroundService)?.ExecuteTask?.Exception)
            .FirstOrDefault(exception => exception is not null);
        if (failure is not null)
            start.Fail(failure);
        if (failure is not null || _probation is not null)
            End();
    }

    private void End()
    {
        _isOver = true;
        start.End();
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This process falls back to the last settings of '{Prefix}' with which a start succeeded, and gets the present ones "
            + "once it runs. A start with newer settings failed: \"{Problem}\" They differ in: {Names}. Correct them in the map. If "
            + "they were not the cause, delete '{Notes}' and start the process again."
    )]
    private partial void LogFallback(string prefix, string problem, string names, string notes);
}
