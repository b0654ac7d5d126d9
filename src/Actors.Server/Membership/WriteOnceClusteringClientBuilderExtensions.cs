using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Membership;
using Actors.Settings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Messaging;

namespace Orleans.Hosting;

/// <summary>Clustering with no external database, for clients.</summary>
public static class WriteOnceClusteringClientBuilderExtensions
{
    /// <summary>Within Orleans' minute, a rolling restart replaces all gateways that a client knows.</summary>
    private static readonly ConfigureOptions<GatewayOptions> AskOften = new(static options =>
        options.GatewayListRefreshPeriod = TimeSpan.FromSeconds(2)
    );

    /// <summary>A client that has read the grain classes while only servers ran can call no grain until it reads them again.</summary>
    private static readonly ConfigureOptions<TypeManagementOptions> AskForClassesOften = new(static options =>
        options.TypeMapRefreshInterval = TimeSpan.FromSeconds(2)
    );

    /// <summary>Finds the gateways of a cluster whose silos use write-once clustering, by asking any of its nodes. The client
    /// stays connected to all of them, so that silos can call it after a rolling restart. It asks every 2 s, unless the application sets
    /// <see cref="GatewayOptions.GatewayListRefreshPeriod"/>.</summary>
    /// <param name="builder">The client. Its <c>ClusterOptions.ClusterId</c> is the cluster's.</param>
    /// <param name="configure">Sets at least the nodes to ask.</param>
    public static IClientBuilder UseWriteOnceClustering(this IClientBuilder builder, Action<WriteOnceGatewayOptions> configure)
    {
        builder.Services.Configure(configure);
        if (builder.Services.Any(service => service.ImplementationType == typeof(WriteOnceGatewayListProvider)))
            return builder;
        SettingWarnings.Add(builder.Services);
        builder
            .Services.AddOptions<WriteOnceGatewayOptions>()
            .PostConfigure<SettingWarnings>((options, warnings) => warnings.CheckPaths(options.Tls));
        builder.Services.AddSingleton<IConfigurationValidator, WriteOnceGatewayOptionsValidator>();
        builder.Services.AddSingleton<IGatewayListProvider, WriteOnceGatewayListProvider>();
        // First, so that the application's own period counts wherever it is set.
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<GatewayOptions>>(AskOften));
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<TypeManagementOptions>>(AskForClassesOften));
        HostResolver.Add(builder.Services);
        LastKnownClasses.Add(builder.Services);
        StoppedApplication.Add(builder.Services);
        builder.StayConnected();
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddClusterCertificates(services => services.GetRequiredService<IOptions<WriteOnceGatewayOptions>>().Value.Tls);
        return builder.UseTlsToGateways(static services => services.FindCertificates());
    }
}
