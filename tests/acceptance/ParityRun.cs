namespace Actors.Acceptance;

/// <summary>Takes the application of <c>tests/parity</c> through some steps, and keeps what it observes.</summary>
/// <param name="steps">Scenarios of the application, <see cref="Restart"/> and <see cref="Status"/>.</param>
/// <param name="usesRedis">Whether the silo has Orleans' own providers. States are in Redis, to survive the restart.</param>
public abstract class ParityRun(Host host, IEnumerable<string> steps, bool usesRedis = false, bool isBusy = false) : IAsyncLifetime
{
    /// <summary>The step that sends SIGTERM to the application, and starts it again.</summary>
    public const string Restart = "Restart";

    /// <summary>The step that lists the states with <c>actors</c>, and observes the problems.</summary>
    public const string Status = "Status";

    private const string Redis = "redis-server";

    private readonly Cluster _cluster = new(host);
    private readonly Dictionary<string, string> _observed = [];
    private readonly int _redisPort = FreePorts.One();

    private bool LacksRedis => usesRedis && Programs.Find(Redis) is null;

    public static Host HostOf(string name, string[]? nodes = null, string[]? guests = null) =>
        new(name, nodes ?? ["localhost"], guests ?? [], UsesTls: false) { Program = "parity/Parity" };

    public void Require(string step, string expected)
    {
        Assert.SkipWhen(LacksRedis, "redis-server is missing: apt-get install redis-server");
        Assert.True(_observed[step] == expected, $"Expected: {expected}\nObserved: {_observed[step]}\nSee {_cluster.Host.PathOf("log")}.");
    }

    public async ValueTask InitializeAsync()
    {
        if (LacksRedis)
            return;
        var directory = Directory.CreateDirectory(_cluster.Host.PathOf("")).FullName;
        if (usesRedis)
        {
            _cluster.Run(Redis, new(Redis, ["--bind", "127.0.0.1", "--port", $"{_redisPort}", "--dir", directory, "--save", ""]));
            await _cluster.LoggedAsync("Ready to accept connections");
        }
        await StartAsync([.. _cluster.Host.Nodes, .. _cluster.Host.Guests]);
        if (isBusy)
            Assert.Equal("300 done", await ObserveAsync("BusyStorage"));
        foreach (var step in steps)
            _cluster.Log.Add("story", $"{step}: {_observed[step] = await ObserveAsync(step)}");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private Task StartAsync(string[] silos)
    {
        _cluster.Start(silos, usesRedis ? [$"--Redis=127.0.0.1:{_redisPort}"] : []);
        return _cluster.ReadyAsync();
    }

    private async Task<string> ObserveAsync(string step)
    {
        try
        {
            return await (
                step switch
                {
                    Restart => RestartAsync(),
                    Status => FindProblemsAsync(),
                    _ => _cluster.GetAsync($"scenarios/{step}"),
                }
            );
        }
        catch (Exception exception)
        {
            return $"{exception}\n{_cluster.Log.Tail()}";
        }
    }

    private async Task<string> RestartAsync()
    {
        var applications = _cluster.Applications;
        await _cluster.StopAsync(applications);
        await StartAsync(applications);
        return "ready";
    }

    private async Task<string> FindProblemsAsync()
    {
        Assert.Contains("sleeper/", await _cluster.ActorsAsync("state", "list", "sleeper"), StringComparison.Ordinal);
        await _cluster.HealthyAsync();
        return "no problems";
    }
}
