using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Operator;

/// <summary>The latest lines of this library in the log, and the errors of Orleans, for a <see cref="SupportReport"/>. That goes to
/// strangers, so it has nothing that the application logs or throws.</summary>
internal sealed partial class RecentLines([OwnClock] TimeProvider time) : ILoggerProvider
{
    private const int LinesMax = 500;

    private readonly ConcurrentQueue<string> _lines = [];

    /// <summary>How much of the lines of a category is kept.</summary>
    private enum Kept
    {
        /// <summary>The whole text.</summary>
        Text,

        /// <summary>The text without the arguments that the application may have filled.</summary>
        Template,

        /// <summary>Only the name of the event, and only of errors.</summary>
        Event,
    }

    /// <summary>The lines, the oldest first.</summary>
    public IReadOnlyList<string> All => [.. _lines];

    private DateTimeOffset Now => time.GetUtcNow();

    /// <summary>Adds it to a silo.</summary>
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<RecentLines>();
        services.AddSingleton<ILoggerProvider>(provider => provider.GetRequiredService<RecentLines>());
        services.AddLogging(logging => logging.AddFilter<RecentLines>(category: null, LogLevel.Information));
    }

    /// <summary>The namespaces of an application may begin with "Actors" too.</summary>
    public ILogger CreateLogger(string categoryName) =>
        categoryName.Split('.') switch
        {
            ["Actors", "GrainState" or "Log" or "Journaling" or "Scheduling" or "Streaming" or "Feeds", _, ..]
            or ["Actors", "Server", "Feeds" or "Leaving" or "Singletons" or "Reminders" or "Settings" or "Data" or "GrainState", ..] =>
                new Category(categoryName, Kept.Template, this),
            ["Actors", "Server" or "Runtime" or "Storage" or "ClusterClient" or "Node" or "Providers" or "Settings", _, ..] => new Category(
                categoryName,
                Kept.Text,
                this
            ),
            ["Orleans", ..] => new Category(categoryName, Kept.Event, this),
            _ => NullLogger.Instance,
        };

    public void Dispose() { }

    private void Add(string line)
    {
        _lines.Enqueue(line);
        while (_lines.Count > LinesMax)
            _lines.TryDequeue(out _);
    }

    /// <summary>Numbers, times, and the names that the program has given to its parts are filled in.</summary>
    private static string TemplateOf(object? state)
    {
        var arguments = (state as IEnumerable<KeyValuePair<string, object?>> ?? []).ToLookup(each => each.Key, each => each.Value);
        return Placeholder()
            .Replace($"{arguments["{OriginalFormat}"].FirstOrDefault()}", found =>
                (found.Groups[1].Value, arguments[found.Groups[1].Value].FirstOrDefault()) switch
                {
                    (_, (int or long or double or TimeSpan or DateTime or DateTimeOffset) and var value) => $"{value}",
                    ("Node" or "Silo" or "Feed" or "Schedule" or "Provider" or "Queue", var name) => $"{name}",
                    _ => found.Value,
                }
            );
    }

    /// <summary>A line with the types and stacks of its exceptions. Their messages stay only if they come from below the application's
    /// data.</summary>
    private static string With(string text, Exception? exception)
    {
        var (stacks, foreign) = ("", new List<string>());
        for (var each = exception; each is not null; each = each.InnerException)
        {
            var isOwn =
                each is InvariantException or RegisterException or SocketException
                || each.Source is "Actors.Protocol" or "Actors.Runtime" or "Actors.Storage.RocksDb";
            if (!isOwn && each.Message.Length > 0)
                foreign.Add(each.Message);
            stacks += $" {each.GetType()}{(isOwn ? $": {each.Message}" : "")}\n{each.StackTrace}";
        }
        return foreign.Aggregate(text + stacks, (line, message) => line.Replace(message, "(left out)", StringComparison.Ordinal));
    }

    [GeneratedRegex(@"\{(\w+)[^}]*\}")]
    private static partial Regex Placeholder();

    private sealed class Category(string name, Kept kept, RecentLines lines) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= (kept is Kept.Event ? LogLevel.Error : LogLevel.Information);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (!IsEnabled(logLevel))
                return;
            var text = kept switch
            {
                Kept.Text => formatter(state, exception),
                Kept.Template => TemplateOf(state),
                _ => $"{eventId}",
            };
            lines.Add($"{lines.Now:O} {logLevel} {name}: {With(text, exception)}");
        }
    }
}
