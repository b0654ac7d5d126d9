using Actors.GrainState;
using Actors.GrainState.Json;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Serialization;
using Orleans.Storage;

namespace Actors.Server.GrainState;

/// <summary>Chooses the serializer of a grain storage whose options name none, and guards any other one.</summary>
internal sealed class StateSerializer(IServiceProvider services) : IPostConfigureOptions<WriteOnceGrainStorageOptions>
{
    public void PostConfigure(string? name, WriteOnceGrainStorageOptions options)
    {
        options.GrainStorageSerializer ??= services.GetKeyedService<IGrainStorageSerializer>(name) ?? Shared(name!, options);
        // A later PostConfigure may still replace the serializer.
        options.Guarded = new(() => SerializersOf(name!, options).Around(options.GrainStorageSerializer));
    }

    /// <summary>The silo's own; where that is Orleans' JSON, it is told what the storage knows.</summary>
    private IGrainStorageSerializer Shared(string name, WriteOnceGrainStorageOptions options)
    {
        var shared = services.GetRequiredService<IGrainStorageSerializer>();
        return shared.GetType() == typeof(JsonGrainStorageSerializer) ? SerializersOf(name, options).Json() : shared;
    }

    private StateSerializers SerializersOf(string name, WriteOnceGrainStorageOptions options) =>
        new(
            new(name, options.FormerNames, options.SystemTextJsonTypes, options.StateBytesMax),
            services.GetRequiredService<IOptions<OrleansJsonSerializerOptions>>().Value.JsonSerializerSettings,
            services.GetRequiredService<ILoggerFactory>().CreateLogger(LogCategories.Json),
            services.GetRequiredService<StateLosses>()
        );
}
