namespace Actors.ClusterClient.Orleans10;

/// <summary>All that Actors finds in Orleans by name, where no compiler checks it. Code that adds such a name adds it here too.</summary>
internal static class Reliances
{
    private const string Core = "Orleans.Core",
        Runtime = "Orleans.Runtime",
        Streaming = "Orleans.Streaming",
        Transactions = "Orleans.Transactions",
        LostCalls = "calls may time out after a silo has crashed and restarted",
        Undeclared = "the status does not name a silo that lacks this feature";

    /// <summary>Of each silo with the clustering or the registers.</summary>
    public static Reliance[] OfSilo { get; } =
    [
        new(
            "FailedStart",
            GuardsData: false,
            "a silo whose start fails may keep its ports open and a core busy",
            Runtime,
            FailedStart.Parts
        ),
        new(
            "AddressCaches",
            GuardsData: false,
            "calls may fail while a silo stops",
            Runtime,
            "Orleans.Runtime.GrainDirectory.LocalGrainDirectory DirectoryCache",
            "Orleans.Runtime.GrainDirectory.CachedGrainLocator cache"
        ),
        new(
            "SuccessorConnections",
            GuardsData: false,
            LostCalls,
            Core,
            "Orleans.Runtime.Messaging.ConnectionManager connections OnConnectionTerminated(SiloAddress,Connection,Exception)",
            "Orleans.Runtime.Messaging.ConnectionManager+ConnectionEntry Connections"
        ),
        new("SuccessorConnections", GuardsData: false, LostCalls, Runtime, "Orleans.Runtime.Messaging.SiloConnection RemoteSiloAddress"),
        new(
            "CommitDeadline",
            GuardsData: false,
            "a transaction may block the deactivation of its grain for hours",
            Transactions,
            "Orleans.Transactions.Abstractions.ITransactionManagerExtension",
            "Orleans.Transactions.Abstractions.ITransactionalResourceExtension"
        ),
        new(
            "RefusedPrepares",
            GuardsData: false,
            "a transaction whose state is refused ends with a timeout",
            Transactions,
            "Orleans.Transactions.Abstractions.ITransactionManagerExtension PrepareAndCommit(String,Guid "
                + "Prepared(String,Guid,DateTime,ParticipantId,TransactionalStatus)",
            "Orleans.Transactions.TransactionalStatus CommitFailure",
            "Orleans.Transactions.Abstractions.PendingTransactionState`1 TransactionId TimeStamp TransactionManager",
            "Orleans.Transactions.ParticipantId Name Reference"
        ),
        new(
            "StreamGrains",
            GuardsData: false,
            "the grain of a stream's subscriptions may be placed on a silo without streams, and fail",
            Streaming,
            "Orleans.Streams.PubSubRendezvousGrain .ctor(PubSubGrainStateStorageFactory"
        ),
        new(
            "GrainMoves",
            GuardsData: false,
            "a busy subscriber may stay on a silo without the stream provider",
            Runtime,
            "Orleans.Runtime.GrainLifecycle GetMigrationParticipants()"
        ),
        new(
            "IncomingCalls",
            GuardsData: false,
            "the tick of a reminder may be repeated if its handler outlasts the response timeout",
            Core,
            "Orleans.Runtime.GrainMethodInvoker stage filters"
        ),
        new(
            "ForeignStreamAgents",
            GuardsData: true,
            "a restored cluster could end subscriptions of the old one",
            Core,
            "Orleans.Runtime.Constants StreamPullingAgentType=sys.svc.stream.agent"
        ),
        new(
            "DrillCalls",
            GuardsData: true,
            "a restore drill could run durable jobs",
            "Orleans.DurableJobs",
            "Orleans.DurableJobs.IDurableJobReceiverExtension HandleDurableJobAsync(IJobRunContext,CancellationToken)"
        ),
        new(
            "ShardOwners",
            GuardsData: false,
            "durable jobs in the journals of Actors.Journaling may wait until their silo ends, or permanently after a restore",
            "Orleans.DurableJobs",
            "Orleans.DurableJobs.JournaledJobShardManager OwnerProperty=DurableJobsOwner "
                + "MembershipVersionProperty=DurableJobsMembershipVersion"
        ),
    ];

    public static Reliance[] OfLease { get; } =
    [
        new("LeaseGate", GuardsData: true, "timers could tick without the lease, or stop", Runtime, "Orleans.Runtime.IGrainTimerInvoker"),
        new("DistributedDirectory", GuardsData: true, "a grain could have two activations", Runtime, DistributedDirectory.Class),
    ];

