namespace Actors.Server.Membership;

/// <summary>Orleans' membership table over write-once registers. Each change is a new version, written by exactly one silo, and needs only
/// a majority of the nodes. Nothing changes in place except the heartbeats, which are not in registers.</summary>
/// <param name="silo">The versions of the table, and the heartbeats.</param>
/// <param name="start">Starts the membership, unless it runs.</param>
/// <param name="deathVotes">This silo's <c>NumVotesForDeathDeclaration</c>.</param>
internal sealed class WriteOnceMembershipTable(ISiloMembership silo, Func<CancellationToken, Task> start, int deathVotes = int.MaxValue)
    : IMembershipTable
{
    public Task InitializeMembershipTable(bool tryInitTableVersion) => InitializeMembershipTableAsync(tryInitTableVersion, default);

    public Task<MembershipTableData> ReadAll() => ReadAllAsync(default);

    public Task<MembershipTableData> ReadRow(SiloAddress key) => ReadRowAsync(key, default);

    public Task<bool> InsertRow(MembershipEntry entry, TableVersion tableVersion) => InsertRowAsync(entry, tableVersion, default);

    public Task<bool> UpdateRow(MembershipEntry entry, string etag, TableVersion tableVersion) =>
        UpdateRowAsync(entry, etag, tableVersion, default);

    public Task UpdateIAmAlive(MembershipEntry entry) => UpdateIAmAliveAsync(entry, default);

    public Task CleanupDefunctSiloEntries(DateTimeOffset beforeDate) => CleanupDefunctSiloEntriesAsync(beforeDate, default);

    public Task DeleteMembershipTableEntries(string clusterId) => DeleteMembershipTableEntriesAsync(clusterId, default);

    /// <summary>Waits until the membership runs.</summary>
    public Task InitializeMembershipTableAsync(bool tryInitTableVersion, CancellationToken cancellationToken) => start(cancellationToken);

    public async Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken)
    {
        var latest = await silo.Versions.LatestAsync(cancellationToken);
        silo.Heartbeats.Meet(latest);
        return DataOf(latest);
    }

    public async Task<MembershipTableData> ReadRowAsync(SiloAddress key, CancellationToken cancellationToken)
    {
        var latest = await silo.Versions.LatestAsync(cancellationToken);
        silo.Heartbeats.Meet(latest);
        return DataOf(latest.Only(key));
    }

    public async Task<bool> InsertRowAsync(MembershipEntry entry, TableVersion tableVersion, CancellationToken cancellationToken) =>
        await PredecessorAsync(tableVersion, cancellationToken) is { } table
        && table.Insert(entry) is { } next
        && await TryAppendAsync(next, cancellationToken);

    public async Task<bool> UpdateRowAsync(
        MembershipEntry entry,
        string etag,
        TableVersion tableVersion,
        CancellationToken cancellationToken
    ) =>
        !IsVerdictOnNode(entry)
        && await PredecessorAsync(tableVersion, cancellationToken) is { } table
        && table.Replace(entry, etag) is { } next
        && await TryAppendAsync(next, cancellationToken);

    public Task UpdateIAmAliveAsync(MembershipEntry entry, CancellationToken cancellationToken) =>
        silo.BeatAsync(entry.SiloAddress, cancellationToken);

    /// <summary>Removes the rows of dead silos that started, were alive and were suspected before a date. Earlier versions keep
    /// them.</summary>
    public Task CleanupDefunctSiloEntriesAsync(DateTimeOffset beforeDate, CancellationToken cancellationToken) =>
        ChangeAsync(
            silo.Versions,
            table => table.Remove(row => row.Status == SiloStatus.Dead && LastUpdate(table, row) < beforeDate.UtcDateTime),
            cancellationToken
        );

    /// <summary>Ends a cluster: its latest version becomes an empty one. Registers cannot be deleted, so the
    /// version number remains.</summary>
    public Task DeleteMembershipTableEntriesAsync(string clusterId, CancellationToken cancellationToken) =>
        ChangeAsync(silo.VersionsOf(clusterId), table => table.Remove(_ => true), cancellationToken);

    /// <summary>A guest may suspect a node, so that the other nodes probe it, but only these declare it dead. A guest that is starved of
    /// threads or memory misses the answers of healthy nodes, and guests outnumber them. The last suspicion is that of this silo: if it
    /// listens at the node's address, the node has ended.</summary>
    private bool IsVerdictOnNode(MembershipEntry entry) =>
        silo is MembershipGuest
        && entry is { Status: SiloStatus.Dead, SuspectTimes: [.., var (judge, _)] }
        && silo.Addresses.ContainsKey(entry.SiloName)
        && !judge.Endpoint.Equals(entry.SiloAddress.Endpoint);

    /// <summary>Orleans ends a silo that finds a live one with enough votes to be dead. The application may ask for more votes than the
    /// nodes do, so a silo sees fewer than it asks for.</summary>
    private MembershipTableData DataOf(MemberTable table)
    {
        var data = table.ToData(silo.Heartbeats);
        foreach (var (entry, _) in data.Members)
            if (entry.Status != SiloStatus.Dead && entry.SuspectTimes?.Count >= deathVotes)
                entry.SuspectTimes = [.. entry.SuspectTimes.OrderBy(vote => vote.Item2).TakeLast(deathVotes - 1)];
        return data;
    }

    /// <summary>The version that the caller has read, if it is still the latest that this node knows. In the end, the
    /// register decides.</summary>
    private async Task<MemberTable?> PredecessorAsync(TableVersion next, CancellationToken cancellationToken)
    {
        var table = silo.Versions.Known;
        if (table.Version + 1 < next.Version)
            table = await silo.Versions.LatestAsync(cancellationToken);
        return table.Precedes(next) ? table : null;
    }

    /// <summary>Appends a version, and notes its silos at once, because their heartbeats may come before this node reads
    /// the table again.</summary>
    private async Task<bool> TryAppendAsync(MemberTable next, CancellationToken cancellationToken)
    {
        if (!await silo.Versions.TryAppendAsync(next, cancellationToken))
            return false;
        silo.Heartbeats.Meet(next);
        return true;
    }

    private static async Task ChangeAsync(
        TableVersions versions,
        Func<MemberTable, MemberTable?> change,
        CancellationToken cancellationToken
    )
    {
        while (change(await versions.LatestAsync(cancellationToken)) is { } next)
            if (await versions.TryAppendAsync(next, cancellationToken))
                return;
    }

    /// <summary>A silo that died long after its last heartbeat must stay until it learns of that: the votes tell when it died.</summary>
    private DateTime LastUpdate(MemberTable table, MemberRow row)
    {
        silo.Heartbeats.Meet(table);
        var entry = silo.Heartbeats.Translate(row);
        return (entry.SuspectTimes ?? []).Select(vote => vote.Item2).Append(entry.StartTime).Append(entry.IAmAliveTime).Max();
    }
}
