using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>Keeps the grains that serve streams off a silo that has their package, but no streams. They would fail there. The first
/// parameter of each is a service that only streams add.</summary>
internal sealed class StreamGrains(IServiceProviderIsService services) : IPostConfigureOptions<GrainTypeOptions>
{
    public void PostConfigure(string? name, GrainTypeOptions grains) =>
        grains.Classes.RemoveWhere(grain =>
            grain.FullName is "Orleans.Streams.PubSubRendezvousGrain" or "Actors.Streaming.StreamAppender"
            && grain.GetConstructors() is [var constructor]
            && constructor.GetParameters() is [var first, ..]
            && !services.IsService(first.ParameterType)
        );
}