    public static Reliance[] OfReminders { get; } =
    [
        new(
            "OrleansReminders",
            GuardsData: true,
            SilentReminders,
            "Orleans.Reminders",
            "Orleans.Runtime.ReminderService.LocalReminderService",
            "Orleans.ReminderData GrainId ETag .ctor(GrainId,String,String)"
        ),
        new(
            "OrleansReminders",
            GuardsData: false,
            "observers of ReminderEvents get no events",
            "Orleans.Reminders",
            "Orleans.Reminders.Diagnostics.ReminderEvents Listener"
        ),
        new(
            "RemindersSiloBuilderExtensions",
            GuardsData: false,
            "a reminder table in memory is taken for a durable one",
            "Orleans.Reminders",
            "Orleans.Runtime.ReminderService.InMemoryReminderTable"
        ),
    ];

    public static Reliance[] OfGrainStorage { get; } =
    [
        new(
            "TransactionRecords",
            GuardsData: true,
            "a crash or an expiry could undo one half of a transaction",
            Transactions,
            "Orleans.Transactions.TransactionalStateRecord`1 PendingStates Metadata CommittedState CommittedSequenceId",
            "Orleans.Transactions.Abstractions.PendingTransactionState`1 SequenceId TransactionId State",
            "Orleans.Transactions.Abstractions.TransactionalStateMetaData CommitRecords",
            "Orleans.Transactions.Abstractions.TransactionalStateAttribute .ctor(String"
        ),
        new(
            "LocalActivations",
            GuardsData: false,
            "a grain is not deactivated when its state is changed or expires",
            Runtime,
            "Orleans.Runtime.ActivationDirectory FindTarget(GrainId)"
        ),
        new(
            "LocalActivations",
            GuardsData: false,
            "an overloaded silo may shed the write of a grain that deactivates",
            Runtime,
            "Orleans.Runtime.ActivationData State",
            "Orleans.Runtime.ActivationState Deactivating"
        ),
        new(
            "GrainLocators",
            GuardsData: false,
            "all activations of a burst begin at once",
            Runtime,
            $"{GrainLocators.Resolver} GetGrainLocator(GrainType)"
        ),
        new("OrleansFeatures", GuardsData: false, Undeclared, Transactions, "Orleans.Transactions.Abstractions.ITransactionalStateFactory"),
        new("OrleansFeatures", GuardsData: false, Undeclared, "Orleans.DurableJobs", "Orleans.DurableJobs.ILocalDurableJobManager"),
        new(
            "StateKinds",
            GuardsData: true,
            "a JournaledGrain could confirm events that are not stored",
            "Orleans.EventSourcing",
            "Orleans.EventSourcing.JournaledGrain`2",
            "Orleans.EventSourcing.StateStorage.GrainStateWithMetaData`1",
            "Orleans.EventSourcing.LogStorage.LogStateWithMetaData`1"
        ),
        new(
            "SubscriptionLists",
            GuardsData: true,
            "subscriptions of streams could expire, or fill their state and stop their stream",
            Streaming,
            "Orleans.Streams.PubSubRendezvousGrain",
            "Orleans.Streams.PubSubGrainState Consumers"
        ),
        new(
            "SubscriptionEditor",
            GuardsData: false,
            "'actors erase' fails if there are subscriptions of streams",
            Streaming,
            "Orleans.Streams.PubSubGrainState Producers Consumers",
            "Orleans.Streams.PubSubPublisherState Producer Stream",
            "Orleans.Streams.PubSubSubscriptionState Consumer Stream SubscriptionId",
            "Orleans.Streams.GrainBasedPubSubRuntime .ctor(IGrainFactory)",
            "Orleans.Streams.IStreamPubSub UnregisterConsumer(GuidId,QualifiedStreamId)"
        ),
    ];

