using System.Diagnostics;
using System.Globalization;
using System.Net;
using Actors.Bench.Systems;
using Npgsql;

namespace Actors.Bench.Storage;

/// <summary>The servers behind Orleans' ADO.NET provider: PostgreSQL with two standbys, and alone. Each answers a write when it is on the
/// disk; the first one, when it is on the disk of a standby too.</summary>
internal sealed class PostgresServers : IAsyncDisposable
{
    private const string Versions = "/usr/lib/postgresql",
        User = "postgres",
        Host = "127.0.0.1";
    private const int AlonePort = 7641,
        PrimaryPort = 7642,
        Standbys = 2,
        ConnectionsPerSilo = 30,
        ConnectionsPerGuest = 12;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly List<ServerProcess> _servers = [];
    private readonly string _directory;
    private readonly string _programs;
    private readonly Func<ServerSpec, ServerSpec>? _around;

    private PostgresServers(string directory, string programs, Func<ServerSpec, ServerSpec>? around) =>
        (_directory, _programs, _around) = (directory, programs, around);

    /// <summary>The connection string of the server without standbys.</summary>
    public static string Alone => ConnectionTo(AlonePort);

    /// <summary>The servers, and the processes that they have started.</summary>
    public IEnumerable<int> ProcessIds =>
        from server in _servers
        from id in $"{server.Id} {File.ReadAllText($"/proc/{server.Id}/task/{server.Id}/children")}".TrimEnd().Split(' ')
        select int.Parse(id, CultureInfo.InvariantCulture);

    public static void AddStorage(ISiloBuilder silo, string name)
    {
        var port = name == StoringGrains.Replicated ? PrimaryPort : AlonePort;
        silo.AddAdoNetGrainStorage(name, options => (options.Invariant, options.ConnectionString) = ("Npgsql", ConnectionTo(port)));
    }

    /// <summary>Gives one of many silos a pool of its own, which the application's name tells apart.</summary>
    public static void AddMembershipAndReminders(ISiloBuilder silo, int number)
    {
        var connection = $"{Alone};Maximum Pool Size={ConnectionsPerGuest};Application Name={number}";
        silo.UseAdoNetClustering(options => (options.Invariant, options.ConnectionString) = ("Npgsql", connection));
        silo.UseAdoNetReminderService(options => (options.Invariant, options.ConnectionString) = ("Npgsql", connection));
    }

    /// <param name="directory">Where their data goes; empty.</param>
    /// <param name="replicates">Whether the server with standbys starts too.</param>
    /// <param name="progress">Where to name the version.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <param name="around">Gives each server its limit or its disk; null for none.</param>
    /// <exception cref="BenchException">A server is not installed, or does not start.</exception>
    public static async Task<PostgresServers> StartAsync(
        string directory,
        bool replicates,
        Progress progress,
        CancellationToken cancellationToken,
        Func<ServerSpec, ServerSpec>? around = null
    )
    {
        if ((Directory.Exists(Versions) ? Directory.GetDirectories(Versions).Max(StringComparer.Ordinal) : null) is not { } latest)
            throw new BenchException($"PostgreSQL is missing in {Versions}. Install it: apt-get install postgresql; bench/run does so.");
        var servers = new PostgresServers(directory, Path.Combine(latest, "bin"), around);
        try
        {
            progress.Say((await servers.RunAsync("postgres", ["--version"], cancellationToken)).Trim());
            await servers.StartNewAsync(AlonePort, cancellationToken);
            if (replicates)
                await servers.StartReplicatedAsync(cancellationToken);
            return servers;
        }
        catch
        {
            await servers.DisposeAsync();
            throw;
        }
    }

    /// <summary>Does now what PostgreSQL would do after a fill, during some measurement.</summary>
    public static Task SettleAsync(CancellationToken cancellationToken) => AskAsync("vacuum analyze", cancellationToken);

    /// <summary>Runs a statement on the server without standbys.</summary>
    public static Task<object?> AskAsync(string sql, CancellationToken cancellationToken) =>
        ExecuteAsync(AlonePort, sql, cancellationToken);

