using Actors.Server.Clustering;

namespace Actors.Server.Membership;

/// <summary>Tells clients the gateways. Reads the table once at a time, however many clients ask, and not at all while the
/// node does not vote.</summary>
/// <param name="versions">The versions of the table.</param>
/// <param name="registers">Reads the table. The node itself must not need them, because clients can keep them busy.</param>
/// <param name="refusal">Why the node does not vote; null if it votes.</param>
internal sealed class Gateways(TableVersions versions, RetryingRegisters registers, Func<string?> refusal, TimeProvider time)
{
    /// <summary>The role of <c>actors-node</c> in the table: Orleans writes the name of the program there.</summary>
    public const string Server = "Actors.Node";

    /// <summary>Ends the address of a server's gateway. Orleans reads only the host and the port.</summary>
    public const string ServerMark = "?server";

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Task<MemberTable>? _reading;

    /// <summary>The gateways of the active silos, in the form that Orleans' clients use. Without a quorum, those that this node knows:
    /// clients need some gateway, and the silos go on.</summary>
    /// <exception cref="ClusteringException">This node knows no version of the table yet. Another node may know one.</exception>
    public async Task<string[]> FindAsync(CancellationToken cancellationToken)
    {
        var table = refusal() is null ? await ReadAsync().WaitAsync(cancellationToken) : versions.Known;
        if (table.Version == 0 && refusal() is { } reason)
            throw new ClusteringException($"This node does not know the gateways yet, so ask another node. {reason}");
        var active = table.Rows.Where(row => row.Status == SiloStatus.Active && row.ProxyPort != 0).ToList();
        // A gateway reads each call that it passes on, and a server lacks the application's types. It serves only if no other silo does.
        var hasApplication = active.Exists(row => row.Role != Server);
        return
        [
            .. active
                .Where(row => !hasApplication || row.Role != Server)
                .Select(row => SiloAddress.New(row.Silo.Endpoint.Address, row.ProxyPort, row.Silo.Generation).ToGatewayUri())
                .Select(gateway => $"{gateway}{(hasApplication ? "" : ServerMark)}"),
        ];
    }

    /// <summary>Shares a read under way. An older list is good enough, because gateways are only a hint.</summary>
    private Task<MemberTable> ReadAsync()
    {
        lock (_lock)
            return _reading is { IsCompleted: false } reading ? reading : _reading = ReadOnceAsync();
    }

    private async Task<MemberTable> ReadOnceAsync()
    {
        using var deadline = new CancellationTokenSource(AnswerTimeout, time);
        try
        {
            return await versions.LatestAsync(registers, deadline.Token);
        }
        catch (Exception exception) when (exception is OperationCanceledException or ClusteringException)
        {
            return versions.Known;
        }
    }
}
