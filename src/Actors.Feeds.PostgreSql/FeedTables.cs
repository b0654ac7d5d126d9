using System.Text;

namespace Actors.Feeds.PostgreSql;

/// <summary>The SQL for the two tables of a feed. One has the states. The other has a single row, the mark: the feed that owns them, the
/// version of its last batch, and what shows that the first table was replaced or emptied since.</summary>
internal sealed class FeedTables
{
    /// <summary>PostgreSQL cuts a longer name without an error.</summary>
    private const int NameBytesMax = 63;
    private const string MarkSuffix = "_feed",
        Key = "type, id, state_name, storage",
        KeyArrays = "$1::text[], $2::text[], $3::text[], $4::text[]";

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
                version bigint not null, etag text, state jsonb, exact_state bytea, exact_grain bytea, primary key ({Key}))
            """;

    public string CreateMark =>
        $"""
            create table {Mark} (
                single boolean primary key default true check (single),
                feed text not null, version bigint not null default 0, file oid, has_rows boolean)
            """;

    /// <summary>Takes the name of a feed, and returns that of the owner.</summary>
    public string Claim => $"insert into {Mark} (feed) values ($1) on conflict (single) do update set single = true returning feed";

    /// <summary>A statement of its own, so that the next one sees what the holder of the lock has written.</summary>
    public string Lock => $"select from {Mark} for update";

    /// <summary>Takes <see cref="States"/>, and returns the version; 0 if the rows are lost.</summary>
    public string ReadMark =>
        $"select coalesce(max(version), 0) from {Mark} where (file, has_rows) is not distinct from ({FileAndHasRows})";

    /// <summary>Takes <see cref="States"/> and a version.</summary>
    public string WriteMark => $"update {Mark} set (file, has_rows, version) = ({FileAndHasRows}, $2)";

    /// <summary>Takes <see cref="StateColumns.KeysOf"/>, <see cref="StateColumns.ValuesOf"/> and a version.</summary>
    public string Upsert =>
        $"""
            insert into {States} ({Key}, etag, state, exact_state, exact_grain, version)
            select *, $9 from unnest({KeyArrays}, $5::text[], $6::jsonb[], $7::bytea[], $8::bytea[])
            on conflict ({Key}) do update
            set (version, etag, state, exact_state) = (excluded.version, excluded.etag, excluded.state, excluded.exact_state)
            """;

    /// <summary>Takes <see cref="StateColumns.KeysOf"/>.</summary>
    public string Delete => $"delete from {States} where ({Key}) in (select * from unnest({KeyArrays}))";

    public string DeleteOlder => $"delete from {States} where version < $1";

    /// <summary>TRUNCATE gives a table a new file. The minimum comes from the index, where EXISTS would scan all dead rows.</summary>
    private string FileAndHasRows => $"pg_relation_filenode($1::regclass), (select min(type) from {States}) is not null";

    private static string Quote(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    private static string Require(string name, int bytesMax, string parameter) =>
        name.Length > 0 && !name.Contains('\0') && Encoding.UTF8.GetByteCount(name) <= bytesMax
            ? name
            : throw new ArgumentException($"The name of the {parameter} must have 1 to {bytesMax} bytes, and no NUL: '{name}'.", parameter);
}
