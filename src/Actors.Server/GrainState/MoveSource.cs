using Actors.Server.Declarations;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.GrainState;

/// <summary>The storage that states move from. Nothing is read from it until the cluster has admitted this silo: a silo may start without
/// a quorum, and the move may have ended while it was down.</summary>
internal sealed class MoveSource(IGrainStorage other, OwnDeclaration own, TimeSpan timeout, TimeProvider time) : IGrainStorage
{
    public static IGrainStorage Of(IServiceProvider services, string name)
    {
        var other = services.GetRequiredKeyedService<IGrainStorage>(name);
        return !services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(SiloRegisters))
            ? other
            : new MoveSource(
                other,
                services.GetRequiredService<OwnDeclaration>(),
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
        other.WriteStateAsync(stateName, grainId, grainState);

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        other.ClearStateAsync(stateName, grainId, grainState);
}
