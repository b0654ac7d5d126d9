using Actors;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Orleans10;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Background;
using Actors.Server.Census;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Compaction;
using Actors.Server.Declarations;
using Actors.Server.GrainDirectory;
using Actors.Server.Grains;
using Actors.Server.Health;
using Actors.Server.Hosting;
using Actors.Server.Maps;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Server.Node.Start;
using Actors.Server.Operator;
using Actors.Server.Problems;
using Actors.Server.Repairs;
using Actors.Server.Scrubbing;
using Actors.Server.Singletons;
using Actors.Settings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Orleans.Hosting;

/// <summary>Clustering with no external database, for silos.</summary>
public static class WriteOnceClusteringSiloBuilderExtensions
{
    /// <summary>
    /// Keeps the cluster's membership in write-once registers on the nodes themselves. While a majority of the nodes is up, silos join and
    /// leave, whichever node is gone. The silo's start waits for that majority.
    /// <code>
    /// silo.Configure&lt;SiloOptions&gt;(o => o.SiloName = "n1")
    ///     .UseWriteOnceClustering(o =>
    ///     {
    ///         o.Nodes["n1"] = "10.0.0.1:7102";
    ///         o.Nodes["n2"] = "10.0.0.2:7102";
    ///         o.Nodes["n3"] = "10.0.0.3:7102";
    ///         o.DataDirectory = "./data/n1/cluster";
    ///     });
    /// </code>
    /// Every service <see cref="IBoundStore"/> is bound to the node; <c>AddWriteOnce</c> in the same silo, before or after this call, adds
    /// that of its registers.
    /// </summary>
    /// <param name="builder">The silo. Its name is the node's name, and must never change.</param>
    /// <param name="configure">Sets at least the nodes and the data directory. A second call adds its options to those of the
    /// first.</param>
    public static ISiloBuilder UseWriteOnceClustering(this ISiloBuilder builder, Action<WriteOnceClusteringOptions> configure)
    {
        builder.Services.Configure(configure);
        if (builder.Services.Any(service => service.ServiceType == typeof(MembershipHost)))
            return builder;
        SettingWarnings.Add(builder.Services);
        builder
            .Services.AddOptions<WriteOnceClusteringOptions>()
            .PostConfigure<SettingWarnings, IOptions<WriteOnceNodeOptions>>(CheckPaths);
        builder.Services.TryAddSingleton(TimeProvider.System);
        SteadyClock.Add(builder.Services, TimeProviderNames.Membership, isOwn: true);
        SteadyClock.Add(builder.Services, TimeProviderNames.SystemTimers, isOwn: true);
        builder.Services.AddSingleton<IValidateOptions<WriteOnceClusteringOptions>, WriteOnceClusteringOptionsValidator>();
        HostResolver.Add(builder.Services);
        builder.Services.AddSingleton(services => new OwnAddress(
            services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName,
            services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value,
            services.GetRequiredService<ILogger<OwnAddress>>(),
            services.OwnClock(),
            services.GetRequiredService<HostResolver>(),
            services.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? CancellationToken.None
        ));
        builder.Services.AddSingleton(SettingsOf);
        builder.Services.AddSingleton(services => new MembershipHost(
            services.GetRequiredService<MembershipSettings>(),
            services.GetServices<IBoundStore>(),
            services.GetRequiredService<OwnAddress>()
        ));
        builder.Services.TryAddSingleton<Scheduler>();
        Scrubber.Add(builder.Services);
        Prober.Add(builder.Services);
        builder.Services.AddSingleton<SyncHealth>();
        builder.Services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<SyncHealth>());
        RecentLines.Add(builder.Services);
        builder.Services.AddDeclarations();
        builder.Services.Declare(static _ => [Feature.Of(FeatureKinds.Clustering)]);
        builder.Services.AddProblems();
        builder.Services.AddSingleton<IProblemSource, DifferenceProblems>();
        builder.Services.AddSingleton<IProblemSource>(static services =>
            (services.GetRequiredService<ISiloMembership>() as MembershipHost)?.Newcomers ?? new(_ => false, services.OwnClock())
        );
        builder.Services.AddSingleton<NodeReports>();
        ApplicationMap.Add(builder.Services);
        builder.Services.TryAddSingleton<OperationPipeline>();
        builder.Services.AddSingleton<OperatorPort>();
        builder.Services.AddSingleton(static services => new ShownLocks(services, services.OwnClock())
        {
            IsAsked = services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value.Votes,
        });
        builder.Services.AddHostedService<LockSampler>();
        // By a factory: without AddWriteOnce, a host that validates its services would miss their parts.
        builder.Services.AddSingleton(static services => ActivatorUtilities.CreateInstance<ClusterCompaction>(services));
        builder.Services.AddSingleton<IRepairHost>(static services => ActivatorUtilities.CreateInstance<RepairHost>(services));
        builder.Services.AddSingleton(static services => ActivatorUtilities.CreateInstance<RepairCalls>(services));
        builder.Services.AddSingleton(static services => ActivatorUtilities.CreateInstance<ClusterRepair>(services));
        builder.Services.AddSingleton(services => new MembershipGuest(
            services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName,
            services.GetRequiredService<IOptions<ClusterOptions>>().Value.ClusterId,
            services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value,
            services.GetRequiredService<ILogger<MembershipGuest>>(),
            services.GetRequiredKeyedService<TimeProvider>(TimeProviderNames.Membership),
            services.GetRequiredService<HostResolver>(),
            services.FindCertificates()
        ));
        builder.Services.AddClusterCertificates(services => services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value.Tls);
        builder.Services.AddSingleton<OpenPortsValidator>();
        builder.Services.AddSingleton<IConfigurationValidator>(services => services.GetRequiredService<OpenPortsValidator>());
        builder.UseTlsAtPorts();
        NoGrainDirectory.Add(builder);
        // What else votes on this silo does so only with the stores that this node has voted with.
        builder.Services.Replace(
            ServiceDescriptor.Singleton(services => services.GetRequiredService<MembershipHost>().Voting.RegistersGate)
        );
        builder.Services.Replace(ServiceDescriptor.Singleton(services => services.GetRequiredService<MembershipHost>().Cluster.Memory));
        // The generation comes from the store, which a tool must not open.
        if (!HostingTool.Runs(builder.Services))
            builder.Services.Replace(ServiceDescriptor.Singleton<ILocalSiloDetails, ClusterSiloDetails>());
        builder.Services.Configure<ClusterMembershipOptions>(options =>
        {
            // Orleans would declare a silo dead that it has not met, if its generation seems to be an hour old by the clock.
            options.SiloGenerationRetirementAge = null;
            // A silo would have a silo declared dead that seems to join for too long, by its own clock and that of the other, which gossip
            // tells. Probes find dead ones.
            options.EvictWhenMaxJoinAttemptTimeExceeded = false;
        });
        builder.Services.AddSingleton<GuestTarget>();
        builder.Services.AddSingleton<ClusterOperator>();
        builder.Services.AddSingleton<IClusterOperator>(static services => services.GetRequiredService<ClusterOperator>());
        builder.Services.AddSingleton<Goodbye>();
        builder.Services.AddOptions<LoggerFilterOptions>().PostConfigure<Goodbye>(RepeatedLines.LeaveOutGoodbye);
        builder.Services.AddSingleton<MembershipWait>();
        builder.Services.AddSingleton<BackupWait>();
        builder.Services.AddSingleton<JoinTurns>();
        builder.Services.AddSiloStart(services =>
            services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value.Votes
                ? services.GetRequiredService<MembershipHost>()
                : services.GetRequiredService<MembershipGuest>()
        );
        builder.Services.AddSingleton<IMembershipTable>(services => new WriteOnceMembershipTable(
            services.GetRequiredService<ISiloMembership>(),
            services.GetRequiredService<SiloStart>().StartMembershipAsync,
            services.GetRequiredService<IOptions<ClusterMembershipOptions>>().Value.NumVotesForDeathDeclaration
        ));
        // Without UseSiloLease, it refuses the grain classes that demand a lease.
        builder.Services.TryAddSingleton<LeaseGate>();
        builder.Services.AddSingleton<IConfigureGrainContextProvider>(services => services.GetRequiredService<LeaseGate>());
        return builder;
    }

    private static MembershipSettings SettingsOf(IServiceProvider services) =>
        new(
            services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName,
            services.GetRequiredService<IOptions<ClusterOptions>>().Value.ClusterId,
            services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value,
            services.GetRequiredService<ILoggerFactory>(),
            // Orleans compares the times in the table with its own.
            services.GetRequiredKeyedService<TimeProvider>(TimeProviderNames.Membership),
            services.FindCertificates()
        )
        {
            // Orleans checks the configuration once it has made the silo, and the silo's address comes from the node's store.
            BeforeOpening = services.GetRequiredService<OpenPortsValidator>().ValidateConfiguration,
            Resolver = services.GetRequiredService<HostResolver>(),
            Scheduler = services.GetRequiredService<Scheduler>(),
            FatalErrors = services.GetService<IFatalErrorHandler>(),
            Operators = context => services.GetRequiredService<OperatorPort>().HandleAsync(context),
            Applicant = () => services.GetService<Admission>()?.Applicant,
            Compact = asked => services.GetRequiredService<CompactionJobs>().Answer(asked),
            RepairAsync = call => services.GetRequiredService<RepairCalls>().AnswerAsync(call),
            FindBehind = services.GetRequiredService<SyncHealth>().FindBehind,
            FindFormatAsync = (silo, token) => FindFormatAsync(services, silo, token),
            ReadServerRosterAsync = token => ReadServerRosterAsync(services, token),
        };

    private static async Task<Roster?> ReadServerRosterAsync(IServiceProvider services, CancellationToken cancellationToken) =>
        services.GetService<RosterStore>() is { } roster && services.GetRequiredService<DeclaredSilos>().Own.IsServer()
            ? await roster.ChangeAsync(Task.FromResult, cancellationToken)
            : null;

    private static async Task<int?> FindFormatAsync(IServiceProvider services, SiloAddress silo, CancellationToken cancellationToken)
    {
        if (!services.GetRequiredService<ClusterProblems>().IsMember)
            return null;
        if (!services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot.Members.TryGetValue(silo, out var member))
            return 0;
        var timeout = services.GetRequiredService<ProblemTimeouts>().OfSource;
        return (await services.GetRequiredService<DeclaredSilos>().FindAsync(member, timeout, cancellationToken)).Declaration?.Format ?? 0;
    }

    private static void CheckPaths(WriteOnceClusteringOptions options, SettingWarnings warnings, IOptions<WriteOnceNodeOptions> node)
    {
        // With UseWriteOnce, the user has named the directory above that of the clustering.
        var directory = node.Value.DataDirectory is { Length: > 0 } above ? above : options.DataDirectory;
        warnings.CheckPath(nameof(options.DataDirectory), directory);
        warnings.CheckPaths(options.Tls);
    }
}
