using System.Text.Json;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Data;
using Actors.Server.Declarations;
using Actors.Server.Features;
using Actors.Server.Node;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Feeds;

/// <summary>Carries out the calls of <see cref="IStateFeeds"/> and of the tool.</summary>
internal sealed class StateFeeds(
    FeedNodes nodes,
    FeatureSilos features,
    SiloRegisters silo,
    GrainLogs logs,
    ClusterTimeline timeline,
    [OwnClock] TimeProvider time
)
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2),
        Pause = TimeSpan.FromMilliseconds(100);

    public static void Add(IServiceCollection services)
    {
        services.AddSiloService<IFeedService, FeedService>();
        services.AddSingleton<FeedNodes>();
        services.AddSingleton<FeedReader>();
        services.AddSingleton<FeedSelections>();
        services.AddSingleton<RenameEffects>(static services =>
            async (rename, token) =>
                [
                    .. (await services.GetRequiredService<StateFeeds>().ListAsync(token))
                        .Select(feed => FeedSelections.EffectOf(rename, feed))
                        .OfType<string>(),
                ]
        );
        services.AddSingleton<RunningFeeds>();
        services.AddSingleton<StateFeeds>();
        services.AddSingleton<IProblemSource, FeedProblems>();
        services.Declare(static services =>
            [
                .. from feed in services.GetServices<FeedDefinition>()
                select Feature.Of(
                    FeatureKinds.Feed,
                    feed.Name,
                    (FeedDefinition.Setting, FeedDefinition.Describe(FeedDefinition.SelectionOf(feed.Query)))
                ),
            ]
        );
    }

    public async Task<IReadOnlyList<FeedStatus>> ListAsync(CancellationToken cancellationToken = default)
    {
        var silos = await SilosAsync(cancellationToken);
        return await ListAsync((await StoredAsync(cancellationToken)).Union(silos.Select(feed => feed.Key)), silos, cancellationToken);
    }

    /// <summary>The feeds that no running silo has.</summary>
    public async Task<IReadOnlyList<FeedStatus>> ListOrphansAsync(CancellationToken cancellationToken) =>
        await StoredAsync(cancellationToken) is [_, ..] stored && await SilosAsync(cancellationToken) is var silos
            ? await ListAsync(stored.Where(name => !silos.Contains(name)), silos, cancellationToken)
            : [];

    public Task PauseAsync(string feed, CancellationToken cancellationToken = default) =>
        ChangeAsync(feed, static record => record with { IsPaused = true }, cancellationToken);

    public Task ResumeAsync(string feed, CancellationToken cancellationToken = default) =>
        ChangeAsync(feed, static record => record with { IsPaused = false }, cancellationToken);

    public Task RebuildAsync(string feed, CancellationToken cancellationToken = default) =>
        ChangeAsync(feed, static record => record with { Place = record.Place?.Listing(record.Reserved + 1) }, cancellationToken);

    public Task AdoptAsync(string feed, CancellationToken cancellationToken = default) =>
        ChangeAsync(feed, static record => record with { Adopts = true }, cancellationToken);

    public async Task RemoveAsync(string feed, CancellationToken cancellationToken = default)
    {
        if ((await SilosAsync(cancellationToken))[feed].FirstOrDefault() is { } running)
            throw new InvalidOperationException($"Silo '{running.Name}' has feed '{feed}'. Remove it from the code first.").Expected();
        await ChangeAsync(feed, static _ => null, cancellationToken);
        await nodes.DropAsync(
            (await silo.Inspector.GetNodesAsync(cancellationToken)).Where(node => node.Answers).Select(node => node.Node),
            FeedDefinition.Prefix + feed
        );
    }

    /// <summary>Waits for some seconds until a feed has passed the writes that were confirmed some time ago.</summary>
    public Task<FeedProgress> AwaitAsync(string feed, TimeSpan waited, CancellationToken cancellationToken) =>
        AwaitAsync(feed, waited, grain: null, cancellationToken);

    private async Task<FeedProgress> AwaitAsync(string feed, TimeSpan waited, string? grain, CancellationToken cancellationToken)
    {
        FeedDefinition.RequireName(feed);
        return await FindAsync(feed, await SilosAsync(cancellationToken), waited, grain, cancellationToken) ?? throw Unknown(feed);
    }

    /// <summary>Lets all feeds pass on the erasures so far, and returns those that have not. Their records may have the ids too.</summary>
    public async Task<IReadOnlyList<FeedStatus>> FindUnerasedAsync(CancellationToken cancellationToken)
    {
        var feeds = await Task.WhenAll(
            (await StoredAsync(cancellationToken)).Select(async name =>
            {
                var began = time.GetTimestamp();
                FeedProgress? feed;
                while (
                    (feed = await FindAsync(name, await SilosAsync(cancellationToken), time.GetElapsedTime(began), null, cancellationToken))
                        is { HasPassed: false }
                    && time.GetElapsedTime(began) < AnswerTimeout
                )
                    await Task.Delay(Pause, time, cancellationToken);
                await new FeedLog(logs, name).TrimAsync(cancellationToken);
                return feed is { HasPassed: true, OwesRemoval: false } && !feed.Status.SetAside.Any(state => state.IsDeleted)
                    ? null
                    : feed?.Status;
            })
        );
        return [.. feeds.OfType<FeedStatus>()];
    }

    private static ArgumentException Unknown(string feed) =>
        new ArgumentException($"The cluster has no feed '{feed}'. 'actors feed list' shows its feeds.").Expected();

    public async Task WaitAsync(string feed, string? grain, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        while (
            await AwaitAsync(feed, time.GetElapsedTime(began), grain, cancellationToken) is var (status, hasPassed)
            && (!hasPassed || status.SetAside.Any(state => state.Grain == (grain ?? state.Grain)))
        )
            await Task.Delay(Pause, time, cancellationToken);
    }

    private async Task ChangeAsync(string feed, Func<FeedRecord, FeedRecord?> change, CancellationToken cancellationToken)
    {
        FeedDefinition.RequireName(feed);
        var (log, isDeclared) = (new FeedLog(logs, feed), (await SilosAsync(cancellationToken)).Contains(feed));
        await log.ChangeAsync(record => !log.Exists && !isDeclared ? throw Unknown(feed) : change(record), cancellationToken);
    }

    private async Task<IReadOnlyList<FeedStatus>> ListAsync(
        IEnumerable<string> names,
        ILookup<string, RunningSilo> silos,
        CancellationToken cancellationToken
    )
    {
        var feeds = await Task.WhenAll(
            names.Order(StringComparer.Ordinal).Select(name => FindAsync(name, silos, waited: null, grain: null, cancellationToken))
        );
        return [.. feeds.OfType<FeedProgress>().Select(feed => feed.Status)];
    }

    /// <summary>What its leader says, or else its record; null if there is no such feed.</summary>
    private async Task<FeedProgress?> FindAsync(
        string feed,
        ILookup<string, RunningSilo> silos,
        TimeSpan? waited,
        string? grain,
        CancellationToken cancellationToken
    )
    {
        await foreach (
            var asked in Task.WhenEach(silos[feed].Select(each => AskAsync(each, feed, waited, grain))).WithCancellation(cancellationToken)
        )
            if (await asked is { } json)
                return JsonSerializer.Deserialize(json, OperatorJson.Default.FeedProgress);
        var log = new FeedLog(logs, feed);
        var status = (await log.ReadAsync().WaitAsync(cancellationToken)).ToStatus(feed, FeedPhase.Stopped);
        if (!silos.Contains(feed))
            return log.Exists ? new(status with { Detail = "No running silo has the feed." }, false) : null;
        var reason = await timeline.GlanceAsync() is { IsDrill: true }
            ? "A restore drill runs no feed until 'actors promote'."
            : "No silo has taken over the feed yet.";
        return new(status with { Phase = FeedPhase.Waiting, Detail = reason }, false);
    }

    private async Task<byte[]?> AskAsync(RunningSilo candidate, string feed, TimeSpan? waited, string? grain)
    {
        try
        {
            var answer = nodes.At(candidate.Address).ReportAsync(feed, waited, grain);
            answer.Ignore();
            return await answer.WaitForAnswerAsync(waited is not null ? FeedLeader.WaitMax + AnswerTimeout : AnswerTimeout, time);
        }
        catch (Exception)
        {
            // If it was the leader, another silo follows.
            return null;
        }
    }

    private Task<ILookup<string, RunningSilo>> SilosAsync(CancellationToken cancellationToken) =>
        features.RunningAsync(FeatureKinds.Feed, serviceId: null, cancellationToken);

    /// <summary>The names that have a log, also those of removed feeds.</summary>
    private async Task<List<string>> StoredAsync(CancellationToken cancellationToken)
    {
        var names = new List<string>();
        await foreach (var page in silo.PagesAsync(RangeKind.Heads, KeySpace.Log + FeedLog.Prefix, cancellationToken))
        foreach (var (key, _) in page.Registers)
            if (SlotKey.TryParse(key, out var last))
                names.Add(last.Log[FeedLog.Prefix.Length..]);
        return names;
    }
}
