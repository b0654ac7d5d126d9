using Actors.GrainState;
using Actors.GrainState.Json;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Serialization;
using Orleans.Storage;

namespace Actors.Server.GrainState;

/// <summary>Chooses the serializer of a grain storage whose options name none.</summary>
internal sealed class StateSerializer(IServiceProvider services) : IPostConfigureOptions<WriteOnceGrainStorageOptions>
{
    public void PostConfigure(string? name, WriteOnceGrainStorageOptions options) =>
        options.GrainStorageSerializer ??= services.GetKeyedService<IGrainStorageSerializer>(name) ?? Shared(name!, options);

    /// <summary>The silo's own; where that is Orleans' JSON, it is told what the storage knows.</summary>
    private IGrainStorageSerializer Shared(string name, WriteOnceGrainStorageOptions options)
    {
        var shared = services.GetRequiredService<IGrainStorageSerializer>();
        if (shared.GetType() != typeof(JsonGrainStorageSerializer))
            return shared;
        var settings = services.GetRequiredService<IOptions<OrleansJsonSerializerOptions>>().Value.JsonSerializerSettings;
        var logger = services.GetRequiredService<ILoggerFactory>().CreateLogger(LogCategories.Json);
        return StateJson.For(name, settings, options.FormerNames, options.StateBytesMax, logger);
    }
}
