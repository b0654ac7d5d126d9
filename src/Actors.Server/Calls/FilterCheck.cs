using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Orleans.Concurrency;

namespace Actors.Server.Calls;

/// <summary>Finds out at the start whether a call filter of this silo refuses <see cref="SystemCalls"/>. A single silo hardly needs these
/// calls, so such a filter would otherwise show only in production.</summary>
/// <param name="silo">The operator port needs this check before the silo has an address, and so before it has a grain factory.</param>
internal sealed partial class FilterCheck(IServiceProvider silo, ILogger<FilterCheck> logger)
    : ILifecycleParticipant<ISiloLifecycle>,
        IProblemSource,
        IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private volatile Finding? _refusal;

    /// <summary>Null unless a filter has refused the latest probe.</summary>
    public Finding? Refusal => _refusal;

    public static void Add(IServiceCollection services)
    {
        services.TryAddSingleton<FilterCheck>();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<ILifecycleParticipant<ISiloLifecycle>, FilterCheck>(Get));
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IProblemSource, FilterCheck>(Get));

        static FilterCheck Get(IServiceProvider services) => services.GetRequiredService<FilterCheck>();
    }

    /// <summary>The problem of a silo that has failed a call whose method cannot fail; null if no filter is the cause.</summary>
    public static Finding? RefusalOf(Exception? failure) =>
        failure is not null && SystemCalls.MayBeRefusal(failure)
            ? new(
                ProblemNames.CallsRefused,
                "grain call filters",
                "A grain call filter of the application refuses the calls that Actors makes for its own work. Guests, Orleans clients "
                    + "and 'actors' commands need these calls.",
                SystemCalls.Remedy
            )
            : null;

    /// <summary>The start does not wait for the probe, because a filter may wait for the start.</summary>
    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe<FilterCheck>(
            ServiceLifecycleStage.Active,
            _ =>
            {
                RestartingLoop.RunAsync(ProbeAsync, LogUnanswered, _stopping.Token).Ignore();
                return Task.CompletedTask;
            },
            _ => _stopping.CancelAsync()
        );

    /// <summary>Probes again after a refusal, which may have lasted only while the application started.</summary>
    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        if (Refusal is not null)
            await ProbeAsync().WaitAsync(cancellationToken);
        return Refusal is { } refusal ? [refusal] : [];
    }

    public void Dispose() => _stopping.Cancel();

    private async Task ProbeAsync()
    {
        try
        {
            if (!await silo.GetRequiredService<IGrainFactory>().GetGrain<IFilterProbeGrain>(0).ArriveAsync())
                throw new InvalidOperationException("A filter has answered instead of the grain.");
            _refusal = null;
        }
        catch (Exception exception) when (RefusalOf(exception) is { } refusal)
        {
            if (Interlocked.Exchange(ref _refusal, refusal) is null)
                LogRefusal(exception, refusal.Detail, refusal.Remedy);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem} {Remedy}")]
    private partial void LogRefusal(Exception exception, string problem, string remedy);

    [LoggerMessage(Level = LogLevel.Debug, Message = "The probe of the grain call filters got no answer, and is repeated.")]
    private partial void LogUnanswered(Exception exception);
}

/// <summary>A call to this grain passes the outgoing and the incoming filters of the caller's silo.</summary>
[Alias("actors.filter-probe")]
internal interface IFilterProbeGrain : IGrainWithIntegerKey
{
    /// <summary>Always true.</summary>
    [Alias("arrive")]
    Task<bool> ArriveAsync();
}

[StatelessWorker(1), GrainType(TypeName)]
internal sealed class FilterProbeGrain : Grain, IFilterProbeGrain
{
    public const string TypeName = "actors.filter-probe";

    public Task<bool> ArriveAsync()
    {
        DeactivateOnIdle();
        return Task.FromResult(true);
    }
}
