using Actors.GrainState.Versions;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.GrainState;

/// <summary>Refuses to start a silo with a wrong configuration of a grain storage.</summary>
internal sealed class WriteOnceGrainStorageOptionsValidator(
    IOptionsMonitor<WriteOnceGrainStorageOptions> options,
    IServiceProviderIsKeyedService services,
    string name
) : IConfigurationValidator
{
    public void ValidateConfiguration()
    {
        if (options.Get(name).StateBytesMax is (< 1 or > StateLog.StateBytesMax) and var bytes)
            throw new OrleansConfigurationException(
                $"Grain storage '{name}': {nameof(WriteOnceGrainStorageOptions.StateBytesMax)} is {bytes}; "
                    + $"it must be 1 to {StateLog.StateBytesMax}."
            );
        if (options.Get(name).MoveFrom is { } other && (other == name || !services.IsKeyedService(typeof(IGrainStorage), other)))
            throw new OrleansConfigurationException(
                $"Grain storage '{name}': {nameof(WriteOnceGrainStorageOptions.MoveFrom)} is '{other}'; it must name another grain storage "
                    + "of this silo."
            );
        if (options.Get(name).ExpireAfter is { } after && ExpiryProblem(after) is { } problem)
            throw new OrleansConfigurationException(
                $"Grain storage '{name}': {nameof(WriteOnceGrainStorageOptions.ExpireAfter)} is {after}; {problem}"
            );
    }

    private string? ExpiryProblem(TimeSpan after) =>
        after < TimeSpan.FromSeconds(1) || after > TimeSpan.FromDays(36_500)
            ? "it must be 1 second to 36,500 days. Leave it unset if states must not expire."
        : options.Get(name).MoveFrom is { } other
            ? $"states would not expire in '{other}'. Finish the move, and remove {nameof(WriteOnceGrainStorageOptions.MoveFrom)} first."
        : !services.IsService(typeof(SiloRegisters)) ? "states expire only in a node or a guest. Call UseWriteOnce or AddWriteOnce."
        : null;
}
