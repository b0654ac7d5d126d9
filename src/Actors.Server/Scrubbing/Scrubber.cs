using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Scrubbing;

/// <summary>Scrubs the stores of a node after its start and within <see cref="WriteOnceOptions.ScrubWithin"/>, and lists a problem if
/// the scrub is late.</summary>
internal sealed partial class Scrubber(
    IOptions<WriteOnceOptions> options,
    IOptions<SiloOptions> silo,
    [OwnClock] TimeProvider time,
    Scheduler scheduler,
    JobHost host,
    ILogger<Scrubber> logger,
    IServiceProvider services
) : ServingWork(host, Subject), IProblemSource
{
    private const string Subject = "scrubbing";

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5),
        GraceMax = TimeSpan.FromHours(1);

    private readonly long _started = time.GetTimestamp();
    private readonly Failures _failures = new(
        time,
        failure => LogFailure(logger, failure.IsNews ? LogLevel.Warning : LogLevel.Debug, failure.Reason),
        logger
    );

    // Null until the work begins. A silo may lack our membership, the registers, or as a guest both.
    private MembershipHost? _membership;
    private RegisterHost? _registers;
    private RocksDbRegisterStore[] _stores = [];
    private ScrubTurn? _turn;

    private TimeSpan Within => options.Value.ScrubWithin;

    private IReadOnlyList<string> Nodes => _registers?.Nodes ?? _membership!.Cluster.Nodes;

    private DateTimeOffset? VerifiedAt => _stores.Select(store => store.Verification.VerifiedAt).Order().FirstOrDefault();

    private string? Damage => _stores.Select(store => store.Damage).FirstOrDefault(damage => damage is not null);

    public static void Add(IServiceCollection services)
    {
        if (services.Any(service => service.ServiceType == typeof(Scrubber)))
            return;
        services.TryAddSingleton<JobHost>();
        services.AddSingleton<Scrubber>();
        services.AddHostedService(static services => services.GetRequiredService<Scrubber>());
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<Scrubber>());
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(_stores is not [] && Damage is null && IsOverdue() ? [Overdue()] : []);

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _membership = services.GetService<ISiloMembership>() as MembershipHost;
        _stores = [.. new[] { _membership?.Store.Files, services.GetService<NodeStore>()?.Files }.OfType<RocksDbRegisterStore>()];
        if (_stores is [])
            return Task.CompletedTask;
        _registers = services.GetService<RegisterHost>() is { IsRunning: true } running ? running : null;
        var turn = _turn = new ScrubTurn(AskPeersAsync, time);
        _membership?.Reporter.FindScrub = () => new(VerifiedAt, turn.IsClaimed);
        _registers?.Node.Metrics?.FindVerifiedAt = () => VerifiedAt;
        var routine = new Routine(Subject, _failures, PassAsync)
        {
            First = Pause,
            Check = Pause,
            Retry = failures => Pause * Math.Min(failures, 100),
        };
        return scheduler.Until(stoppingToken).RunAsync(routine);
    }

    /// <summary>Scrubs once, after the host has started.</summary>
    public async Task<PassResult> PassAsync(CancellationToken stopping)
    {
        var turn = _turn!;
        if (Damage is { } known)
            return new PassResult.Failed(known);
        try
        {
            await turn.WaitAsync(closesStore: false, stopping);
            using var job = scheduler.Begin(Subject, JobPriority.Low);
            var steps = 0L;
            // All nodes must have their turns within half of the period.
            job.UrgentAfter = Within / 4 / Math.Max(1, Nodes.Count);
            job.Progress = () => turn.WaitsBecause ?? $"{Amounts.Of(steps, "page")} verified";
            // A store ends its scrub when it closes.
            foreach (var store in _stores)
                await store.Verification.ScrubAsync(time.GetUtcNow(), PermitAsync).WaitAsync(stopping);
            // The other half is for the wait and the scrub itself. Even a long scrub leaves time to the other nodes.
            return new PassResult.Done(job.Elapsed is var took && took < Within / 4 ? (Within / 2) - took : Within / 4);

            async Task PermitAsync(bool closesStore, CancellationToken closing)
            {
                steps++;
                await job.RestAsync(0, closing);
                await turn.WaitAsync(closesStore, closing);
                job.BeginStep();
            }
        }
        catch (Exception) when (Damage is { } damage)
        {
            return new PassResult.Failed(damage);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Claims travel with our membership. They are read before the votes, because a node releases its claim only after it has
    /// closed a damaged store.</summary>
    private async Task<IReadOnlyList<ScrubPeer>> AskPeersAsync(CancellationToken cancellationToken)
    {
        var described = _membership is null ? null : await _membership.Reporter.DescribeAllAsync(cancellationToken);
        var views = _registers is null
            ? null
            : await services.GetRequiredService<SiloRegisters>().Inspector.GetNodesAsync(cancellationToken);
        var sound = ProbeVerdict.SoundAmong(described ?? []).ToList();
        return
        [
            .. from name in Nodes
            where name != silo.Value.SiloName
            let peer = described?.FirstOrDefault(answer => answer.Node == name)
            let isMember = described is null || (sound.Contains(name) && peer is { HasInherited: true, IsLeaving: false })
            let votes = views?.Any(view => view is { Answers: true, Problem: null } && view.Node == name) != false
            select new ScrubPeer(name, isMember && votes, peer?.Details?.Scrub?.ClaimsTurn == true),
        ];
    }

    /// <summary>A node that was down gets some time for the scrub that it has missed.</summary>
    private bool IsOverdue() =>
        time.GetElapsedTime(_started) is var running
        && ((time.GetUtcNow() - VerifiedAt) ?? running) > Within
        && (running > Within || running > GraceMax);

    private Finding Overdue() =>
        new(
            ProblemNames.ScrubOverdue,
            silo.Value.SiloName,
            $"The node has not verified its checksums within {nameof(WriteOnceOptions.ScrubWithin)}, {Within}. "
                + (_turn?.WaitsBecause ?? _failures.Find(Subject)?.Reason ?? "The scrub has not finished yet."),
            $"Fix the cause. If all scrubs together take over half of that time, raise {nameof(WriteOnceOptions.ScrubWithin)}."
        );

    [LoggerMessage(Message = "The scrub of this node's stores has failed. {Problem}")]
    private static partial void LogFailure(ILogger logger, LogLevel level, string problem);
}
