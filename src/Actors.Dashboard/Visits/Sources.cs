using Actors.Dashboard.Cluster;
using Actors.Dashboard.Logs;
using Actors.Dashboard.Values;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Background;
using Actors.Server.Clustering;
using Actors.Server.Diagnostics;
using Actors.Server.Operator;
using Actors.Server.Problems;
using Actors.Server.Singletons;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Dashboard.Visits;

/// <summary>What all visitors share. Only the last hour is kept while no visitor comes.</summary>
internal sealed class Sources
{
    /// <summary>How long a page that refreshes itself waits for the cluster.</summary>
    public static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(3);

    /// <summary>How long a list, a read or a write of stored data may take.</summary>
    public static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(10);

    /// <summary>How long a page waits for a read of millions of rows.</summary>
    public static readonly TimeSpan ScanTimeout = TimeSpan.FromSeconds(90);

    private readonly IHostApplicationLifetime _application;

    /// <param name="services">Those of a silo.</param>
    public Sources(IServiceProvider services)
    {
        (Services, _application) = (services, services.GetRequiredService<IHostApplicationLifetime>());
        Time = services.GetService<TimeProvider>() ?? TimeProvider.System;
        Pipeline = new(services.GetRequiredService<ILoggerFactory>(), Time);
        History = new SharedHistory(Time);
        Hour = new LastHour(services.OwnClock());
        _application.ApplicationStarted.Register(() => KeepHourAsync().Ignore());
        Status = new(
            () =>
                AskAsync(ended => services.GetRequiredService<IClusterOperator>().GetStatusAsync(ended), LongTimeout, default, advice: ""),
            TimeSpan.Zero,
            Time,
            staleMax: LongTimeout * 1.5
        );
        Feeds = new(
            () => AskAsync(ended => services.GetRequiredService<IStateFeeds>().ListAsync(ended), ShortTimeout, default),
            TimeSpan.Zero,
            Time,
            staleMax: TimeSpan.FromSeconds(10)
        );
        Logs = new(name => new LogWatch(services.GetRequiredService<IRegisters>(), name, Time), Time);
        Locks = services.GetService<ShownLocks>() ?? new(services, Time);
        Locks.IsAsked = true;
        _application.ApplicationStopping.Register(() =>
        {
            Logs.CloseAfter(TimeSpan.Zero);
            Locks.Dispose();
        });
    }

    public IServiceProvider Services { get; }

    /// <summary>Before the start, the services of the silo are not ready.</summary>
    public bool HasStarted => _application.ApplicationStarted.IsCancellationRequested;

    public TimeProvider Time { get; }

    public OperationPipeline Pipeline { get; }

    public SharedHistory History { get; }

    public LastHour Hour { get; }

    /// <summary>While a node is down, the cluster takes seconds to say how it is, so an open page shows the answer before.</summary>
    public SharedAnswer<(ClusterStatus? Status, string? Problem)> Status { get; }

    /// <inheritdoc cref="Status"/>
    public SharedAnswer<(IReadOnlyList<FeedStatus>? Feeds, string? Problem)> Feeds { get; }

    public Watched<LogWatch> Logs { get; }

    public ShownLocks Locks { get; }

    /// <summary>Asks the cluster for something. If there is no answer, says why.</summary>
    public async Task<(T? Answer, string? Problem)> AskAsync<T>(
        Func<CancellationToken, Task<T>> ask,
        TimeSpan timeout,
        CancellationToken aborted,
        string advice = FailureText.Advice
    )
    {
        using var late = new CancellationTokenSource(timeout, Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, aborted);
        try
        {
            // Logs and maps that this opens outlive the page, and must not run in the context of its renderer.
            var ended = either.Token;
            return (await Task.Run(() => ask(ended), ended).WaitAsync(ended), null);
        }
        catch (Exception exception) when (!aborted.IsCancellationRequested)
        {
            Pipeline.Bugs.Note(
                "a request of the dashboard",
                exception,
                mayBeInput: exception is ArgumentException or NotSupportedException
            );
            var problem = late.IsCancellationRequested
                ? $"No answer came within {timeout.TotalSeconds:0} s. {advice}"
                : FailureText.Of(exception, advice);
            return (default, problem);
        }
    }

    private Task KeepHourAsync() =>
        RestartingLoop.RunAsync(
            () => Hour.KeepAsync(Services.GetRequiredService<ISiloFigures>(), _application.ApplicationStopping),
            Services.GetRequiredService<ILogger<LastHour>>().RestartsOf("the dashboard's last hour"),
            _application.ApplicationStopping
        );
}
