using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>The settings that all parts of a <see cref="MembershipHost"/> share.</summary>
/// <param name="Node">The node's name, one of the options' nodes.</param>
/// <param name="ClusterId">The cluster's id, the same on all nodes.</param>
/// <param name="Options">Valid options.</param>
/// <param name="Loggers">Creates the loggers.</param>
/// <param name="Time">The clock.</param>
/// <param name="Certificates">The certificates of this process; null without TLS.</param>
internal sealed record MembershipSettings(
    string Node,
    string ClusterId,
    WriteOnceClusteringOptions Options,
    ILoggerFactory Loggers,
    TimeProvider Time,
    ClusterCertificates? Certificates = null
)
{
    private static readonly RocksDbStoreOptions SmallStore = new()
    {
        BlockCacheBytes = 4 << 20,
        WriteBufferBytes = 4 << 20,
        MaxOpenFiles = 64,
        VerifyOnOpen = false,
    };

    /// <summary>The clock for backups. Unlike <see cref="Time"/>, it is right again as soon as the system's clock is.</summary>
    public TimeProvider WallClock => (Time as SteadyClock)?.Source ?? Time;

    /// <summary>Resolves the host names of all nodes.</summary>
    public HostResolver Resolver { get; init; } = HostResolver.Shared;

    /// <summary>Runs the background jobs of the node.</summary>
    public Scheduler Scheduler { get; init; } = new(Time);

    /// <summary>Runs before the node opens or creates a store, and throws if the configuration is wrong.</summary>
    public Action BeforeOpening { get; init; } = () => { };

    /// <summary>Opens the store of the membership.</summary>
    public Func<IRegisterStore> OpenStore { get; init; } = () => RocksDbRegisterStore.Open(Options.DataDirectory, Node, SmallStore);

    /// <summary>Wraps the transport; by default unchanged.</summary>
    public Func<IAcceptorTransport, IAcceptorTransport> WrapTransport { get; init; } = transport => transport;

    /// <summary>Answers the requests of operators; null if the node takes none.</summary>
    public RequestDelegate? Operators { get; init; }

    /// <summary>Answers <see cref="Wire.Compact"/> while the application's registers run; null if the node does not.</summary>
    public Func<byte[], byte[]>? Compact { get; init; }

    /// <summary>Answers <see cref="Wire.Repair"/> while the application's registers run; null if the node does not.</summary>
    public Func<RepairCall, Task<byte[]>>? RepairAsync { get; init; }

    /// <inheritdoc cref="NodeDetails.Behind"/>
    public Func<IReadOnlyDictionary<string, NodeSync>?> FindBehind { get; init; } = () => null;

    /// <summary>Finds the latest format that a guest declares: 0 if it declares none or does not answer, and null while this node's silo
    /// cannot ask.</summary>
    public Func<SiloAddress, CancellationToken, Task<int?>> FindFormatAsync { get; init; } = (_, _) => Task.FromResult<int?>(0);

    /// <summary>Reads the roster if this node is a server, and otherwise returns null.</summary>
    public Func<CancellationToken, Task<Roster?>> ReadServerRosterAsync { get; init; } = _ => Task.FromResult<Roster?>(null);

    /// <summary>What the silo is, once it has begun to start; null if it has no registers.</summary>
    public Func<Applicant?> Applicant { get; init; } = () => null;

    /// <summary>Ends the process, as Orleans does for a silo that cannot go on; null for a node without a silo.</summary>
    public IFatalErrorHandler? FatalErrors { get; init; }

    /// <summary>Ends the process after a failure in a step that only a new start can repeat safely.</summary>
    public void EndProcess(string reason, Exception exception)
    {
        try
        {
            FatalErrors?.OnFatalException(Node, reason, exception);
        }
        catch (Exception)
        {
            // The handler logs first, which fails without memory.
            Environment.FailFast(reason, exception);
        }
    }

    /// <summary>The error for a call before the start or after the stop.</summary>
    public InvalidOperationException NotRunning() =>
        new InvalidOperationException($"Node '{Node}' is not running: it has not started yet, or is stopping.").Expected();
}
