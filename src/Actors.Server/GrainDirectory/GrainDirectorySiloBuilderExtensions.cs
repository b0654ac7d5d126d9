using Actors.Providers;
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
    // Even a directory in memory stays: in a rolling update, two directories of one name would each activate a grain.
    private static readonly ProviderKind Kind = new(
        "grain directory",
        typeof(IGrainDirectory),
        nameof(AddWriteOnceGrainDirectory),
        "To change to WriteOnce, stop all silos, and start them without the other directory.",
        static _ => false
    );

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
        ProviderClaim.Make(builder.Services, Kind, name, Demand.Ours, _ => Register(builder, name));
        return builder;
    }

    private static void Register(ISiloBuilder builder, string name)
    {
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IConfigurationValidator, RegistersValidator>());
        MachineStart.Add(builder.Services, services =>
            services.GetRequiredKeyedService<IGrainDirectory>(name) is WriteOnceGrainDirectory ours
                ? ours.ReadAsync
                : _ => Task.CompletedTask
        );
        builder.UseSiloLease();
        var directory = new ServiceCollection().AddGrainDirectory(name, static (services, name) =>
            ActivatorUtilities.CreateInstance<WriteOnceGrainDirectory>(services, name)
        );
        // Our directory has no lifecycle, and Orleans' participant would start a later directory of this name a second time.
        builder.Services.Add(directory.RemoveAll<ILifecycleParticipant<ISiloLifecycle>>());
    }
}
