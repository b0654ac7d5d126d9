using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Streams.Filtering;

namespace Actors.Streaming;

/// <summary>Refuses to start a silo with a wrong configuration of a stream provider.</summary>
internal sealed class WriteOnceStreamOptionsValidator(
    IOptionsMonitor<WriteOnceStreamOptions> options,
    IOptionsMonitor<StreamPullingAgentOptions> agents,
    IServiceProviderIsKeyedService services,
    string name
) : IConfigurationValidator
{
    public void ValidateConfiguration()
    {
        if (options.Get(name).Problem() is { } problem)
            throw new OrleansConfigurationException($"Stream provider '{name}': {problem}");
        // Then no one could tell which events a subscription has.
        if (agents.Get(name).BatchContainerBatchSize > 1 && services.IsKeyedService(typeof(IStreamFilter), name))
            throw new OrleansConfigurationException(
                $"Stream provider '{name}': with a stream filter, {nameof(StreamPullingAgentOptions.BatchContainerBatchSize)} must be 1; "
                    + $"it is {agents.Get(name).BatchContainerBatchSize}."
            );
    }
}
