using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Diagnostics;

/// <summary>Tells the application's figures of one node or guest.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias("actors.figures")]
internal interface IFiguresService : IGrainService
{
    /// <summary>The figures since the silo's start.</summary>
    [Alias("total")]
    Task<ApplicationFigures> TotalAsync();

    /// <summary>The figures since the previous minute in which the silo was asked; null if that is long ago.</summary>
    [Alias("own-minute")]
    Task<ApplicationFigures?> OwnMinuteAsync();

    /// <summary>The last minute of all silos that answer this one; null if none has figures.</summary>
    [Alias("cluster-minute")]
    Task<ApplicationRates?> ClusterMinuteAsync();
}

/// <inheritdoc cref="IFiguresService"/>
internal sealed class FiguresService : GrainService, IFiguresService
{
    /// <summary>A longer span would show old failures as those of the last minute.</summary>
    private static readonly TimeSpan SpanMax = 3.5 * Minutes.Step;

    private readonly ApplicationMeter _meter;
    private readonly Func<ApplicationFigures?> _ownMinute;
    private readonly Func<Task<ApplicationRates?>> _clusterMinute;
    private ApplicationFigures _before = ApplicationFigures.None;

    /// <param name="services">Has the callers of grain services, which cannot be made before those services.</param>
    public FiguresService(
        GrainId id,
        Silo silo,
        ILoggerFactory loggers,
        ApplicationMeter meter,
        IServiceProvider services,
        [OwnClock] TimeProvider time
    )
        : base(id, silo, loggers)
    {
        _meter = meter;
        _ownMinute = Minutes.Once(EndMinute, time);
        _clusterMinute = Minutes.Once(() => services.GetRequiredService<SiloFigures>().CollectMinuteAsync(), time);
    }

    public Task<ApplicationFigures> TotalAsync() => Task.FromResult(_meter.Read());

    public Task<ApplicationFigures?> OwnMinuteAsync() => Task.FromResult(_ownMinute());

    public Task<ApplicationRates?> ClusterMinuteAsync() => _clusterMinute();

    private ApplicationFigures? EndMinute()
    {
        var total = _meter.Read();
        (var minute, _before) = (total.Since(_before), total);
        return minute.Span <= SpanMax ? minute : null;
    }
}