    /// <summary>Stores <see cref="LargeStates"/> in the server with standbys, and measures the seconds of a dump and its restore. Like our
    /// backups, the dump is not compressed.</summary>
    public async Task<(double Dump, double Restore)> MeasureDumpAsync(int states, CancellationToken cancellationToken)
    {
        await FillAsync(new LargeStates(states), states, cancellationToken, isReplicated: true);
        foreach (var command in (string[])["create database restored", "checkpoint"])
            await ExecuteAsync(PrimaryPort, command, cancellationToken);
        var file = Path.Combine(_directory, $"postgres-{PrimaryPort}", "dump");
        return (
            await TimeAsync("pg_dump", "--format=custom", "--compress=0", "--file", file),
            await TimeAsync("pg_restore", "--dbname=restored", file)
        );

        async Task<double> TimeAsync(string program, params string[] arguments)
        {
            var started = Stopwatch.GetTimestamp();
            await RunAsync(program, ["--host", Host, "--port", $"{PrimaryPort}", "--username", User, .. arguments], cancellationToken);
            return Stopwatch.GetElapsedTime(started).TotalSeconds;
        }
    }

    /// <summary>Stores the states of the grains of <see cref="LargeStates"/> in one of the two servers, as Orleans' provider would. The
    /// rows are frozen, so no later vacuum writes them again.</summary>
    public static async Task FillAsync(StateFiller states, int count, CancellationToken cancellationToken, bool isReplicated = false)
    {
        await using var connection = new NpgsqlConnection(
            $"{ConnectionTo(isReplicated ? PrimaryPort : AlonePort)};Pooling=false;Command Timeout=0"
        );
        await connection.OpenAsync(cancellationToken);
        await RunAsync("begin; truncate states; drop index states_by_hash");
        var copy = "copy states from stdin (format binary, freeze)";
        await using (var rows = await connection.BeginBinaryImportAsync(copy, cancellationToken))
        {
            var (random, now, type) = (new Random(0), DateTime.Now, (int)StableHash.ComputeHash("value"u8));
            for (var key = LargeStates.FirstKey; key < LargeStates.FirstKey + count; key++)
            {
                var hash = (int)StableHash.ComputeHash(BitConverter.GetBytes(IPAddress.HostToNetworkOrder(key)));
                await rows.WriteRowAsync(
                    cancellationToken,
                    hash,
                    type,
                    0L,
                    key,
                    DBNull.Value,
                    "value",
                    "actors",
                    1,
                    now,
                    states.NewState(random)
                );
            }
            await rows.CompleteAsync(cancellationToken);
        }
        await RunAsync("create index states_by_hash on states (id_hash, type_hash); commit; analyze states; checkpoint");

        async Task RunAsync(string sql)
        {
            await using var command = new NpgsqlCommand(sql, connection);
            await command.ExecuteNonQueryAsync(cancellationToken);
        }
    }

    /// <summary>Stores reminders in the server without standbys, as Orleans' provider would.</summary>
    public static async Task FillAsync(IEnumerable<ReminderEntry> reminders, CancellationToken cancellationToken)
    {
        await using var connection = new NpgsqlConnection($"{Alone};Pooling=false;Command Timeout=0");
        await connection.OpenAsync(cancellationToken);
        await using (var rows = await connection.BeginBinaryImportAsync("copy reminders from stdin (format binary)", cancellationToken))
        {
            foreach (var one in reminders)
            {
                var (period, hash) = ((long)one.Period.TotalMilliseconds, (int)one.GrainId.GetUniformHashCode());
                await rows.WriteRowAsync(cancellationToken, "actors", $"{one.GrainId}", one.ReminderName, one.StartAt, period, hash, 0);
            }
            await rows.CompleteAsync(cancellationToken);
        }
        await SettleAsync(cancellationToken);
    }

