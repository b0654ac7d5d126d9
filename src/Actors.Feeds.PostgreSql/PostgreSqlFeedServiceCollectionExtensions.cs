using Actors;
using Actors.Feeds.PostgreSql;
using Npgsql;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Grain state in a table of PostgreSQL.</summary>
public static class PostgreSqlFeedServiceCollectionExtensions
{
    /// <summary>
    /// Adds a feed that keeps a row for each selected state. It creates the table, and a second one whose name ends in <c>_feed</c>. The
    /// silo starts, and grains write, also while PostgreSQL is down.
    /// <code>
    /// builder.Services.AddPostgreSqlStateFeed("carts", "cart", connectionString);
    /// </code>
    /// </summary>
    /// <param name="services">The services of a silo.</param>
    /// <param name="name">The name of the feed: 1 to 100 letters, digits, dots, hyphens and underscores.</param>
    /// <param name="states">A grain type, or a <see cref="StateQuery"/>; <c>""</c> for all states.</param>
    /// <param name="connectionString">That of Npgsql, for a database with the encoding UTF8.</param>
    /// <param name="table">The exact name of the table, without quotes, of up to 58 bytes. Default: the name of the feed.</param>
    /// <param name="schema">The exact name of a schema that exists. Default: the search path of the connection decides.</param>
    /// <param name="configure">Sets what a connection string cannot, such as a provider of passwords.</param>
    /// <exception cref="ArgumentException">A name or the connection string is not valid.</exception>
    public static IServiceCollection AddPostgreSqlStateFeed(
        this IServiceCollection services,
        string name,
        StateQuery states,
        string connectionString,
        string? table = null,
        string? schema = null,
        Action<NpgsqlDataSourceBuilder>? configure = null
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentException.ThrowIfNullOrWhiteSpace(connectionString);
        var (tables, source) = (new FeedTables(schema, table ?? name), new NpgsqlDataSourceBuilder(connectionString));
        KeepAlive(source.ConnectionStringBuilder);
        configure?.Invoke(source);
        return services.AddStateFeed(name, states, _ => new PostgreSqlTarget(name, tables, source.Build()));
    }

    /// <summary>Notices a host that has vanished, unless the application has chosen how. A Unix socket has no such options.</summary>
    internal static void KeepAlive(NpgsqlConnectionStringBuilder settings)
    {
        if (
            !settings.Keys.Any(key => key.Contains("keepalive", StringComparison.OrdinalIgnoreCase))
            && settings.Host?.Split(',').Any(host => Path.IsPathRooted(host) || host.StartsWith('@')) == false
        )
            (settings.TcpKeepAlive, settings.TcpKeepAliveTime, settings.TcpKeepAliveInterval) = (true, 10, 2);
    }
}
