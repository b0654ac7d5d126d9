using System.Collections.Concurrent;

namespace Actors.Torture.Races;

/// <summary>Counts the results of a race, from any thread.</summary>
internal sealed class RaceTally
{
    private const int DisagreementsKeptMax = 10;

    private readonly ConcurrentQueue<Disagreement> _disagreements = new();
    private long _decided;
    private long _won;
    private long _wonFast;
    private long _unanswered;
    private long _confirmed;
    private long _disagreed;
    private string? _firstFailure;

    public Latencies Latencies { get; } = new();

    /// <summary>Registers whose value at least one caller learned.</summary>
    public long Decided => _decided;

    /// <summary>Registers whose winner was told that it won.</summary>
    public long Won => _won;

    /// <summary>The part of <see cref="Won"/> that needed no classic round.</summary>
    public long WonFast => _wonFast;

    /// <summary>Calls that ended without a quorum or with an unknown outcome.</summary>
    public long Unanswered => _unanswered;

    /// <summary>Registers whose value a later read returned.</summary>
    public long Confirmed => _confirmed;

    public long Disagreed => _disagreed;

    /// <summary>The first of them.</summary>
    public IReadOnlyList<Disagreement> Disagreements => [.. _disagreements.Take(DisagreementsKeptMax)];

    /// <summary>The first exception that a call ended with.</summary>
    public string? FirstFailure => _firstFailure;

    public void OnDecided() => Interlocked.Increment(ref _decided);

    public void OnWon(bool fast)
    {
        Interlocked.Increment(ref _won);
        if (fast)
            Interlocked.Increment(ref _wonFast);
    }

    public void OnUnanswered() => Interlocked.Increment(ref _unanswered);

    public void OnConfirmed() => Interlocked.Increment(ref _confirmed);

    public void OnFailure(Exception exception) =>
        Interlocked.CompareExchange(ref _firstFailure, $"{exception.GetType().Name}: {exception.Message.ReplaceLineEndings(" ")}", null);

    public void OnDisagreement(Disagreement disagreement)
    {
        if (Interlocked.Increment(ref _disagreed) <= DisagreementsKeptMax)
            _disagreements.Enqueue(disagreement);
    }
}
