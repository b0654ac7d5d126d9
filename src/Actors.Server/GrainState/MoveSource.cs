using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.GrainState;

/// <summary>The storage that states move from. Nothing is read from it until the cluster has admitted this silo: a silo may start without
/// a quorum, and the move may have ended while it was down.</summary>
internal sealed class MoveSource(IGrainStorage other, OwnDeclaration own, DrillGate drill, TimeSpan timeout, TimeProvider time)
    : IGrainStorage
{
    public static IGrainStorage Of(IServiceProvider services, string name)
    {
        var other = services.GetRequiredKeyedService<IGrainStorage>(name);
        return !services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(SiloRegisters))
            ? other
            : new MoveSource(
                other,
                services.GetRequiredService<OwnDeclaration>(),
                services.GetRequiredService<DrillGate>(),
                services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.OperationTimeout,
                services.OwnClock()
            );
    }

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        await own.Decided.WaitAsync(timeout, time);
        if (own.Refusal is { } refusal)
            throw new OrleansConfigurationException(refusal);
        await other.ReadStateAsync(stateName, grainId, grainState);
    }

    public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        CopyAsync(() => other.WriteStateAsync(stateName, grainId, grainState));

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        CopyAsync(() => other.ClearStateAsync(stateName, grainId, grainState));

    /// <summary>A copy that fails is logged, and counted by a sweep. The grain's own write has succeeded.</summary>
    private async Task CopyAsync(Func<Task> copy) =>
        await (
            await drill.IsDrillAsync()
                ? throw new InvalidOperationException("A restore drill copies nothing to the storage in MoveFrom.")
                : copy()
        );
}
