using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Actors.Runtime;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Sharing;

/// <summary>The active silos, as far as this one knows what they are.</summary>
/// <param name="Silos">Each has its manifest.</param>
/// <param name="IsComplete">Whether these are all, and this silo is among them.</param>
internal sealed record SiloView(IReadOnlyList<RunningSilo> Silos, bool IsComplete)
{
    /// <summary>The feature of each silo that has it for a service.</summary>
    public IEnumerable<Feature> FeaturesOf(string serviceId, string kind, string name) =>
        Silos.Select(silo => silo.Find(serviceId, kind, name)).OfType<Feature>();
}

/// <summary>What decides whether a silo takes a share of some work.</summary>
internal static class RunningSilos
{
    /// <summary>Null if the silo lacks the feature, has it for another service, or declares nothing.</summary>
    public static Feature? Find(this RunningSilo silo, string serviceId, string kind, string name = "") =>
        silo.Declaration?.ServiceId == serviceId ? silo.Declaration.Find(kind, name) : null;

    /// <summary>Whether Orleans can place a grain of a type there.</summary>
    public static bool CanHost(this RunningSilo silo, GrainType type) => silo.Manifest!.HasClass($"{type}");
}

/// <summary>Follows the membership for the features that share work among silos, from its first use on. A silo that joins counts once it
/// has told what it is.</summary>
/// <param name="services">Those of the silo. The silo needs some of these features, so its own parts are looked up later.</param>
/// <param name="logger">For operators.</param>
internal sealed partial class KnownSilos(IServiceProvider services, [OwnClock] TimeProvider time, ILogger<KnownSilos> logger) : IDisposable
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5),
        Pause = TimeSpan.FromMilliseconds(200),
        SilenceMax = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _complete = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Null for a silo that has not answered.</summary>
    private readonly Dictionary<SiloAddress, RunningSilo?> _active = [];
    private volatile SiloView _view = new([], IsComplete: false);
    private Action<SiloView>? _followers;
    private int _hasBegun;

    public SiloView Current
    {
        get
        {
            if (Interlocked.Exchange(ref _hasBegun, 1) == 0)
                Begin(FollowMembersAsync);
            return _view;
        }
    }

    /// <summary>Completes when the view has been complete once, and after some seconds at the latest.</summary>
    public Task Ready => field ??= WaitAsync();

    /// <summary>Calls back with the present view, and with each later one. The calls do not overlap, and must not block.</summary>
    public void Follow(Action<SiloView> follower)
    {
        lock (_lock)
        {
            _followers += follower;
            follower(Current);
        }
    }

    public void Dispose() => _stopping.Cancel();

    private async Task WaitAsync()
    {
        if (!Current.IsComplete)
            await _complete.Task.WaitAsync(WaitMax, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void Begin(Func<Task> loop) =>
        Detached.Run(() => RestartingLoop.RunAsync(loop, logger.RestartsOf("the list of silos"), _stopping.Token));

    private async Task FollowMembersAsync()
    {
        var isRestarted = _active.Count > 0;
        var updates = services.GetRequiredService<IClusterMembershipService>().MembershipUpdates;
        await foreach (var snapshot in updates.WithCancellation(_stopping.Token))
            lock (_lock)
            {
                var gone = _active.Keys.Where(silo => snapshot.GetSiloStatus(silo) != SiloStatus.Active).ToList();
                var joined = snapshot
                    .Members.Values.Where(each => each.Status == SiloStatus.Active && !_active.ContainsKey(each.SiloAddress))
                    .ToList();
                gone.ForEach(silo => _active.Remove(silo));
                foreach (var member in joined)
                {
                    // In this order, so that a restart finds no silo that is listed and never asked.
                    Begin(() => LearnAsync(member));
                    _active[member.SiloAddress] = null;
                }
                if (isRestarted || gone.Count + joined.Count > 0)
                    Publish();
                isRestarted = false;
            }
    }

    /// <summary>One silo that never tells must not keep the others from their work. It counts as one that declares nothing.</summary>
    private async Task LearnAsync(ClusterMember member)
    {
        var (silos, began, isSilent) = (services.GetRequiredService<DeclaredSilos>(), time.GetTimestamp(), false);
        var manifests = services.GetRequiredService<IClusterManifestProvider>();
        for (; IsActive(member.SiloAddress); await Task.Delay(isSilent ? SilenceMax : Pause, time, _stopping.Token))
        {
            var silo = await silos.FindAsync(member, WaitMax, _stopping.Token);
            if (silo.HasAnswered)
            {
                Note(silo);
                return;
            }
            if (isSilent || time.GetElapsedTime(began) < SilenceMax || !manifests.Current.Silos.TryGetValue(silo.Address, out var manifest))
                continue;
            LogSilent(silo.Name, silo.Address);
            Note(silo with { Manifest = manifest });
            isSilent = true;
        }
    }

    private bool IsActive(SiloAddress silo)
    {
        lock (_lock)
            return _active.ContainsKey(silo);
    }

    private void Note(RunningSilo silo)
    {
        lock (_lock)
            if (_active.ContainsKey(silo.Address))
            {
                _active[silo.Address] = silo;
                Publish();
            }
    }

    private void Publish()
    {
        var own = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        var view = _view = new(
            [.. _active.Values.OfType<RunningSilo>().OrderBy(static silo => silo.Address)],
            _active.ContainsKey(own) && !_active.ContainsValue(null)
        );
        foreach (var follower in Delegate.EnumerateInvocationList(_followers))
            try
            {
                follower(view);
            }
            catch (Exception exception)
            {
                LogNotShared(exception);
            }
        if (view.IsComplete)
            _complete.TrySetResult();
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Silo {Name} ({Silo}) has not reported its features. Until it does, the other silos share their work without knowing "
            + "them."
    )]
    private partial void LogSilent(string name, SiloAddress silo);

    [LoggerMessage(Level = LogLevel.Error, Message = "The silos have changed, and a feature could not rebalance its work.")]
    private partial void LogNotShared(Exception exception);
}