    /// <summary>Stops them gracefully, because a killed PostgreSQL leaves shared memory behind.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers)
        {
            await server.StopAsync();
            server.Dispose();
        }
    }

    private static string ConnectionTo(int port) =>
        $"Host={Host};Port={port};Username={User};Maximum Pool Size={ConnectionsPerSilo};Max Auto Prepare=10;No Reset On Close=true";

    private async Task StartNewAsync(int port, CancellationToken cancellationToken)
    {
        var data = await NewDirectoryAsync(port, cancellationToken);
        await RunAsync("initdb", ["--pgdata", data, "--username", User, "--auth", "trust", "--no-locale", "-EUTF8"], cancellationToken);
        await StartAsync(data, port, cancellationToken);
        foreach (var script in (string[])["postgres.sql", "postgres-silos.sql"])
            await ExecuteAsync(port, File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Storage", script)), cancellationToken);
    }

    private async Task StartReplicatedAsync(CancellationToken cancellationToken)
    {
        await StartNewAsync(PrimaryPort, cancellationToken);
        foreach (var port in Enumerable.Range(PrimaryPort + 1, Standbys))
        {
            var data = await NewDirectoryAsync(port, cancellationToken);
            var primary = $"host={Host} port={PrimaryPort} user={User}";
            await RunAsync("pg_basebackup", ["--pgdata", data, "--dbname", primary, "--checkpoint=fast", "-R"], cancellationToken);
            await StartAsync(data, port, cancellationToken);
        }
        await ExecuteAsync(PrimaryPort, "alter system set synchronous_standby_names = 'ANY 1 (*)'", cancellationToken);
        await ExecuteAsync(PrimaryPort, "select pg_reload_conf()", cancellationToken);
        const string Quorum = "select count(*) from pg_stat_replication where sync_state = 'quorum' and state = 'streaming'";
        while ((long)(await ExecuteAsync(PrimaryPort, Quorum, cancellationToken))! < Standbys)
            await Task.Delay(RetryDelay, cancellationToken);
    }

    private async Task<string> NewDirectoryAsync(int port, CancellationToken cancellationToken)
    {
        var data = Path.Combine(_directory, $"postgres-{port}");
        string[] owner = Environment.IsPrivilegedProcess ? ["--owner", User] : [];
        await Tool.RunAsync(
            "install",
            ["--directory", "--mode=700", .. owner, data],
            "install",
            "apt-get install coreutils",
            cancellationToken
        );
        return data;
    }

    private async Task StartAsync(string data, int port, CancellationToken cancellationToken)
    {
        var command = CommandOf("postgres", ["-D", data, "-h", Host, "-p", $"{port}", "-k", "", "-N", "800"]);
        var spec = new ServerSpec($"PostgreSQL at port {port}", data, command[0], command[1..], [port]);
        var server = ServerProcess.Start(_around?.Invoke(spec) ?? spec);
        _servers.Add(server);
        for (; !server.Ended.IsCompleted; await Task.Delay(RetryDelay, cancellationToken))
            try
            {
                await ExecuteAsync(port, "select 1", cancellationToken);
                return;
            }
            catch (NpgsqlException)
            {
                // Not yet.
            }
        throw server.Died();
    }

    private static async Task<object?> ExecuteAsync(int port, string sql, CancellationToken cancellationToken)
    {
        await using var connection = new NpgsqlConnection($"Host={Host};Port={port};Username={User};Pooling=false;Command Timeout=0");
        await connection.OpenAsync(cancellationToken);
        await using var command = new NpgsqlCommand(sql, connection);
        return await command.ExecuteScalarAsync(cancellationToken);
    }

    private Task<string> RunAsync(string program, string[] arguments, CancellationToken cancellationToken)
    {
        var command = CommandOf(program, arguments);
        var name = $"PostgreSQL, whose user must be able to reach {_directory} (see --directory)";
        return Tool.RunAsync(command[0], command[1..], name, "apt-get install postgresql", cancellationToken);
    }

    /// <summary>PostgreSQL does not run as root.</summary>
    private string[] CommandOf(string program, string[] arguments) =>
        [
            .. (string[])(Environment.IsPrivilegedProcess ? ["setpriv", "--reuid", User, "--regid", User, "--clear-groups"] : []),
            Path.Combine(_programs, program),
            .. arguments,
        ];
}
