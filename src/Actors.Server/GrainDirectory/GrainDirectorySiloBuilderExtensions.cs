using Actors.Server.GrainDirectory;
using Actors.Server.Node.Start;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.GrainDirectory;
using Orleans.Runtime.Hosting;

namespace Orleans.Hosting;

/// <summary>A grain directory in write-once registers.</summary>
public static class GrainDirectorySiloBuilderExtensions
{
    /// <summary>
    /// Adds a grain directory that keeps a single activation of each grain, even while silos are paused or cut off: once a new activation
    /// can be called, no call begins on an old one. A call that began earlier may still run. Includes <c>UseSiloLease</c>, and needs
    /// <c>UseWriteOnce</c> in the same silo.
    /// <code>
    /// silo.UseWriteOnce(...).AddWriteOnceGrainDirectory("strong");
    ///
    /// [GrainDirectory("strong")]
    /// class Account : Grain, IAccount;
    /// </code>
    /// An activation costs one decision. Every silo has the whole directory in memory. Beyond some 4,000,000 activations, or
    /// 1 GiB of their entries, the call of a further grain throws a <see cref="Actors.Log.Machines.QuotaExceededException"/>.
    /// </summary>
    /// <param name="builder">The silo.</param>
    /// <param name="name">The name that grain classes use. It cannot be <c>default</c>, because Orleans' own grains use that
    /// directory.</param>
    /// <returns>The same builder.</returns>
    /// <exception cref="ArgumentException">The name is empty or <c>default</c>.</exception>
    public static ISiloBuilder AddWriteOnceGrainDirectory(this ISiloBuilder builder, string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if (name == GrainDirectoryAttribute.DEFAULT_GRAIN_DIRECTORY)
            throw new ArgumentException("Orleans' own grains use the default directory. Choose another name.", nameof(name));
        if (builder.Services.Any(service => service.ServiceType == typeof(IGrainDirectory) && name.Equals(service.ServiceKey)))
            return builder;
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IConfigurationValidator, RegistersValidator>());
        MachineStart.Add(builder.Services, services =>
            ((WriteOnceGrainDirectory)services.GetRequiredKeyedService<IGrainDirectory>(name)).ReadAsync
        );
        return builder
            .UseSiloLease()
            .AddGrainDirectory(name, static (services, name) => ActivatorUtilities.CreateInstance<WriteOnceGrainDirectory>(services, name));
    }
}
