using System.Net;
using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Server.Node;
using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Providers;

[assembly: RegisterProvider(WriteOnceServices.Name, "Clustering", "Silo", typeof(Actors.Server.Hosting.WriteOnceClusteringProvider))]
[assembly: RegisterProvider(WriteOnceServices.Name, "Clustering", "Client", typeof(Actors.Server.Hosting.WriteOnceClusteringProvider))]
// Orleans looks for this name if the section has no ProviderType.
[assembly: RegisterProvider("Default", "Clustering", "Silo", typeof(Actors.Server.Hosting.WriteOnceClusteringProvider))]
[assembly: RegisterProvider("Default", "Clustering", "Client", typeof(Actors.Server.Hosting.WriteOnceClusteringProvider))]

namespace Actors.Server.Hosting;

/// <summary><c>Orleans:Clustering:ProviderType=WriteOnce</c>: all that <c>UseWriteOnce</c> does, with the options of its section.</summary>
internal sealed class WriteOnceClusteringProvider : IProviderBuilder<ISiloBuilder>, IProviderBuilder<IClientBuilder>
{
    private static readonly string[] Keys =
    [
        nameof(WriteOnceNodeOptions.Node),
        $"{nameof(WriteOnceNodeOptions.Nodes)}:{UnknownKeys.AnyName}",
        nameof(WriteOnceNodeOptions.DataDirectory),
        nameof(WriteOnceNodeOptions.Votes),
        nameof(WriteOnceNodeOptions.Acceptors),
        nameof(WriteOnceNodeOptions.Zone),
        nameof(WriteOnceNodeOptions.ConnectionsMax),
        nameof(WriteOnceNodeOptions.ListenAddress),
        nameof(WriteOnceNodeOptions.Join),
        nameof(WriteOnceNodeOptions.Restore),
        nameof(WriteOnceNodeOptions.StartTimeout),
        nameof(WriteOnceNodeOptions.ConnectTimeout),
        nameof(WriteOnceNodeOptions.CompactWithin),
        nameof(WriteOnceNodeOptions.ScrubWithin),
        nameof(WriteOnceNodeOptions.DeploymentTime),
        nameof(WriteOnceNodeOptions.FormerServiceId),
        nameof(WriteOnceNodeOptions.DiskReserveBytes),
        nameof(WriteOnceNodeOptions.BlockCacheBytes),
        nameof(WriteOnceNodeOptions.MaxOpenFiles),
        nameof(WriteOnceNodeOptions.HoldActivations),
        nameof(WriteOnceNodeOptions.Insecure),
        nameof(DistributedDirectory),
        nameof(GrainDirectoryOptions.RangeLeaseDuration),
        nameof(WriteOnceClientOptions.OperationTimeout),
        $"Tls:{nameof(ClusterTlsOptions.CaFile)}",
        $"Tls:{nameof(ClusterTlsOptions.CertificateFile)}",
        $"Tls:{nameof(ClusterTlsOptions.KeyFile)}",
    ];

    public void Configure(ISiloBuilder builder, string? name, IConfigurationSection section)
    {
        RequireOwn(section);
        WarnOfUnknownKeys<WriteOnceNodeOptions>(builder.Services, section);
        builder
            .Services.AddOptions<WriteOnceNodeOptions>()
            .Configure<IServiceProvider>(
                (_, services) => MergedNodes.Warn(services, section.GetSection(nameof(WriteOnceNodeOptions.Nodes)))
            );
        builder.UseWriteOnce(
            (WriteOnceNodeOptions options) =>
            {
                Bind(section, options.Nodes);
                options.Votes = section.Flag(nameof(options.Votes)) ?? options.Votes;
                options.Node = section[nameof(options.Node)] ?? options.Node;
                options.DataDirectory = section[nameof(options.DataDirectory)] ?? options.DataDirectory;
                options.Acceptors = section.Number(nameof(options.Acceptors)) ?? options.Acceptors;
                options.Zone = section[nameof(options.Zone)] ?? options.Zone;
                options.ConnectionsMax = section.Number(nameof(options.ConnectionsMax)) ?? options.ConnectionsMax;
                if (section[nameof(options.ListenAddress)] is { } listen)
                    options.ListenAddress = IPAddress.TryParse(listen, out var address)
                        ? address
                        : throw section.NotA("IP address", nameof(options.ListenAddress));
                options.Join = section.Flag(nameof(options.Join)) ?? options.Join;
                options.Restore = section.Flag(nameof(options.Restore)) ?? options.Restore;
                options.StartTimeout = section.Time(nameof(options.StartTimeout)) ?? options.StartTimeout;
                options.ConnectTimeout = section.Time(nameof(options.ConnectTimeout));
                options.CompactWithin = section.LongTime(nameof(options.CompactWithin)) ?? options.CompactWithin;
                options.ScrubWithin = section.LongTime(nameof(options.ScrubWithin)) ?? options.ScrubWithin;
                options.DeploymentTime = section.LongTime(nameof(options.DeploymentTime)) ?? options.DeploymentTime;
                options.FormerServiceId = section[nameof(options.FormerServiceId)] ?? options.FormerServiceId;
                options.DiskReserveBytes = section.Number<long>(nameof(options.DiskReserveBytes)) ?? options.DiskReserveBytes;
                options.BlockCacheBytes = section.Number<long>(nameof(options.BlockCacheBytes)) ?? options.BlockCacheBytes;
                options.MaxOpenFiles = section.Number(nameof(options.MaxOpenFiles)) ?? options.MaxOpenFiles;
                options.HoldActivations = section.Flag(nameof(options.HoldActivations)) ?? options.HoldActivations;
                options.Tls = Tls(section) ?? options.Tls;
                options.Insecure = section.Flag(nameof(options.Insecure)) ?? options.Insecure;
            }
        );
        AddDirectory(builder, section);
    }

