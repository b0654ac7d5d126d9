using Actors.Infrastructure;
using Actors.Operations;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Problems;

/// <summary>Asks the sources of one silo. A source that throws or hangs is a problem itself, and harms no other.</summary>
internal sealed partial class SiloProblems
{
    /// <summary>The sources are asked at most so often.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly string _silo;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Lazy<Source[]> _sources;
    private readonly SharedAnswer<ProblemReport> _report;

    /// <param name="silo">The name of the silo.</param>
    /// <param name="sources">Makes them, at the first question.</param>
    /// <param name="timeout">When the token of a source is cancelled. It has half as long again to answer.</param>
    /// <param name="logger">Gets the exceptions of sources.</param>
    public SiloProblems(
        string silo,
        Func<IEnumerable<IProblemSource>> sources,
        TimeSpan timeout,
        TimeProvider time,
        ILogger<SiloProblems> logger
    )
    {
        (_silo, _timeout, _time, _logger) = (silo, timeout, time, logger);
        _sources = new(() => Make(sources), LazyThreadSafetyMode.PublicationOnly);
        _report = new(
            async () => ProblemReport.Of((await Task.WhenAll(_sources.Value.Select(AskAsync))).SelectMany(x => x)),
            Interval,
            time
        );
    }

    public Task<ProblemReport> FindAsync() => _report.GetAsync();

    private static Source[] Make(Func<IEnumerable<IProblemSource>> sources)
    {
        try
        {
            return [.. sources().Select(source => new Source(source))];
        }
        catch (Exception exception)
        {
            // Otherwise the silo would only seem not to answer, and no log would have the cause.
            return [new(new ProblemSources(exception))];
        }
    }

    private async Task<IReadOnlyList<ClusterProblem>> AskAsync(Source source)
    {
        var now = _time.GetUtcNow();
        try
        {
            // A source that hangs gets no second call, so it holds one thread at most.
            if (source.Call is not { IsCompleted: false })
                source.Call = Task.Run(() => CallAsync(source.Part));
            var found = await source.Call.WaitForAnswerAsync(_timeout * 1.5, _time);
            source.Seen = found
                .DistinctBy(KeyOf)
                .ToDictionary(KeyOf, finding => finding.Since ?? source.Seen.GetValueOrDefault(KeyOf(finding), now));
            source.FailsSince = null;
            return [.. found.Select(finding => ProblemReport.ProblemOf(finding, source.Seen[KeyOf(finding)], _silo))];
        }
        catch (Exception exception)
        {
            var part = source.Part.GetType().Name;
            var isLate = exception is TimeoutException or OperationCanceledException;
            if (source.FailsSince is null && !isLate)
                LogFailure(exception, part);
            source.FailsSince ??= now;
            // The message of an exception may have anything of the application.
            var unknown = new Finding(
                ProblemNames.ProblemsUnknown,
                part,
                $"This part of the silo {(isLate ? "does not answer in time" : $"throws {exception.GetType().Name}")}, so the list may "
                    + "lack its problems.",
                "If registers have no quorum, bring the nodes back first. Otherwise read the log of the silo."
            );
            return [ProblemReport.ProblemOf(unknown, source.FailsSince.Value, _silo)];
        }
    }

    private async Task<IReadOnlyList<Finding>> CallAsync(IProblemSource source)
    {
        await Detached.FromCaller();
        using var late = new CancellationTokenSource(_timeout, _time);
        return await source.FindProblemsAsync(late.Token);
    }

    private static (string, string) KeyOf(Finding finding) => (finding.Kind, finding.Subject);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The list of problems lacks those of {Part}, which has failed.")]
    private partial void LogFailure(Exception exception, string part);

    /// <summary>Stands for all sources if one of them cannot be made.</summary>
    private sealed class ProblemSources(Exception failure) : IProblemSource
    {
        public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
            Task.FromException<IReadOnlyList<Finding>>(failure);
    }

    private sealed class Source(IProblemSource part)
    {
        public IProblemSource Part => part;

        public Task<IReadOnlyList<Finding>>? Call { get; set; }

        /// <summary>Since when it has each problem of its last answer.</summary>
        public Dictionary<(string, string), DateTimeOffset> Seen { get; set; } = [];

        public DateTimeOffset? FailsSince { get; set; }
    }
}