    public static Reliance[] OfStreams { get; } =
    [
        new(
            "PullingAgent",
            GuardsData: true,
            "streams cannot deliver their events",
            Streaming,
            "Orleans.Streams.PersistentStreamPullingAgent pubSub pubSubCache deliveryBackoffProvider "
                + "AddSubscriber(GuidId,QualifiedStreamId,GrainId,String,CancellationToken) "
                + "RemoveSubscriber(GuidId,QualifiedStreamId,CancellationToken)"
        ),
        new(
            "AgentPubSub",
            GuardsData: true,
            "streams cannot find their subscribers",
            Streaming,
            "Orleans.Streams.StreamPubSubImpl explicitPubSub",
            "Orleans.Streams.ImplicitStreamSubscriberTable GetOrAddImplicitSubscribers(String) "
                + "MakeSubscriptionGuid(GrainType,QualifiedStreamId) .ctor(GrainBindingsResolver",
            "Orleans.Streams.ImplicitStreamSubscriberTable+StreamSubscriber GetGrainId(QualifiedStreamId) get_GrainType()"
        ),
        new(
            "AgentCalls",
            GuardsData: true,
            "failed events would be kept without their cause, and a subscriber could keep its silo from stopping",
            Streaming,
            "Orleans.Streams.IStreamConsumerExtension DeliverBatch(GuidId GetSequenceToken(GuidId ErrorInStream(GuidId",
            "Orleans.Streams.PubSubRendezvousGrain"
        ),
        new(
            "AgentRequest",
            GuardsData: true,
            "the events of a batch would be dead-lettered after a silo has died",
            Streaming,
            "Orleans.Streams.IStreamConsumerExtension DeliverBatch(GuidId,QualifiedStreamId,IBatchContainer,StreamHandshakeToken",
            "Orleans.Streams.StreamHandshakeToken CreateDeliveyToken(StreamSequenceToken)"
        ),
        new(
            "ListCalls",
            GuardsData: true,
            LostSubscribers,
            Streaming,
            "Orleans.Streams.PubSubRendezvousGrain State RegisterProducer(QualifiedStreamId,GrainId RegisterConsumer(GuidId "
                + "UnregisterConsumer(GuidId GetAllSubscriptions(QualifiedStreamId",
            "Orleans.Streams.PubSubGrainState Producers",
            "Orleans.Streams.PubSubPublisherState Producer"
        ),
        new(
            "ListCalls",
            GuardsData: true,
            LostSubscribers,
            Core,
            "Orleans.ISiloControl SendControlCommandToProvider(String,Int32,Object,CancellationToken)",
            "Orleans.Runtime.Constants SiloControlType=sys.svc.silo-control"
        ),
        new(
            "Addressees",
            GuardsData: false,
            "dead letters cannot be resent",
            Streaming,
            "Orleans.Streams.GrainBasedPubSubRuntime .ctor(IGrainFactory)"
        ),
        new(
            "SubscriberPlacement",
            GuardsData: true,
            "a subscriber on a silo without the stream provider would lose its events",
            Runtime,
            "Orleans.Runtime.GrainDirectory.GrainLocator Lookup(GrainId)"
        ),
        new(
            "QueueBalancer",
            GuardsData: true,
            "a queue could go to a silo without the stream provider",
            Streaming,
            "Orleans.Streams.ConsistentRingQueueBalancer"
        ),
        new(
            "DeadAgents",
            GuardsData: false,
            "the agents of dead silos stay in the subscriptions of idle streams",
            Streaming,
            "Orleans.Streams.PubSubRendezvousGrain",
            "Orleans.Streams.PubSubGrainState Producers Consumers",
            "Orleans.Streams.PubSubPublisherState Producer Stream"
        ),
    ];

    public static Reliance[] OfClient { get; } =
    [
        new(
            "GatewayConnections",
            GuardsData: false,
            "a client that makes no calls may be cut off after restarts of silos",
            Core,
            "Orleans.Messaging.GatewayManager knownGateways",
            "Orleans.Runtime.Messaging.ConnectionManager GetConnection(SiloAddress)"
        ),
        new(
            "GenericClasses",
            GuardsData: false,
            "a client that starts while only servers run may never find the class of a generic grain",
            Core,
            "Orleans.GrainInterfaceTypeToGrainTypeResolver _genericMapping"
        ),
    ];

    public static Reliance[] OfStreamClient { get; } =
    [
        new("ClientSubscription", GuardsData: true, LostSubscriptions, Core, "Orleans.ClientGrainContext _extensions"),
        new(
            "ClientSubscription",
            GuardsData: true,
            LostSubscriptions,
            Streaming,
            "Orleans.Streams.IStreamConsumerExtension",
            "Orleans.Streams.StreamConsumerExtension allStreamObservers",
            "Orleans.Streams.GrainBasedPubSubRuntime .ctor(IGrainFactory)",
            "Orleans.Streams.StreamSubscriptionHandleImpl`1 streamImpl expectedToken filterData ErrorInStream(Exception)",
            "Orleans.Streams.StreamHandshakeToken Token set_Token",
            "Orleans.Streams.StartPositionToken StartPosition"
        ),
    ];

    private static string SilentReminders => "reminders could fall silent";

    private static string LostSubscribers => "a subscription that was stored by a failed call could get no events";

    private static string LostSubscriptions => "a client could lose its subscriptions when silos restart";
}
