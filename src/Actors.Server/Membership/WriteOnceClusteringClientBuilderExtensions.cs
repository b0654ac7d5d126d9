using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Membership;
using Actors.Settings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Messaging;

namespace Orleans.Hosting;

/// <summary>Clustering with no external database, for clients.</summary>
public static class WriteOnceClusteringClientBuilderExtensions
{
    /// <summary>Finds the gateways of a cluster whose silos use write-once clustering, by asking any of its nodes.</summary>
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
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddClusterCertificates(services => services.GetRequiredService<IOptions<WriteOnceGatewayOptions>>().Value.Tls);
        return builder.UseTlsToGateways(static services => services.GetService<ClusterCertificates>());
    }
}
