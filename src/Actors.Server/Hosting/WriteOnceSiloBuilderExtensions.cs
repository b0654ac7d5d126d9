using Actors;
using Actors.ClusterClient;
using Actors.ClusterClient.Orleans10;
using Actors.Infrastructure;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Backups;
using Actors.Server.Census;
using Actors.Server.Compaction;
using Actors.Server.Data;
using Actors.Server.Declarations;
using Actors.Server.Diagnostics;
using Actors.Server.Features;
using Actors.Server.Feeds;
using Actors.Server.GrainDirectory;
using Actors.Server.Grains;
using Actors.Server.GrainState;
using Actors.Server.Health;
using Actors.Server.Hosting;
using Actors.Server.Maps;
using Actors.Server.Node;
using Actors.Server.Operator;
using Actors.Server.Overload;
using Actors.Server.Reminders;
using Actors.Server.Repairs;
using Actors.Server.Scrubbing;
using Actors.Server.Sharing;
using Actors.Server.Sweeps;
using Actors.Server.Timelines;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Serialization;

namespace Orleans.Hosting;

/// <summary>Write-once registers for a silo.</summary>
public static class WriteOnceSiloBuilderExtensions
{
    // Code that does not use Orleans, so its exceptions have no codec of their own.
    private static readonly string[] WithoutOrleans = ["Actors.ClusterClient.Tls", "Actors.Storage", "Actors.Protocol", "Actors.Runtime"];

    /// <summary>
    /// Makes this silo a node that keeps write-once registers; use them through <see cref="IRegisters"/>.
    /// <code>
    /// silo.Configure&lt;SiloOptions&gt;(o => o.SiloName = "n1")
    ///     .AddWriteOnce(node => RocksDbRegisterStore.Open("./data/n1", node), o => { foreach (var n in nodes) o.Nodes.Add(n); });
    /// </code>
    /// The silo's start completes when a majority of the nodes votes: see <see cref="WriteOnceOptions.StartTimeout"/>.
    /// With <c>UseWriteOnceClustering</c> in the same silo, before or after this call, the store is bound to the node: a node with an empty
    /// store, or one that was restored from a backup, does not vote. Without it, no other node knows with which store this node voted. Such
    /// a store then votes as if it had never promised anything, and a decided register can get another value. So use this call alone only
    /// if no store is ever lost or restored. Only the stores remember the list of nodes then, and nodes with different lists do not answer
    /// each other.
    /// </summary>
    /// <param name="builder">The silo. Its name is the node's name, and must never change.</param>
    /// <param name="store">Opens the node's durable store.</param>
    /// <param name="configure">Sets at least <see cref="WriteOnceOptions.Nodes"/>. A second call adds its options to those of the first,
    /// and its store is the one that is used.</param>
    public static ISiloBuilder AddWriteOnce(this ISiloBuilder builder, RegisterStoreFactory store, Action<WriteOnceOptions> configure)
    {
        builder.Services.Replace(ServiceDescriptor.Singleton(store));
        return builder.AddWriteOnce(options => options.Configure(configure));
    }

