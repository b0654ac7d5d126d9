using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Node.Start;

/// <summary>Refuses to start a silo whose grain state, reminders or grain directory have no registers. Otherwise the first grain would
/// fail.</summary>
internal sealed class RegistersValidator(IServiceProviderIsService services) : IConfigurationValidator
{
    /// <summary>What to do in a silo without registers.</summary>
    public const string Remedy =
        "For development, call silo.UseWriteOnceLocalhost() instead of UseLocalhostClustering(). For a cluster, add "
        + "silo.UseWriteOnce(...), Orleans:Clustering:ProviderType=WriteOnce, or silo.AddWriteOnce(...).";

    public void ValidateConfiguration()
    {
        if (services.IsService(typeof(IRegisters)))
            return;
        throw new OrleansConfigurationException(
            $"Grain storage, reminders and grain directories in write-once registers need registers in the same silo. {Remedy}"
        );
    }
}
