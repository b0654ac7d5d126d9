using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Operator;

/// <summary>The latest lines of this library in the log, and all errors, for a <see cref="SupportReport"/>.</summary>
internal sealed class RecentLines([OwnClock] TimeProvider time) : ILoggerProvider
{
    private const int LinesMax = 500;

    private readonly ConcurrentQueue<string> _lines = [];

    /// <summary>The lines, the oldest first.</summary>
    public IReadOnlyList<string> All => [.. _lines];

    /// <summary>Adds it to a silo. What the application logs is its own affair.</summary>
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<RecentLines>();
        services.AddSingleton<ILoggerProvider>(provider => provider.GetRequiredService<RecentLines>());
        services.AddLogging(logging =>
            logging.AddFilter<RecentLines>(
                (category, level) =>
                    level >= (category?.StartsWith("Actors.", StringComparison.Ordinal) == true ? LogLevel.Information : LogLevel.Error)
            )
        );
    }

    public ILogger CreateLogger(string categoryName) => new Category(categoryName, this);

    public void Dispose() { }

    private void Add(string line)
    {
        _lines.Enqueue(line);
        while (_lines.Count > LinesMax)
            _lines.TryDequeue(out _);
    }

    private sealed class Category(string name, RecentLines lines) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => lines.Add($"{lines.Now:O} {logLevel} {name}: {formatter(state, exception)}{(exception is null ? "" : $" {exception}")}");
    }

    private DateTimeOffset Now => time.GetUtcNow();
}
