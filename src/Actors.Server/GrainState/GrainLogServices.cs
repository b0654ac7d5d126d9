using Actors.GrainState.Json;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Metadata;
using Orleans.Storage;

namespace Actors.Server.GrainState;

internal static class GrainLogServices
{
    /// <summary>Adds what grains keep in the registers beside their calls: states and fences.</summary>
    public static void AddGrainLogs(this IServiceCollection services)
    {
        services.TryAddSingleton(static services => new GrainLogs(
            services.GetRequiredService<IRegisters>,
            services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.OperationTimeout,
            services.OwnClock(),
            services.GetService<StateAdmission>()
        ));
        services.TryAddSingleton(static services => new StateMemory(
            GC.GetGCMemoryInfo().TotalAvailableMemoryBytes,
            services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.CallTime.WaitMax,
            services.OwnClock()
        ));
        services.TryAddSingleton<OwnLayouts>();
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IGrainPropertiesProvider, OwnLayouts>(static services => services.GetRequiredService<OwnLayouts>())
        );
        services.TryAddSingleton<IRunningClasses, RunningLayouts>();
        services.TryAddSingleton<StateProblems>();
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IProblemSource, StateProblems>(static services => services.GetRequiredService<StateProblems>())
        );
        services.TryAddSingleton<StateLosses>();
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IProblemSource, StateLosses>(static services => services.GetRequiredService<StateLosses>())
        );
        services.TryAddSingleton<IAttributeToFactoryMapper<FenceAttribute>, FenceMapper>();
    }
}

/// <summary>Each grain storage in the registers has such a service.</summary>
internal sealed record StorageName(string Name);

/// <summary>A grain storage in the registers, under its name as the key. Grains may get a wrapper of the application instead.</summary>
internal sealed record OwnStorage(IGrainStorage Storage);
