using System.Diagnostics.CodeAnalysis;
using Actors.ClusterClient.Orleans10;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainReferences;
using Orleans.Messaging;
using Orleans.Runtime.Messaging;

namespace Actors.Server.Membership;

/// <summary>Gives a client that reaches only servers the exception of a client that reaches no silo, which retry policies repeat.</summary>
/// <param name="services">Those of the client. Most of them depend on this class.</param>
internal sealed class StoppedApplication(IServiceProvider services) : IGrainReferenceActivatorProvider, IOutgoingGrainCallFilter
{
    public static void Add(IServiceCollection client)
    {
        client.Insert(0, ServiceDescriptor.Singleton<IGrainReferenceActivatorProvider, StoppedApplication>());
        client.AddSingleton<IOutgoingGrainCallFilter, StoppedApplication>();
    }

    /// <summary>A reference with a made-up class would stay wrong after the application is back, so <c>GetGrain</c> fails.</summary>
    public bool TryGet(GrainType grainType, GrainInterfaceType interfaceType, [NotNullWhen(true)] out IGrainReferenceActivator? activator)
    {
        activator = null;
        if (grainType != LastKnownClasses.Unknown)
            return false;
        GenericClasses.Forget(services.GetRequiredService<GrainInterfaceTypeToGrainTypeResolver>());
        throw new ConnectionFailedException(MessageOf($"{interfaceType}"));
    }

    /// <summary>A server's gateway cannot decode a call of the application.</summary>
    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        try
        {
            await context.Invoke().ConfigureAwait(false);
        }
        catch (TypeLoadException exception) when (HasMetServer(context.TargetId.Type))
        {
            throw new ConnectionFailedException(MessageOf(context.InterfaceName), exception);
        }
    }

    private static string MessageOf(string grain) =>
        $"This client reaches only servers, and no guest with a class for {grain}. Start the application, and retry the call.";

    /// <summary>The gateways change before the manifest does. Servers of 0.9 do not mark their gateways.</summary>
    private bool HasMetServer(GrainType type)
    {
        var silos = services.GetRequiredService<IClusterManifestProvider>().Current.Silos.Values.ToLookup(LastKnownClasses.RunsApplication);
        return !silos[false].Any(server => server.Grains.ContainsKey(type))
            && (!silos.Contains(true) || services.GetService<IGatewayListProvider>() is WriteOnceGatewayListProvider { UsesServers: true });
    }
}
