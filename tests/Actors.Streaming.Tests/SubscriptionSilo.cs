using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Runtime.Providers;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>One silo whose provider soon gives up on an event, and whose calls about a stream fail on demand.</summary>
public sealed class SubscriptionSilo : IAsyncLifetime
{
    public const string Provider = "hasty";

    /// <summary>A provider that the silo announces as 0.9 does.</summary>
    public const string Earlier = "earlier";

    public SiloCluster Cluster { get; private set; } = null!;

    public IServiceProvider Services => Cluster.Services("n1");

    /// <summary>By the key of a stream: the exception for a call of a method, or null to make the call.</summary>
    public ConcurrentDictionary<string, Func<string, Exception?>> Faults { get; } = new();

    public async ValueTask InitializeAsync() =>
        Cluster = await SiloCluster.StartAsync(nodes: 1, acceptors: 1, silo: silo =>
            silo.AddWriteOnceStreams(Provider, options => options.Queues = 1)
                .AddWriteOnceStreams(Earlier, options => options.Queues = 1)
                .AddOutgoingGrainCallFilter(call => FaultOf(call) is { } fault ? Task.FromException(fault) : call.Invoke())
                .Services.AddKeyedSingleton<IMessageDeliveryBackoffProvider, StreamCluster.ShortBackoff>(KeyedService.AnyKey)
                .AddSingleton<IGrainPropertiesProvider, EarlierProperties>()
                .Configure<StreamPullingAgentOptions>(Provider, options => options.MaxEventDeliveryTime = TimeSpan.FromMilliseconds(500))
        );

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    /// <summary>A new stream that its agent knows, and its implicit subscriber, which has the event 0.</summary>
    public async Task<(IAsyncStream<int> Stream, Probe Implicit)> NewStreamAsync()
    {
        var stream = StreamCluster.StreamOf<int>(Services, Provider, StreamId.Create(ProbeGrain.Implicit, $"{Guid.NewGuid():N}"));
        var probe = Probe.Of(stream.StreamId.GetKeyAsString());
        await stream.OnNextAsync(0);
        await probe.WaitForAsync(0);
        await Eventually.IsAsync("the agent has found all subscriptions", () =>
            Task.FromResult(AgentOf(stream).Cache.Subscriptions.FindIdle(stream.StreamId) is not null)
        );
        return (stream, probe);
    }

    internal PullingAgent AgentOf(IAsyncStream<int> stream) => StreamAdapterFactory.Of(Services, Provider).AgentOf(stream.StreamId)!;

    private Exception? FaultOf(IOutgoingGrainCallContext call) =>
        Enumerable
            .Range(0, call.Request.GetArgumentCount())
            .Select(call.Request.GetArgument)
            .Select(argument => argument is QualifiedStreamId qualified ? qualified.StreamId : argument)
            .OfType<StreamId>()
            .Select(stream => Faults.GetValueOrDefault(stream.GetKeyAsString())?.Invoke(call.MethodName))
            .FirstOrDefault();

    private sealed class EarlierProperties : IGrainPropertiesProvider
    {
        public void Populate(Type grainClass, GrainType grainType, Dictionary<string, string> properties)
        {
            if (grainClass == typeof(StreamAppender))
                properties[$"actors.streams/{Earlier}"] = "";
        }
    }
}

/// <summary>The tests that share the silo.</summary>
[CollectionDefinition]
public sealed class OnSubscriptionSilo : ICollectionFixture<SubscriptionSilo>;
