using System.Text;

namespace Actors.Feeds.PostgreSql;

/// <summary>The SQL for the two tables of a feed. One has the states. The other has a single row, the mark: the feed and the cluster
/// that own them, the version of the last batch, and what shows that the first table was replaced or emptied since.</summary>
internal sealed class FeedTables
{
    /// <summary>PostgreSQL cuts a longer name without an error.</summary>
    private const int NameBytesMax = 63;
    private const string MarkSuffix = "_feed",
        Key = "type, id, state_name, storage",
        KeyArrays = "$1::text[], $2::text[], $3::text[], $4::text[]",
        HasKey = $"({Key}) in (select * from unnest({KeyArrays}))",
        Values = "version, etag, state, exact_state, exact_grain",
        Columns = "pg_attribute where attrelid = $1::regclass and attnum > 0 and not attisdropped",
        HasTriggers = "exists (select from pg_trigger where tgrelid = $1::regclass and not tgisinternal)",
        File = "pg_relation_filenode($1::regclass)";

    /// <exception cref="ArgumentException">PostgreSQL cannot have such a name.</exception>
    public FeedTables(string? schema, string table)
    {
        var prefix = schema is null ? "" : $"{Quote(Require(schema, NameBytesMax, nameof(schema)))}.";
        States = prefix + Quote(Require(table, NameBytesMax - MarkSuffix.Length, nameof(table)));
        Mark = prefix + Quote(table + MarkSuffix);
    }

    public string States { get; }

    public string Mark { get; }

    public string CreateStates =>
        $"""
            create table {States} (
                storage text collate "C", type text collate "C", id text collate "C", state_name text collate "C",
                version bigint not null, etag text, state jsonb, exact_state bytea, exact_grain bytea, plain_state jsonb,
                primary key ({Key}))
            """;

    public string CreateMark =>
        $"""
            create table {Mark} (
                single boolean primary key default true check (single),
                feed text not null, version bigint not null default 0, file oid, has_rows boolean,
                owner text, plain_version bigint, version_sum numeric)
            """;

    /// <summary>Adds what the tables of release 0.6 lack.</summary>
    public string[] Upgrade => [UpgradeMark, .. UpgradeStates];

    public string UpgradeMark =>
        $"alter table {Mark} add if not exists owner text, add if not exists plain_version bigint, add if not exists version_sum numeric";

    public string[] UpgradeStates =>
        [$"alter table {States} add if not exists plain_state jsonb", $"update {Mark} set plain_version = null"];

    /// <summary>Takes a table, and returns whether a trigger or a subscriber may copy whole rows, which a new column breaks.</summary>
    public static string MayBeCopied =>
        $"""
            select {HasTriggers}
                or exists (select from pg_publication_tables p, pg_class c join pg_namespace n on n.oid = relnamespace
                    where c.oid = $1::regclass and (p.schemaname, p.tablename) = (nspname, relname))
            """;

    /// <summary>Takes the name of a feed, and returns that of the owner.</summary>
    public string Claim => $"insert into {Mark} (feed) values ($1) on conflict (single) do update set single = true returning feed";

    /// <summary>A statement of its own, so that the next one sees what the holder of the lock has written.</summary>
    public string Lock => $"select from {Mark} for update";

    /// <summary>Waits for locks of the whole table, so that a later wait is for a row.</summary>
    public string LockStates => $"lock table {States} in row exclusive mode";

    /// <summary>Takes <see cref="States"/>, and returns what <see cref="TableMark"/> needs. JSON hides missing columns.</summary>
    public string ReadMark =>
        $"""
            select version, j ->> 'owner', j ? 'owner',
                j ? 'version_sum' and exists (select from {Columns} and attname = 'plain_state'),
                (j ->> 'plain_version')::bigint is not distinct from version, file is not distinct from {File},
                has_rows is not distinct from ({HasRows})
            from {Mark} m, to_jsonb(m) j
            """;

