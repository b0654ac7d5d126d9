using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Cluster;

/// <summary>One history for all visitors. The silos are asked only while a visitor looks, once a second however many do.</summary>
internal sealed class SharedHistory(TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(700),
        KeptFor = TimeSpan.FromSeconds(10);

    private readonly SemaphoreSlim _turn = new(1);
    private ClusterHistory _history = new();
    private long? _lookedAt;

    /// <summary>Shows the history up to now.</summary>
    /// <param name="figures">Asks the nodes.</param>
    /// <param name="silos">Asks nodes and guests for the application's work.</param>
    /// <param name="show">Nothing changes the history meanwhile.</param>
    /// <param name="cancellationToken">Ends the wait of the visitor.</param>
    public async Task<T> ShowAsync<T>(
        IClusterFigures figures,
        ISiloFigures silos,
        Func<ClusterHistory, Task<T>> show,
        CancellationToken cancellationToken
    )
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            var age = _lookedAt is { } at ? time.GetElapsedTime(at) : TimeSpan.MaxValue;
            if (age > KeptFor)
            {
                // The first visitor sees rates at once, and these need two looks.
                _history = new ClusterHistory();
                await LookAsync();
                await Task.Delay(Interval, time, cancellationToken);
            }
            if (age > Interval)
            {
                await LookAsync();
                _lookedAt = time.GetTimestamp();
            }
            return await show(_history);
        }
        finally
        {
            _turn.Release();
        }

        Task LookAsync() => Task.WhenAll(_history.LookAsync(figures, cancellationToken), LookAtSilosAsync());

        async Task LookAtSilosAsync() => _history.Application.Add(await silos.AskAsync(cancellationToken));
    }
}
