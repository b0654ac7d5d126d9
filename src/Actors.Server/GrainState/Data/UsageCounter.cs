using Actors.Operations;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Node;

namespace Actors.Server.Data;

/// <summary>Tells at once what fills the stores. It counts small stores for each answer. For large ones it gives an estimate, counts in
/// the background, and then gives that count for some time. No count confirms a row, so none writes.</summary>
internal sealed class UsageCounter(SiloRegisters silo, [OwnClock] TimeProvider time) : IDisposable
{
    /// <summary>An answer counts so many pages before it takes samples.</summary>
    private const int ExactPages = 64;

    /// <summary>It ends after so many, also if keys begin in thousands of ways.</summary>
    private const int PagesMax = 512;

    /// <summary>A count is given for so many times its duration, so a page that stays open costs little.</summary>
    private const int KeptForDurations = 20;

    private static readonly TimeSpan KeptForMin = TimeSpan.FromMinutes(10),
        RetryAfter = TimeSpan.FromMinutes(1);

    private readonly CancellationTokenSource _disposed = new();
    private readonly Lock _lock = new();
    private volatile Running? _running;
    private Ended? _last;

    /// <inheritdoc cref="IStoredData.GetUsageAsync"/>
    public async Task<Usage> GetAsync(bool recount, CancellationToken cancellationToken)
    {
        var usage = Last?.Usage ?? _running?.Meanwhile ?? await EstimateAsync(cancellationToken);
        lock (_lock)
        {
            if (usage.Basis is UsageBasis.Count)
                return usage;
            if (_running is null && (recount || Last is null))
            {
                var count = new UsageCount();
                _running = new(count, usage);
                _ = Task.Run(() => CountAsync(count), CancellationToken.None);
            }
            // A count may have ended meanwhile.
            return (Last?.Usage ?? usage) with { Counting = _running?.Count.Rows, Failure = _running is null ? Last?.Failure : null };
        }
    }

    public void Dispose() => _disposed.Cancel();

    private Ended? Last => Volatile.Read(ref _last) is { } last && time.GetElapsedTime(last.At) < last.KeptFor ? last : null;

    private async Task<Usage> EstimateAsync(CancellationToken cancellationToken)
    {
        var (count, at, isExact) = (new UsageCount(), time.GetUtcNow(), true);
        var samples = new UsageSamples(silo.Registers, cancellationToken);
        RegisterKey? after = null;
        for (var pages = 1; ; pages++)
        {
            var page = await samples.ReadAsync("", after);
            count.Add(page.Registers);
            if (page.Upto is not { } upto)
                return count.End(isExact ? UsageBasis.Count : UsageBasis.Estimate, at);
            if (pages >= PagesMax)
            {
                count.AddUncounted(page.Registers, Math.Max(0, UsageSamples.WeightOf(page) - 1));
                return count.End(UsageBasis.Estimate, at);
            }
            after = upto;
            if (pages < ExactPages)
                continue;
            if (await samples.AddAsync(UsageKey.RunOf(upto), upto, count.Add) is { } past)
                (after, isExact) = (past, false);
            else if (await samples.AddAsync(UsageKey.InitialOf(upto), upto, count.AddUncounted) is { } beyond)
                (after, isExact) = (beyond, false);
        }
    }

    private async Task CountAsync(UsageCount count)
    {
        await Detached.FromCaller();
        var (at, started) = (time.GetUtcNow(), time.GetTimestamp());
        Ended ended;
        try
        {
            await foreach (var page in silo.PagesAsync(RangeKind.Rows, "", _disposed.Token))
                count.Add(page.Registers);
            var keptFor = KeptForDurations * time.GetElapsedTime(started);
            ended = new(count.End(UsageBasis.EarlierCount, at), null, time.GetTimestamp(), keptFor > KeptForMin ? keptFor : KeptForMin);
        }
        catch (Exception exception)
        {
            ended = new(null, exception.Message, time.GetTimestamp(), RetryAfter);
        }
        lock (_lock)
            (_last, _running) = (ended, null);
    }

    /// <summary>A count, and the answer that is given until it ends.</summary>
    private sealed record Running(UsageCount Count, Usage Meanwhile);

    /// <summary>The result of a count, or why it has none; when it has ended, and for how long that holds.</summary>
    private sealed record Ended(Usage? Usage, string? Failure, long At, TimeSpan KeptFor);
}
