using System.Security.Cryptography;
using System.Text;
using Actors.Demo;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;

namespace Actors.Silo.Nodes;

/// <summary>
/// Keys of the map and names of locks as builds without epochs kept them: with the %2F of the target, where this build has a '/'. After the
/// upgrade of a cluster, what is under such a name is copied to the one that the same target means now. That is done once, because %252F
/// makes such names now, and before any caller reaches the map or a lock.
/// </summary>
internal sealed partial class EarlierSpellings(
    LocalNodes nodes,
    IRegisters registers,
    KeyValueMap map,
    LockService locks,
    ILogger<EarlierSpellings> logger
)
{
    private const string Slash = "%2F";

    private static readonly RegisterValue Done = new(default, "text/plain");

    private readonly Lock _lock = new();
    private volatile bool _areCopied;
    private Task _copying = Task.CompletedTask;

    /// <summary>Completes when there is nothing left to copy.</summary>
    /// <exception cref="RegisterException">The cluster did not answer. The next call tries again.</exception>
    public async ValueTask CopyAsync(CancellationToken cancellationToken)
    {
        if (_areCopied)
            return;
        Task copying;
        lock (_lock)
            copying = _copying.IsCompleted && !_areCopied ? _copying = CopyAllAsync() : _copying;
        await copying.WaitAsync(cancellationToken);
    }

    /// <summary>Begins with it. If that fails, the first request tries again.</summary>
    public void Begin() =>
        _ = CopyAsync(CancellationToken.None).AsTask().ContinueWith(static copying => copying.Exception, TaskScheduler.Default);

    /// <summary>Has a request wait for that.</summary>
    public static async ValueTask<object?> CopyAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        await http.RequestServices.GetRequiredService<EarlierSpellings>().CopyAsync(http.RequestAborted);
        return await next(context);
    }

    private async Task CopyAllAsync()
    {
        // Without a node there are no stores of earlier builds either.
        if (nodes.All.Select(node => node.Cluster).FirstOrDefault(cluster => cluster is not null) is not { } cluster)
            return;
        if (await IsUpgradedAsync(cluster) && !await AreCopiedAsync())
        {
            foreach (var key in await map.KeysAsync(CancellationToken.None))
                if (IsEarlier(key))
                    await CopyItemAsync(key, Present(key));
            foreach (var name in await locks.Leases.FindHeldAsync(IsEarlier, CancellationToken.None))
                await CopyLockAsync(name, Present(name));
            (await registers.ProposeAsync(DemoKeys.Spellings, new Proposal(ProposalId.New(), Done))).Winner(DemoKeys.Spellings);
        }
        _areCopied = true;
    }

    private static async Task<bool> IsUpgradedAsync(MembershipHost cluster)
    {
        try
        {
            return await cluster.WasSetUpWithoutEpochsAsync(CancellationToken.None);
        }
        catch (ClusteringException exception)
        {
            throw new NoQuorumException(exception.Message, inner: exception);
        }
    }

    private async Task<bool> AreCopiedAsync() => (await registers.ReadAsync(DemoKeys.Spellings)).Winner(DemoKeys.Spellings) is not null;

    /// <summary>Another process may do the same, or have done it before it crashed: under one id, it counts once.</summary>
    private async Task CopyItemAsync(string key, string present)
    {
        if (await map.GetAsync(key) is not { } item)
            return;
        try
        {
            var result = await map.TryAddAsync(present, item.Value, item.ContentType, await map.NewIdAsync(IdOf(key)));
            if (result.Done)
                LogCopied(key, present);
            else
                LogStays(key, present);
        }
        catch (QuotaExceededException exception)
        {
            LogFull(key, present, exception.Message);
        }
    }

    /// <summary>Its holder may still rely on it, so it holds the lock of the present name for just as long.</summary>
    private async Task CopyLockAsync(string name, string present)
    {
        if (await locks.Leases.FindAsync(name) is not { } grant)
            return;
        var result = await locks.Leases.AcquireAsync(present, grant.Owner, grant.Lease);
        LogLock(name, present, (result.Grant ?? grant).Owner, grant.Lease);
    }

    private static bool IsEarlier(string name) => name.Contains(Slash, StringComparison.OrdinalIgnoreCase);

    private static string Present(string name) => name.Replace(Slash, "/", StringComparison.OrdinalIgnoreCase);

    private static Guid IdOf(string key) => new(SHA256.HashData(Encoding.UTF8.GetBytes($"{DemoKeys.Spellings}\n{key}")).AsSpan(0, 16));

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The value of '{Key}', which an earlier version stored, is at '{Present}' from now on."
    )]
    private partial void LogCopied(string key, string present);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "An earlier version stored a value at '{Key}', and there is another one at '{Present}'. Both stay: write %252F for the "
            + "%2F of the first."
    )]
    private partial void LogStays(string key, string present);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The value of '{Key}', which an earlier version stored, stays there, and not at '{Present}': {Problem} Make room, read "
            + "it with %252F for its %2F, and store it anew."
    )]
    private partial void LogFull(string key, string present, string problem);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Lock '{Name}' was held under an earlier version. '{Owner}' has '{Present}' for {Lease} from now on."
    )]
    private partial void LogLock(string name, string present, string owner, TimeSpan lease);
}
