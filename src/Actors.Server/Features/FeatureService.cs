using System.Text.Json;
using Actors.Operations;
using Actors.Server.Streaming;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Features;

/// <summary>Does at one silo what needs a package or a setting of that silo.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias(FeatureService.Name), GrainInterfaceType(FeatureService.Name)]
internal interface IFeatureService : IGrainService
{
    /// <summary>Only shows that the silo answers.</summary>
    [Alias("greet")]
    Task<bool> GreetAsync();

    /// <summary><see cref="ISchedules.ListAsync"/> as JSON.</summary>
    [Alias("list-schedules")]
    Task<byte[]> ListSchedulesAsync();

    /// <summary><see cref="IFailedDeliveries.ListAsync"/> as JSON.</summary>
    [Alias("list-failures")]
    Task<byte[]> ListFailuresAsync(string provider);

    /// <inheritdoc cref="IClusterFailures.EndAsync"/>
    [Alias("end-failure")]
    Task<bool> EndFailureAsync(string provider, long id, bool sendsAgain);

    /// <summary><see cref="IStreamErasure.TrimAsync"/> of all providers, as JSON.</summary>
    [Alias("trim-queues"), ResponseTimeout("00:06:00")]
    Task<byte[]> TrimQueuesAsync();

    /// <summary><see cref="IStreamErasure.ReleaseAsync"/> at the stream's provider. The result only shows that the silo answers.</summary>
    [Alias("release-stream")]
    Task<bool> ReleaseStreamAsync(object stream);
}

/// <inheritdoc cref="IFeatureService"/>
internal sealed class FeatureService(GrainId id, Silo silo, ILoggerFactory loggers, IServiceProvider services)
    : GrainService(id, silo, loggers),
        IFeatureService
{
    public const string Name = "actors.features";

    /// <summary>A queue takes a thousand decisions. The caller waits a minute longer.</summary>
    private static readonly TimeSpan TrimMax = TimeSpan.FromMinutes(5);

    public Task<bool> GreetAsync() => Task.FromResult(true);

    // On other threads: a long list would delay the greetings.
    public Task<byte[]> ListSchedulesAsync() =>
        Task.Run(async () =>
            JsonSerializer.SerializeToUtf8Bytes(
                await services.GetRequiredService<ISchedules>().ListAsync(),
                OperatorJson.Default.IReadOnlyListScheduleStatus
            )
        );

    public Task<byte[]> ListFailuresAsync(string provider) =>
        Task.Run(async () =>
            JsonSerializer.SerializeToUtf8Bytes(
                await FailuresOf(provider).ListAsync(CancellationToken.None),
                OperatorJson.Default.IReadOnlyListStreamFailureStatus
            )
        );

    public Task<bool> EndFailureAsync(string provider, long id, bool sendsAgain) =>
        Task.Run(() => sendsAgain ? FailuresOf(provider).SendAgainAsync(id, default) : FailuresOf(provider).RemoveAsync(id, default));

    public Task<byte[]> TrimQueuesAsync() =>
        Task.Run(async () =>
        {
            using var late = new CancellationTokenSource(TrimMax, services.OwnClock());
            var trimmed = await Task.WhenAll(services.GetServices<IStreamErasure>().Select(provider => provider.TrimAsync(late.Token)));
            return JsonSerializer.SerializeToUtf8Bytes(trimmed.SelectMany(queues => queues).ToArray(), ReflectedJson.Web);
        });

    public async Task<bool> ReleaseStreamAsync(object stream)
    {
        await Task.WhenAll(services.GetServices<IStreamErasure>().Select(provider => provider.ReleaseAsync(stream)));
        return true;
    }

    private IFailedDeliveries FailuresOf(string provider) => services.GetRequiredKeyedService<IFailedDeliveries>(provider);
}
