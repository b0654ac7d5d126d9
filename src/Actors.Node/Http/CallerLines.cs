using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Node.Http;

/// <summary>Keeps callers from filling the log: ASP.NET Core gets one line every 10 s for each kind of warning or error. What is below a
/// warning is logged only if an operator asks for it, and then whole.</summary>
/// <param name="all">The loggers of the process.</param>
/// <param name="time">The clock.</param>
internal sealed class CallerLines(LoggerFactory all, TimeProvider time) : ILoggerFactory
{
    private const string Framework = "Microsoft.AspNetCore.";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<(string Category, int Id), long> _said = [];

    /// <summary>Has all loggers of a process come from here.</summary>
    public static void AddTo(IServiceCollection services)
    {
        services.AddSingleton<LoggerFactory>();
        services.Replace(ServiceDescriptor.Singleton<ILoggerFactory, CallerLines>());
    }

    public ILogger CreateLogger(string categoryName)
    {
        var logger = all.CreateLogger(categoryName);
        return categoryName.StartsWith(Framework, StringComparison.Ordinal) ? new Rare(logger, categoryName, this) : logger;
    }

    public void AddProvider(ILoggerProvider provider) => all.AddProvider(provider);

    public void Dispose() => all.Dispose();

    private bool IsDue((string, int) kind) =>
        _said.TryGetValue(kind, out var at)
            ? time.GetElapsedTime(at) >= Interval && _said.TryUpdate(kind, time.GetTimestamp(), at)
            : _said.TryAdd(kind, time.GetTimestamp());

    private sealed class Rare(ILogger logger, string category, CallerLines lines) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => logger.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logger.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (logLevel < LogLevel.Warning || (logger.IsEnabled(logLevel) && lines.IsDue((category, eventId.Id))))
                logger.Log(logLevel, eventId, state, exception, formatter);
        }
    }
}
