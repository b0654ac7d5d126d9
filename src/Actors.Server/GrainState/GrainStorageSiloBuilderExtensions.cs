using Actors.ClusterClient.Orleans10;
using Actors.GrainState.Fences;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Log.Moves;
using Actors.Providers;
using Actors.Server.GrainState;
using Actors.Server.Hosting;
using Actors.Server.Node.Start;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Providers;
using Orleans.Runtime.Hosting;
using Orleans.Storage;

namespace Orleans.Hosting;

/// <summary>Grain state in write-once registers.</summary>
public static class GrainStorageSiloBuilderExtensions
{
    internal static ProviderKind Kind { get; } =
        new(
            "grain storage",
            typeof(IGrainStorage),
            nameof(AddWriteOnceGrainStorage),
            "To move the states to WriteOnce, add the other provider under a new name, and set MoveFrom to that name: see docs/move.md.",
            static type => type == typeof(MemoryGrainStorage) || type == typeof(MemoryGrainStorageWithLatency)
        )
        {
            MayBeWrapped = true,
            IsLazyWrapper = static type => type.Name == "MultitenantStorage",
        };

    /// <summary>
    /// Keeps grain state in the registers of the silos themselves, so that it outlives any of them, without a database. A stale write
    /// throws <see cref="InconsistentStateException"/>. Needs <c>AddWriteOnce</c>.
    /// <code>
    /// silo.AddWriteOnce(...).AddWriteOnceGrainStorage("registers");
    /// class Cart([PersistentState("cart", "registers")] IPersistentState&lt;CartState&gt; cart) : Grain, ICart;
    /// </code>
    /// </summary>
    /// <remarks>Replaces an earlier memory storage of this name. Any other earlier provider stays, and a later one replaces this storage:
    /// the log and the status report both.</remarks>
    /// <param name="builder">The silo.</param>
    /// <param name="name">The name that grains use. <c>Default</c> is the storage of <see cref="Grain{TGrainState}"/> and of
    /// states without a name.</param>
    public static ISiloBuilder AddWriteOnceGrainStorage(this ISiloBuilder builder, string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        builder.ClaimGrainStorage(name, Demand.Ours);
        return builder;
    }

    internal static void ClaimGrainStorage(this ISiloBuilder builder, string name, Demand demand) =>
        ProviderClaim.Make(builder.Services, Kind, name, demand, _ => Register(builder, name));

    private static void Register(ISiloBuilder builder, string name)
    {
        builder.Services.AddGrainLogs();
        OrleansCheck.Add(builder.Services, Reliances.OfGrainStorage);
        builder.Services.AddSingleton(new StorageName(name));
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IConfigurationValidator, RegistersValidator>());
        builder.Services.AddSingleton<IConfigurationValidator>(services =>
            ActivatorUtilities.CreateInstance<WriteOnceGrainStorageOptionsValidator>(services, name)
        );
        builder.Services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IPostConfigureOptions<WriteOnceGrainStorageOptions>, StateSerializer>()
        );
        builder.Services.AddKeyedSingleton(name, static (services, name) => new OwnStorage(Create(services, (string)name!)));
        builder.Services.AddGrainStorage(name, static (services, name) => services.GetRequiredKeyedService<OwnStorage>(name).Storage);
        builder.Services.AddKeyedSingleton(name, static (services, name) => MoveOf(services, (string)name!));
    }

    /// <param name="builder">The silo.</param>
    /// <param name="name">The name that grains use.</param>
    /// <param name="configure">Changes the defaults. A second call adds its options to those of the first.</param>
    /// <inheritdoc cref="AddWriteOnceGrainStorage(ISiloBuilder, string)"/>
    public static ISiloBuilder AddWriteOnceGrainStorage(
        this ISiloBuilder builder,
        string name,
        Action<WriteOnceGrainStorageOptions> configure
    )
    {
        builder.Services.Configure(name, configure);
        return builder.AddWriteOnceGrainStorage(name);
    }

    /// <summary>Does the same under the name <c>Default</c>.</summary>
    /// <inheritdoc cref="AddWriteOnceGrainStorage(ISiloBuilder, string)"/>
    public static ISiloBuilder AddWriteOnceGrainStorageAsDefault(this ISiloBuilder builder) =>
        builder.AddWriteOnceGrainStorage(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME);

    /// <summary>Does the same under the name <c>Default</c>.</summary>
    /// <inheritdoc cref="AddWriteOnceGrainStorage(ISiloBuilder, string, Action{WriteOnceGrainStorageOptions})"/>
    public static ISiloBuilder AddWriteOnceGrainStorageAsDefault(
        this ISiloBuilder builder,
        Action<WriteOnceGrainStorageOptions> configure
    ) => builder.AddWriteOnceGrainStorage(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME, configure);

    private static IGrainStorage Create(IServiceProvider services, string name)
    {
        var options = services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>().Get(name);
        var callers = services.GetRequiredService<IGrainContextAccessor>();
        var storage = new WriteOnceGrainStorage(
            name,
            services.GetRequiredService<GrainLogs>(),
            ActivatorUtilities.CreateInstance<StateCodec>(services, name, options.Guarded!.Value, options.StateBytesMax),
            () => callers.GrainContext?.GetComponent<ActivationFence>(),
            callers,
            services.GetRequiredService<IRunningClasses>()
        )
        {
            Memory = services.GetRequiredService<StateMemory>(),
            IsMoving = options.MoveFrom is not null,
            ActivationOf = LocalActivations.AreShown ? new LocalActivations(services).Find : null,
        };
        return options.MoveFrom is { } other
            ? ActivatorUtilities.CreateInstance<MovingGrainStorage>(services, storage, MoveSource.Of(services, other))
            : storage;
    }

    private static IGrainStorageMove MoveOf(IServiceProvider services, string name) =>
        services.GetRequiredKeyedService<IGrainStorage>(name) as IGrainStorageMove
        ?? throw new InvalidOperationException(
            $"Grain storage '{name}' does not move: it has no {nameof(WriteOnceGrainStorageOptions.MoveFrom)}, or it is another provider's."
        );
}
