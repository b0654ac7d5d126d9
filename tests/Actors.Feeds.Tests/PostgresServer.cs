using System.Diagnostics;
using Npgsql;

[assembly: AssemblyFixture(typeof(Actors.Feeds.Tests.PostgresServer))]

namespace Actors.Feeds.Tests;

/// <summary>One PostgreSQL for all tests, on loopback.</summary>
public sealed class PostgresServer : IAsyncLifetime
{
    private const string Versions = "/usr/lib/postgresql",
        User = "postgres";

    private readonly string? _programs = Directory.Exists(Versions)
        ? Path.GetDirectoryName(Directory.GetFiles(Versions, "initdb", SearchOption.AllDirectories).Max(StringComparer.Ordinal))
        : Path.GetDirectoryName(Programs.Find("initdb"));
    private readonly string _data = Path.Combine(Path.GetTempPath(), $"actors-tests-{Guid.NewGuid():N}");
    private readonly int _port = FreePorts.One();

    public string Address => $"127.0.0.1:{_port}";

    private string Connection => $"Host=127.0.0.1;Port={_port};Username={User};Maximum Pool Size=8";

    private bool IsInstalled => _programs is not null && !OperatingSystem.IsWindows();

    public async ValueTask InitializeAsync()
    {
        if (!IsInstalled)
            return;
        await RunAsync("initdb", "--username", User, "--auth", "trust", "--no-locale", "--encoding", "UTF8", "--no-sync");
        await StartAsync();
    }

    public async Task<PostgresServer> StartStandbyAsync()
    {
        var standby = new PostgresServer();
        await standby.RunAsync("pg_basebackup", "-h", "127.0.0.1", "-p", $"{_port}", "-U", User, "-R", "--checkpoint", "fast", "--no-sync");
        await standby.StartAsync();
        return standby;
    }

    /// <summary>Skips the test where there is no PostgreSQL.</summary>
    public async Task<Database> NewDatabaseAsync(string encoding = "UTF8")
    {
        Assert.SkipUnless(IsInstalled, "PostgreSQL is missing: apt-get install postgresql");
        var name = $"d{Guid.NewGuid():N}";
        await new Database(Connection).QueryAsync($"create database {name} template template0 encoding '{encoding}'");
        return new($"{Connection};Database={name}");
    }

    public async ValueTask DisposeAsync()
    {
        if (!IsInstalled)
            return;
        await RunAsync("pg_ctl", "stop", "--mode", "immediate");
        Directory.Delete(_data, recursive: true);
    }

    private Task StartAsync() =>
        RunAsync("pg_ctl", "start", "--log", Path.Combine(_data, "log"), "-o", $"-h 127.0.0.1 -p {_port} -k '' -F -N 300");

    /// <summary>PostgreSQL does not run as root.</summary>
    private async Task RunAsync(string program, params string[] arguments)
    {
        string[] user = Environment.IsPrivilegedProcess ? ["setpriv", "--reuid", User, "--regid", User, "--clear-groups"] : [];
        string[] command = [.. user, Path.Combine(_programs!, program), "--pgdata", _data, .. arguments];
        var (code, errors) = await Programs.RunSilentAsync(new ProcessStartInfo(command[0], command[1..]) { WorkingDirectory = "/" });
        Assert.True(code == 0, errors);
    }
}

public sealed record Database(string Connection)
{
    /// <returns>The first column, as text.</returns>
    public async Task<List<string>> QueryAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(Connection);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await using var reader = await command.ExecuteReaderAsync();
        var rows = new List<string>();
        while (await reader.ReadAsync())
            rows.Add(reader[0] is byte[] bytes ? Convert.ToHexString(bytes) : $"{reader[0]}");
        return rows;
    }
}
