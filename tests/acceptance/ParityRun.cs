namespace Actors.Acceptance;

/// <summary>Takes one silo through the steps of <see cref="ParityTests"/>, and keeps what the application observes.</summary>
/// <param name="usesRedis">Whether the silo has Orleans' own providers. States are in Redis, to survive the restart.</param>
public abstract class ParityRun(string name, bool usesRedis, bool isBusy) : IAsyncLifetime
{
    private const string Redis = "redis-server";

    private readonly Cluster _cluster = new(
        new(name, Nodes: ["localhost"], Guests: [], UsesTls: false) { Program = "parity/Parity", Optimizes = true }
    );
    private readonly int _redisPort = FreePorts.One();

    public Dictionary<string, string> Observed { get; } = [];

    public bool LacksRedis => usesRedis && Programs.Find(Redis) is null;

    public string LogFile => _cluster.Host.PathOf("log");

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
        await StartAsync();
        if (isBusy)
            Assert.Equal("300 done", await ObserveAsync("BusyStorage"));
        foreach (var step in ParityTests.Expected.Keys)
            _cluster.Log.Add("story", $"{step}: {Observed[step] = await ObserveAsync(step)}");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private Task StartAsync()
    {
        _cluster.Start(_cluster.Host.Nodes, usesRedis ? [$"--Redis=127.0.0.1:{_redisPort}"] : []);
        return _cluster.ReadyAsync();
    }

    private async Task<string> ObserveAsync(string step)
    {
        try
        {
            if (step != ParityTests.Restart)
                return await _cluster.GetAsync($"scenarios/{step}");
            await _cluster.StopAsync(_cluster.Silos);
            await StartAsync();
            return "ready";
        }
        catch (Exception exception)
        {
            return $"{exception}\n{_cluster.Log.Tail()}";
        }
    }
}