    public void Configure(IClientBuilder builder, string? name, IConfigurationSection section)
    {
        RequireOwn(section);
        WarnOfUnknownKeys<WriteOnceClientOptions>(builder.Services, section);
        builder.UseWriteOnce(
            (WriteOnceClientOptions options) =>
            {
                Bind(section, options.Nodes);
                options.OperationTimeout = section.Time(nameof(options.OperationTimeout)) ?? options.OperationTimeout;
                options.Tls = Tls(section) ?? options.Tls;
            }
        );
    }

    /// <summary>For servers, which have no code of the application that could add it.</summary>
    private static void AddDirectory(ISiloBuilder builder, IConfigurationSection section)
    {
        var value = section[nameof(DistributedDirectory)];
        var isFlag = bool.TryParse(value, out var isOn);
        if (isFlag ? isOn : !string.IsNullOrEmpty(value))
            DistributedDirectory.AddTo(builder, isFlag ? null : value);
        builder.Configure<GrainDirectoryOptions>(options =>
            options.RangeLeaseDuration = section.Time(nameof(options.RangeLeaseDuration)) ?? options.RangeLeaseDuration
        );
    }

    /// <summary>A section without a ProviderType may be meant for another provider, so all its keys must be known.</summary>
    private static void RequireOwn(IConfigurationSection section)
    {
        if (section["ProviderType"] is not null)
            return;
        var known = Keys.Select(key => key.Split(':')[0]).Append("ProviderType");
        if (section.GetChildren().ExceptBy(known, child => child.Key, StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } other)
            throw new OrleansConfigurationException(
                $"{section.Path} has no ProviderType, and {other.Path} is not a setting of {WriteOnceServices.Name}. "
                    + $"Correct that key, or name the clustering provider in {section.Path}:ProviderType."
            );
    }

    /// <summary>Before the options are checked: a misspelled key may be why one is missing.</summary>
    private static void WarnOfUnknownKeys<TOptions>(IServiceCollection services, IConfigurationSection section)
        where TOptions : class
    {
        SettingWarnings.Add(services, section, Keys);
        SettingWarnings.AddTimes(services, section, typeof(TOptions));
        services.AddOptions<TOptions>().Configure<SettingWarnings>((_, warnings) => warnings.ValidateConfiguration());
    }

    private static void Bind(IConfigurationSection section, IDictionary<string, string> nodes)
    {
        foreach (var node in section.GetSection(nameof(WriteOnceNodeOptions.Nodes)).GetChildren())
            nodes[node.Key] = node.Value ?? "";
    }

    private static ClusterTlsOptions? Tls(IConfigurationSection section) =>
        section.GetSection("Tls") is var tls && tls.Exists()
            ? new ClusterTlsOptions
            {
                CaFile = tls[nameof(ClusterTlsOptions.CaFile)] ?? "",
                CertificateFile = tls[nameof(ClusterTlsOptions.CertificateFile)] ?? "",
                KeyFile = tls[nameof(ClusterTlsOptions.KeyFile)] ?? "",
            }
            : null;
}