    /// <summary>Takes <see cref="States"/> and a version.</summary>
    public string WriteMark => $"update {Mark} set (file, has_rows, version) = ({File}, {HasRows}, $2)";

    /// <summary>Takes the owner.</summary>
    public string WriteOwner => $"update {Mark} set owner = $1 where owner is distinct from $1";

    /// <summary>Takes the number of rows that have got the mark's version.</summary>
    public string AddVersions => $"update {Mark} set (plain_version, version_sum) = (version, version_sum + $1 * version::numeric)";

    /// <summary>Takes the <see cref="StateColumns.KeysOf"/> of rows that are about to change.</summary>
    public string SubtractVersions => $"update {Mark} set version_sum = version_sum - ({VersionSum} where {HasKey})";

    public string SumVersions => $"update {Mark} set version_sum = ({VersionSum})";

    /// <summary>Takes <see cref="States"/>, and returns a row if the table's new file has the rows of the old one.</summary>
    public string AcceptFile => $"update {Mark} set file = {File} where version_sum = ({VersionSum}) returning true";

    /// <summary>Takes <see cref="StateColumns.KeysOf"/>.</summary>
    public string Delete => $"delete from {States} where {HasKey}";

    /// <inheritdoc cref="Delete"/>
    public string Present => $"select {Key} from {States} where {HasKey}";

    /// <summary>Takes a key and a number, and returns the next keys with their versions.</summary>
    public string Page => $"select {Key}, version from {States} where ({Key}) >= ($1, $2, $3, $4) order by {Key} limit $5";

    /// <summary>Takes <see cref="States"/>, and returns whether deleting and inserting a row could lose data.</summary>
    public static string HasDependents =>
        $$"""
            select exists (select from pg_constraint where confrelid = $1::regclass)
                or {{HasTriggers}}
                or exists (select from {{Columns}} and attgenerated = '' and attname <> all ('{{{Key}}, {{Values}}, plain_state}'))
            """;

    /// <summary>Takes <see cref="States"/>, and names the indexes, generated columns and checks that evaluate an expression.</summary>
    public static string Expressions =>
        $"""
            select indexrelid::regclass::text from pg_index where indrelid = $1::regclass and coalesce(indexprs, indpred) is not null
            union select attname from {Columns} and attgenerated <> ''
            union select conname from pg_constraint where conrelid = $1::regclass and contype = 'c' order by 1
            """;

    /// <summary>The minimum comes from the index, where EXISTS would scan all dead rows.</summary>
    private string HasRows => $"(select min(type) from {States}) is not null";

    private string VersionSum => $"select coalesce(sum(version), 0) from {States}";

    /// <summary>Takes a chunk of <see cref="StateColumns.RowsOf"/> and a version.</summary>
    /// <param name="skips">Whether to skip each row that conflicts with another one, instead of updating the row with its key.</param>
    public string Upsert(bool hasPlain, bool skips)
    {
        var values = hasPlain ? $"{Values}, plain_state" : Values;
        var update = $"({Key}) do update set ({values}) = (excluded.{values.Replace(" ", " excluded.", StringComparison.Ordinal)})";
        return $"""
            insert into {States} ({Key}, {values})
            select {Key}, {values} from (select $10 as version) batch,
                unnest({KeyArrays}, $5::text[], $6::jsonb[], $7::bytea[], $8::bytea[], $9::jsonb[])
                as given ({Key}, etag, state, exact_state, exact_grain, plain_state)
            on conflict {(skips ? "do nothing" : update)}
            """;
    }

    /// <inheritdoc cref="Delete"/>
    public string Blank(bool hasPlain) => $"update {States} set state = null{(hasPlain ? ", plain_state = null" : "")} where {HasKey}";

    private static string Quote(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    private static string Require(string name, int bytesMax, string parameter) =>
        name.Length > 0 && !name.Contains('\0') && Encoding.UTF8.GetByteCount(name) <= bytesMax
            ? name
            : throw new ArgumentException($"The name of the {parameter} must have 1 to {bytesMax} bytes, and no NUL: '{name}'.", parameter);
}
