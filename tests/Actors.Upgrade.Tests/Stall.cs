using Microsoft.Extensions.Logging;

namespace Actors.Upgrade.Tests;

/// <summary>Blocks the thread that logs a text, so that a kill hits a known point. The console gets the text first.</summary>
internal sealed class Stall(string text) : ILoggerProvider, ILogger
{
    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => true;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (formatter(state, exception).Contains(text, StringComparison.Ordinal))
            Thread.Sleep(Timeout.Infinite);
    }

    public void Dispose() { }
}
