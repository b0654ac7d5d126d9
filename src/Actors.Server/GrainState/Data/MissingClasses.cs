using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Metadata;

namespace Actors.Server.Data;

/// <summary>Lists the grain types that have states or reminders, and no class on any silo. Each silo notes when a class leaves. The first
/// node counts, and only while something shows the list. While only servers run, no class is missed: the application is stopped.</summary>
internal sealed class MissingClasses(
    IServiceProvider services,
    IClusterManifestProvider manifests,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    JobHost host
) : ServingWork(host, "missing grain classes"), IProblemSource
{
    /// <summary>A count is given for so many times its duration.</summary>
    private const int KeptForDurations = 20;

    /// <summary>A silo restarts within this time.</summary>
    private static readonly TimeSpan RestartTime = TimeSpan.FromSeconds(20),
        KeptForMin = TimeSpan.FromSeconds(5),
        AnswerTimeout = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, DateTimeOffset> _leftAt = [];
    private volatile Count _last = new([], [], 0, TimeSpan.Zero);
    private Task _counting = Task.CompletedTask;

    // Since when an application runs, or this silo if that is later.
    private long _started;
    private volatile bool _areAllServers;

    // Null before the start. It changes after the times at which classes have left.
    private volatile HashSet<string>? _classes;

    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        if (_classes is not { } classes || _areAllServers)
            return [];
        var lasting = options.Value.DeploymentTime;
        var grace = lasting < RestartTime ? lasting : RestartTime;
        if (time.GetElapsedTime(_started) < grace)
            return [];
        if (_counting.IsCompleted && (time.GetElapsedTime(_last.At) >= _last.KeptFor || !_last.Classes.IsSubsetOf(classes)))
        {
            _counting = Task.Run(() => CountAsync(classes), CancellationToken.None);
            await Task.WhenAny(_counting, Task.Delay(AnswerTimeout, time, cancellationToken));
        }
        _last.Failure?.Throw();
        var now = time.GetUtcNow();
        return
        [
            .. from type in _last.Types
            where !classes.Contains(type.Name)
            let since = _leftAt.GetValueOrDefault(type.Name, now - time.GetElapsedTime(_started))
            where now - since >= grace
            select new Finding(
                now - since >= lasting ? ProblemNames.DataStranded : ProblemNames.ClassMissing,
                type.Name,
                $"No running silo has the class of this grain type, which has {type.Data}.",
                "Start a silo with the class. If it is gone, clear its states and remove its reminders. If it was renamed: "
                    + $"actors state rename {ShellText.Quote(type.Name)} NEW-TYPE",
                since
            ),
        ];
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _started = time.GetTimestamp();
        if (options.Value.Votes)
            services.GetRequiredService<KnownSilos>().Follow(OnSilos);
        _classes = ClassesOf(manifests.Current);
        try
        {
            await foreach (var manifest in manifests.Updates.WithCancellation(stoppingToken))
            {
                var classes = ClassesOf(manifest);
                foreach (var type in _classes.Except(classes))
                    _leftAt[type] = time.GetUtcNow();
                _classes = classes;
            }
        }
        catch (OperationCanceledException)
        {
            // The silo stops.
        }
    }

    /// <summary>Once an application is back, its other silos get their time too.</summary>
    private void OnSilos(SiloView view)
    {
        if (_areAllServers)
        {
            _started = time.GetTimestamp();
            _leftAt.Clear();
        }
        _areAllServers = view.Silos.All(silo => silo.IsServer);
    }

    private static HashSet<string> ClassesOf(ClusterManifest cluster) =>
        [.. cluster.Silos.Values.SelectMany(silo => silo.Grains.Keys).Distinct().Select(type => $"{type}")];

    private async Task CountAsync(HashSet<string> classes)
    {
        await Detached.FromCaller();
        var (began, count) = (time.GetTimestamp(), new Count(classes, _last.Types, 0, TimeSpan.Zero));
        try
        {
            count = count with { Types = await HasTurnAsync() ? await FindTypesAsync(classes) : [] };
        }
        catch (Exception exception)
        {
            // An outage has a problem of its own.
            if (exception is not (RegisterException or OperationCanceledException))
                count = count with { Failure = ExceptionDispatchInfo.Capture(exception) };
        }
        var keptFor = KeptForDurations * (count.Types == _last.Types ? TimeSpan.Zero : time.GetElapsedTime(began));
        _last = count with { At = time.GetTimestamp(), KeptFor = keptFor > KeptForMin ? keptFor : KeptForMin };
    }

    private async Task<bool> HasTurnAsync() =>
        options.Value.Votes
        && Array.Find(await services.GetRequiredService<DeclaredSilos>().AllAsync(AnswerTimeout, Host.Stopping), silo =>
            silo.Declaration?.Find(FeatureKinds.Clustering) is not null && silo.Manifest!.HasClass("acceptor")
        )
            is { } first
        && first.Address.Equals(services.GetRequiredService<ILocalSiloDetails>().SiloAddress);

    private async Task<List<(string, string)>> FindTypesAsync(HashSet<string> classes)
    {
        var states = await services.GetRequiredService<ClasslessStates>().CountAsync(classes, Host.Stopping);
        var reminders = await services.GetRequiredService<StoredReminders>().CountClasslessAsync(classes, Host.Stopping);
        return
        [
            .. from type in states.Keys.Union(reminders.Keys)
            let stored = states.GetValueOrDefault(type)
            select (
                type,
                $"{(stored.HasMore ? "at least " : "")}{Amounts.Of(stored.States, "state")} and "
                    + Amounts.Of(reminders.GetValueOrDefault(type), "reminder")
            ),
        ];
    }

    /// <summary>The classes that existed, the other types with what they have, when that was found, and for how long it holds.</summary>
    private sealed record Count(HashSet<string> Classes, List<(string Name, string Data)> Types, long At, TimeSpan KeptFor)
    {
        public ExceptionDispatchInfo? Failure { get; init; }
    }
}