    /// <summary>Does the same with the store of the service <see cref="RegisterStoreFactory"/>.</summary>
    /// <param name="builder">The silo. Its name is the node's name, and must never change.</param>
    /// <param name="configure">Sets at least <see cref="WriteOnceOptions.Nodes"/>. A second call adds its options to those of the
    /// first.</param>
    /// <inheritdoc cref="AddWriteOnce(ISiloBuilder, RegisterStoreFactory, Action{WriteOnceOptions})"/>
    public static ISiloBuilder AddWriteOnce(this ISiloBuilder builder, Action<OptionsBuilder<WriteOnceOptions>> configure)
    {
        configure(builder.Services.AddOptions<WriteOnceOptions>());
        if (builder.Services.Any(service => service.ServiceType == typeof(RegisterHost)))
            return builder;
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<NodeStore>();
        builder.Services.AddSingleton<IBoundStore>(services => services.GetRequiredService<NodeStore>());
        builder.Services.AddSingleton<IValidateOptions<WriteOnceOptions>, WriteOnceOptionsValidator>();
        // Always open, unless another part has registered a gate that it opens and closes.
        builder.Services.TryAddSingleton<VotingGate>();
        builder.Services.TryAddSingleton<StoreMemory>();
        builder.Services.TryAddSingleton<LiveNodes>();
        builder.Services.AddSingleton<DiskReserve>();
        builder.Services.AddAdmissionControl();
        builder.Services.AddSingleton<RegisterHost>();
        builder.Services.AddSingleton<AcceptorEndpoint>();
        builder.Services.AddSingleton<NodeInspector>();
        builder.Services.AddSingleton<ServingWait>();
        builder.Services.AddSiloStart();
        builder.Services.AddDeclarations();
        builder.Services.TryAddSingleton<JobHost>();
        builder.Services.TryAddSingleton<Scheduler>();
        builder.Services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<JobHost>().Work);
        builder.Services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(static services =>
            services.GetRequiredService<JobHost>().Work
        );
        builder.Services.AddCensus();
        StorageDeclarations.Add(builder.Services);
        builder.Services.AddSingleton<IPostConfigureOptions<GrainTypeOptions>, NodeGrains>();
        builder.Services.AddSingleton<IPostConfigureOptions<GrainTypeOptions>, StreamGrains>();
        builder.Services.AddSingleton(services => Votes(services) ? NodeRegisters(services) : GuestRegisters(services));
        builder.Services.AddSingleton<IServing>(services =>
            Votes(services)
                ? ActivatorUtilities.CreateInstance<NodeServing>(services)
                : ActivatorUtilities.CreateInstance<GuestServing>(services)
        );
        builder.Services.AddSingleton<IRegisters>(services => services.GetRequiredService<SiloRegisters>().Registers);
        builder.Services.AddSingleton(services => services.GetRequiredService<SiloRegisters>().Inspector);
        builder.Services.AddSingleton<IProblemSource>(services => services.GetRequiredService<SiloRegisters>().Registers.Machines!);
        builder.Services.AddSingleton(static services => new ClusterTimeline(services.GetRequiredService<SiloRegisters>().Registers));
        DrillCalls.Add(builder.Services);
        builder.Services.AddGrainLogs();
        builder.Services.TryAddSingleton<KnownSilos>();
        ReminderFeature.Add(builder.Services);
        DirectoryFeatures.Add(builder.Services);
        FeatureSilos.Add(builder.Services);
        StoredData.Add(builder.Services);
        StateFeeds.Add(builder.Services);
        builder.Services.TryAddSingleton<OperationPipeline>();
        builder.Services.AddSingleton<IStateFeeds, FeedOperator>();
        MapExpiry.Add(builder.Services);
        SweepService.Add(builder.Services);
        Scrubber.Add(builder.Services);
        builder.Services.AddHostedService<RepairService>();
        Compactor.Add(builder.Services);
        builder.Services.AddHostedService<ConversionJob>();
        CleanupService.Add(builder.Services);
        builder.Services.AddSingleton<CompactionJobs>();
        builder.AddOutgoingGrainCallFilter<LocalWriteOnceCalls>();
        builder.AddOutgoingGrainCallFilter<ForeignStreamAgents>();
        builder.AddIncomingGrainCallFilter<GrainMoves>();
        builder.Services.AddSingleton<IClusterFigures, ClusterFigures>();
        SiloFigures.Add(builder.Services);
        builder.Services.AddPlacementDirector<NodePlacement, NodePlacementDirector>();
        builder.Services.AddOptions<LoggerFilterOptions>().PostConfigure<TimeProvider>(RepeatedLines.LeaveOut);
        PlacementRetries.Quieten(builder.Services);
        SingleNodeStart.Add(builder.Services);
        builder.Services.Configure<ExceptionSerializationOptions>(static options =>
            options.SupportedNamespacePrefixes.UnionWith(WithoutOrleans)
        );
        NoGrainDirectory.Add(builder);
        return builder;
    }

    private static bool Votes(IServiceProvider services) => services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.Votes;

    private static SiloRegisters NodeRegisters(IServiceProvider services)
    {
        var host = services.GetRequiredService<RegisterHost>();
        host.Gate.Waited = services.GetRequiredService<AdmissionCounts>().OnWaited;
        return new SiloRegisters(host, services.GetRequiredService<NodeInspector>(), host);
    }

    /// <summary>A guest proposes as a client does.</summary>
    private static SiloRegisters GuestRegisters(IServiceProvider services)
    {
        var options = services.GetRequiredService<IOptions<WriteOnceOptions>>().Value;
        var registers = new ClientRegisters(services.GetRequiredService<IClusterClient>(), options.CallTime, services.OwnClock());
        registers.Gate.Waited = services.GetRequiredService<AdmissionCounts>().OnWaited;
        return new SiloRegisters(registers, registers);
    }
}
