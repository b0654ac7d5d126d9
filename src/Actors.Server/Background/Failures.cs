using System.Collections.Concurrent;
using Actors.Infrastructure;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Background;

/// <summary>The latest of some failures in a row.</summary>
/// <param name="Subject">What fails.</param>
/// <param name="Reason">Why.</param>
/// <param name="Remedy">Null if all reasons have the same one.</param>
/// <param name="At">Its timestamp.</param>
/// <param name="Since">That of the first one.</param>
/// <param name="Count">How many there are.</param>
/// <param name="IsNews">Whether the one before had another reason.</param>
internal sealed record Failure(string Subject, string Reason, string? Remedy, long At, long Since, int Count = 1, bool IsNews = true);

/// <summary>Remembers what fails, and since when, until it succeeds.</summary>
/// <param name="log">Gets each failure.</param>
/// <param name="logger">Gets the stack traces of bugs.</param>
internal sealed class Failures(TimeProvider time, Action<Failure>? log = null, ILogger? logger = null)
{
    /// <summary>Work that needs other nodes fails for a while when they restart.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromMinutes(5);

    private readonly ConcurrentDictionary<string, Failure> _failing = new();

    public BugLog Bugs { get; } = new(logger ?? NullLogger.Instance, time);

    public ICollection<string> Subjects => _failing.Keys;

    public Failure? Find(string subject) => _failing.GetValueOrDefault(subject);

    public Failure Add(string subject, string reason, string? remedy = null)
    {
        var now = time.GetTimestamp();
        var first = new Failure(subject, reason, remedy, now, now);
        var failure = _failing.AddOrUpdate(subject, first, (_, last) =>
            first with
            {
                Since = last.Since,
                Count = last.Count + 1,
                IsNews = last.Reason != reason,
            }
        );
        log?.Invoke(failure);
        return failure;
    }

    /// <summary>Earlier failures no longer count: the work has succeeded, or another silo does it.</summary>
    public void Forget(string subject) => _failing.TryRemove(subject, out _);

    /// <summary>Notes how work ends that no <see cref="Runner"/> runs, and throws what it throws.</summary>
    /// <param name="subject">What it is for.</param>
    /// <param name="failureOf">Why its result is a failure; null if it is none.</param>
    /// <param name="cancellationToken">Once it is cancelled, an exception is no failure.</param>
    public async Task<T> WatchAsync<T>(string subject, Func<Task<T>> work, Func<T, string?>? failureOf, CancellationToken cancellationToken)
    {
        try
        {
            var result = await work();
            Note(subject, failureOf?.Invoke(result));
            return result;
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            Bugs.Note(subject, exception);
            Add(subject, exception.Message);
            throw;
        }
    }

    /// <summary>Adds a failure, or forgets the subject if there is no reason.</summary>
    public void Note(string subject, string? reason)
    {
        if (reason is null)
            Forget(subject);
        else
            Add(subject, reason);
    }

    /// <summary>A problem for each subject that has failed for so long.</summary>
    public IReadOnlyList<Finding> Lasting(TimeSpan gracePeriod, Func<Failure, Finding> describe) =>
        [
            .. from failure in _failing.Values
            let age = time.GetElapsedTime(failure.Since)
            where age >= gracePeriod
            select describe(failure) with
            {
                Since = time.GetUtcNow() - age,
            },
        ];
}
