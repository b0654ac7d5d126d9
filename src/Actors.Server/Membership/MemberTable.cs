using System.Net;
using Actors.Protocol.Node.Tables;

namespace Actors.Server.Membership;

/// <summary>One version of the membership table, as Orleans sees it. <see cref="VersionedTable{TKey, TRow}"/> has the rules.</summary>
internal sealed record MemberTable(VersionedTable<SiloAddress, MemberRow> Table)
{
    /// <summary>How many dead silos stay in the table when others join. Orleans keeps each of them for an hour, so that a silo whose join
    /// is delayed learns that it was declared dead. Silos that come and go all the time would fill the table.</summary>
    public const int DeadMax = 100;

    public static readonly MemberTable Empty = new(VersionedTable<SiloAddress, MemberRow>.Empty);

    /// <param name="version">0 for the empty table, the beginning of every cluster.</param>
    /// <param name="rows">One for each silo.</param>
    public MemberTable(int version, IReadOnlyList<MemberRow> rows)
        : this(new VersionedTable<SiloAddress, MemberRow>(version, rows)) { }

    public int Version => Table.Version;

    public IReadOnlyList<MemberRow> Rows => Table.Rows;

    public TableVersion OrleansVersion => new(Version, Table.ETag);

    /// <summary>Whether <paramref name="next"/> was derived from this version and from no other.</summary>
    public bool Precedes(TableVersion next) => Table.Precedes(next.Version, next.VersionEtag);

    /// <summary>The hosts of the active silos that have these names.</summary>
    public Dictionary<string, string> HostsOf(IReadOnlyList<string> names) =>
        Rows.Where(row => row.Status == SiloStatus.Active && names.Contains(row.Name))
            .GroupBy(row => row.Name, row => row.Host)
            .ToDictionary(hosts => hosts.Key, hosts => string.Join(',', hosts.Distinct()));

    public MemberRow? Find(SiloAddress silo) => Table.Find(silo);

    /// <summary>The same version with only the row of one silo.</summary>
    public MemberTable Only(SiloAddress silo) => new(Version, [.. Rows.Where(row => row.Silo.Equals(silo))]);

    /// <summary>The next version with one more row and at most <see cref="DeadMax"/> dead silos; null if the silo
    /// already has a row.</summary>
    public MemberTable? Insert(MembershipEntry entry) =>
        Of(Table.Insert(entry.SiloAddress, version => MemberRow.Of(entry, version)))?.WithoutOldDead();

    /// <summary>The next version with one row replaced; null if there is no such row or if it has another ETag.</summary>
    public MemberTable? Replace(MembershipEntry entry, string etag) =>
        Of(Table.Replace(entry.SiloAddress, etag, version => MemberRow.Of(entry, version)));

    /// <summary>The next version in which one more silo of a name is dead; null if all are.</summary>
    public MemberTable? DeclareDead(string name) =>
        Rows.FirstOrDefault(row => row.Name == name && row.Status != SiloStatus.Dead) is { } row
            ? Of(Table.Replace(row.Silo, ETagOf(row), version => row with { Status = SiloStatus.Dead, ChangedAt = version }))
            : null;

    /// <summary>The next version without the rows that meet a condition; null if there are none.</summary>
    public MemberTable? Remove(Func<MemberRow, bool> condition) => Of(Table.Remove(condition));

    /// <summary>The greatest generation of any silo at an address; null if there was none.</summary>
    public int? LatestGeneration(IPEndPoint endpoint) =>
        Rows.Where(row => row.Silo.Endpoint.Equals(endpoint)).Max(row => (int?)row.Silo.Generation);

    /// <summary>The table in Orleans' form, with times by this node's clock.</summary>
    public MembershipTableData ToData(Heartbeats heartbeats) =>
        new([.. Rows.Select(row => Tuple.Create(heartbeats.Translate(row), ETagOf(row)))], OrleansVersion);

    private MemberTable WithoutOldDead()
    {
        var old = Rows.Where(row => row.Status == SiloStatus.Dead).OrderByDescending(row => row.ChangedAt).Skip(DeadMax).ToHashSet();
        return old.Count == 0 ? this : new(Version, [.. Rows.Where(row => !old.Contains(row))]);
    }

    private static string ETagOf(MemberRow row) => VersionedTable<SiloAddress, MemberRow>.ETagOf(row.ChangedAt);

    private static MemberTable? Of(VersionedTable<SiloAddress, MemberRow>? table) => table is null ? null : new(table);
}
