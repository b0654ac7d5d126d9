using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Actors.Operations;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>A cluster is backed up and restored into another one.</summary>
public sealed class BackupCommandTests(SharedSilo silo) : IClassFixture<SharedSilo>, IDisposable
{
    private static readonly string Large = new('x', 60_000);

    private readonly TempDirectory _directory = new();
    private readonly CommandLine _client = new() { Clock = TimeProvider.System };
    private readonly HttpClient _http = new();

    private string File => Path.Combine(_directory.Path, "backup");

    private string Unfinished => $"{File}.part";

    /// <summary>The first restore ends with kill -9 after its first part. The nodes come back with a part of the backup, and answer
    /// nothing.</summary>
    [Fact(Explicit = true)]
    public async Task What_was_decided_is_there_again_once_a_restore_that_was_killed_is_repeated_and_no_number_is_given_twice()
    {
        await AskAsync(silo.Cluster, "register", "set", "leader", "n1");
        await AskAsync(silo.Cluster, "kv", "set", "limits", "5");
        var before = await AskAsync(silo.Cluster, "lock", "acquire", "job", "--owner", "anna", "--lease", "600");
        await AskAsync(silo.Cluster, "order", "place", "--id", "17", "--customer", "anna", "--item", "tea");
        await SetPagesAsync();
        await BackUpAsync();

        using var data = new TempDirectory();
        var cluster = FreePorts.Cluster(3);
        await using (var first = await SiloProcess.StartAsync(data.Path, cluster))
        {
            Task? killed = null;
            using var node = new OperatorClient(new HttpClient { BaseAddress = new Uri(first.Url) });
            var kill = new Told(progress => killed ??= progress.Total is null ? null : first.KillAsync());
            await using var backup = System.IO.File.OpenRead(File);
            await Assert.ThrowsAsync<UnreachableException>(() =>
                new BackupJob(node, kill, TimeProvider.System).RestoreAsync(backup, TestContext.Current.CancellationToken)
            );
            await killed!;
        }
        await using var second = await SiloProcess.StartAsync(data.Path, cluster);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await second.Client.GetAsync("/registers/large-0")).StatusCode);
        await DoneAsync("cluster", "restore", File, "--http", second.Url);

        Assert.Equal(Large, (await AskAsync(cluster, "register", "get", "large-7")).GetProperty("value").GetString());
        Assert.Equal("n1", (await AskAsync(cluster, "register", "get", "leader")).GetProperty("value").GetString());
        Assert.Equal("5", (await AskAsync(cluster, "kv", "get", "limits")).GetProperty("value").GetString());
        await AskAsync(cluster, "order", "ship", "17");
        var after = await AskAsync(cluster, "lock", "acquire", "job", "--owner", "bert", "--lease", "600");
        Assert.True(after.GetProperty("token").GetInt64() > before.GetProperty("token").GetInt64() + 1_000_000);
        // The node is in use now.
        await RefusedAsync("This backup was restored here before", "cluster", "restore", File, "--http", second.Url);
    }

    /// <summary>n2 and n3 are lost. Everything was decided while n1 was there, so n1 has it.</summary>
    [Fact(Explicit = true)]
    public async Task A_backup_of_the_release_is_restored_and_what_one_node_has_left_of_it_is_recovered()
    {
        using var data = new TempDirectory();
        var later = "";
        await using (var old = await SiloProcess.StartAsync(data.Path))
        {
            await DoneAsync("cluster", "restore", Path.Combine(AppContext.BaseDirectory, "Golden", "backup-0.3"), "--http", old.Url);
            await Eventually.IsAsync("it serves", async () => (await old.Client.GetAsync("/health/ready")).IsSuccessStatusCode);
            Assert.Equal("blue", await old.Client.GetStringAsync("/registers/colour"));
            Assert.Equal("v2", await old.Client.GetStringAsync("/kv/config"));
            Assert.Contains("Shipped", await old.Client.GetStringAsync("/orders/17"), StringComparison.Ordinal);
            Assert.Contains("Zoe", await old.Client.GetStringAsync("/users"), StringComparison.Ordinal);
            // The other two may decide without n1, and never tell it.
            await Eventually.IsAsync("n1 holds a new register", async () =>
            {
                later = $"/registers/{Guid.NewGuid():N}";
                (await old.Client.PutAsync(later, new StringContent("n1"))).EnsureSuccessStatusCode();
                var n1 = JsonNode.Parse(await old.Client.GetStringAsync($"{later}/acceptors"))!["acceptors"]![0]!;
                return (n1["accepted"] ?? n1["chosen"]) is not null;
            });
            await old.StopAsync();
        }
        string[] recover = ["cluster", "recover", File, "--from", Path.Combine(data.Path, "n1")];
        Assert.Equal(2, await _client.RunAsync(recover));
        await RefusedAsync("have everything", [.. recover, "--from", Path.Combine(data.Path, "n2"), "--accept-data-loss"]);
        var losses = (await DoneAsync([.. recover, "--accept-data-loss"])).GetProperty("losses");
        Assert.Equal(["n2", "n3"], losses.GetProperty("lost").EnumerateArray().Select(node => node.GetString()));

        using var more = new TempDirectory();
        await using var next = await SiloProcess.StartAsync(more.Path);
        var restored = await DoneAsync("cluster", "restore", File, "--http", next.Url);
        await Eventually.IsAsync("it serves", async () => (await next.Client.GetAsync("/health/ready")).IsSuccessStatusCode);
        Assert.Equal("n1", await next.Client.GetStringAsync(later));
        Assert.Contains("n2, n3 are lost", await next.Client.GetStringAsync($"/registers/{restored.GetProperty("losses")}"));
    }

    [Fact]
    public async Task A_cluster_that_is_in_use_is_not_overwritten()
    {
        await SetAsync("used", "yes");
        await BackUpAsync();
        await RefusedAsync("The node is in use", "cluster", "restore", File, "--http", silo.Url);
        Assert.Equal("yes", await _http.GetStringAsync($"{silo.Url}/registers/used"));
    }

    [Fact]
    public async Task A_backup_does_not_overwrite_a_file()
    {
        await BackUpAsync();
        Assert.Equal(2, await _client.RunAsync("cluster", "backup", File, "--http", silo.Url));
    }

    [Fact]
    public async Task Damage_is_found()
    {
        await BackUpAsync();
        var whole = await System.IO.File.ReadAllBytesAsync(File);
        await DoneAsync("cluster", "backup", "verify", File);
        foreach (
            var (bytes, problem) in new (byte[], string)[]
            {
                (whole[..^1], "is truncated"),
                (With(whole.Length - 1, (byte)(whole[^1] ^ 1)), "is damaged"),
                (With(17, 2), "is damaged"),
                (With(17, 3), "has format 3; this program reads formats 1 and 2"),
                ([1, 2, 3], "is not a backup"),
            }
        )
        {
            await System.IO.File.WriteAllBytesAsync(File, bytes);
            await RefusedAsync(problem, "cluster", "backup", "verify", File);
        }

        byte[] With(int index, byte value)
        {
            var bytes = whole.ToArray();
            bytes[index] = value;
            return bytes;
        }
    }

    /// <summary>The first run was killed while it wrote.</summary>
    [Fact]
    public async Task An_interrupted_backup_goes_on()
    {
        await SetPagesAsync();
        using var node = new OperatorClient(new HttpClient(new WithoutEnd()) { BaseAddress = new Uri(silo.Url) });
        using var whole = new MemoryStream();
        var first = await new BackupJob(node, null, TimeProvider.System).WriteAsync(whole, TestContext.Current.CancellationToken);
        await System.IO.File.WriteAllBytesAsync(Unfinished, whole.ToArray()[..^10]);
        await SetAsync("later", "yes");
        var second = (await BackUpAsync()).Deserialize<BackupSummary>(JsonSerializerOptions.Web)!;
        Assert.Equal((first.TakenAt, first.Registers, first.Bytes), (second.TakenAt, second.Registers, second.Bytes));
        Assert.False(System.IO.File.Exists(Unfinished));
    }

    /// <summary>The cluster keeps one state, and another backup was begun since.</summary>
    [Fact]
    public async Task A_backup_that_cannot_go_on_begins_anew()
    {
        await BackUpAsync();
        System.IO.File.Move(File, Unfinished);
        await using (var unfinished = System.IO.File.OpenWrite(Unfinished))
            unfinished.SetLength(unfinished.Length - 1);
        (await _http.PostAsync($"{silo.Url}/cluster/backups", null)).EnsureSuccessStatusCode();
        await BackUpAsync();
        await DoneAsync("cluster", "backup", "verify", File);
    }

    /// <summary>Each caller proposes one register after the other while the file is written. Their names are in no order, and are spread
    /// over all pages.</summary>
    [Fact]
    public async Task The_file_has_nothing_without_what_its_proposer_knew()
    {
        await SetPagesAsync();
        using var end = new CancellationTokenSource();
        var chains = Enumerable.Range(0, 4).Select(_ => new ConcurrentQueue<string>()).ToList();
        var callers = chains.Select(chain => ProposeAsync(chain, end.Token)).ToList();
        await Eventually.IsAsync("all have begun", () => Task.FromResult(chains.All(chain => chain.Count > 5)));
        var before = chains.SelectMany(chain => chain).ToList();
        await BackUpAsync("--rate", "0.2");
        await end.CancelAsync();
        await Task.WhenAll(callers);

        var keys = await KeysAsync();
        Assert.Empty(before.Except(keys));
        Assert.All(chains, chain => Assert.Equal(chain.Count(keys.Contains), chain.TakeWhile(keys.Contains).Count()));
        Assert.Contains(chains, chain => !chain.All(keys.Contains));
    }

    public void Dispose()
    {
        _http.Dispose();
        _directory.Dispose();
    }

    private Task<JsonElement> BackUpAsync(params string[] more) => DoneAsync(["cluster", "backup", File, "--http", silo.Url, .. more]);

    private async Task ProposeAsync(ConcurrentQueue<string> chain, CancellationToken end)
    {
        while (!end.IsCancellationRequested)
        {
            var key = $"large-{Random.Shared.Next(8)}-{Guid.NewGuid()}";
            await SetAsync(key, "x");
            chain.Enqueue(key);
        }
    }

    /// <summary>All registers in the file.</summary>
    private async Task<HashSet<string>> KeysAsync()
    {
        await using var backup = System.IO.File.OpenRead(File);
        var file = await BackupFile.OpenAsync(backup, TestContext.Current.CancellationToken);
        var keys = new HashSet<string>();
        for (var isLast = false; !isLast; )
        {
            var page = await file.ReadAsync(TestContext.Current.CancellationToken);
            keys.UnionWith(page.Registers.Select(register => register.Key.Value));
            isLast = page.Upto is null;
        }
        return keys;
    }

    /// <summary>Makes a backup of more than one page.</summary>
    private async Task SetPagesAsync()
    {
        for (var i = 0; i < 8; i++)
            await SetAsync($"large-{i}", Large);
    }

    private async Task SetAsync(string key, string value) =>
        (await _http.PutAsync($"{silo.Url}/registers/{key}", new StringContent(value))).EnsureSuccessStatusCode();

    private async Task<JsonElement> DoneAsync(params string[] arguments)
    {
        var (exitCode, json) = await _client.RunJsonAsync(arguments);
        Assert.True(exitCode == 0, $"{string.Join(' ', arguments)}: {json}");
        return json;
    }

    private async Task RefusedAsync(string problem, params string[] arguments)
    {
        Assert.Equal(1, await _client.RunAsync(arguments));
        Assert.Contains(problem, _client.Error, StringComparison.Ordinal);
    }

    /// <summary>Asks the registers of nodes.</summary>
    private static async Task<JsonElement> AskAsync(string cluster, params string[] arguments)
    {
        var run = await ClientRun.HereAsync(cluster, ["--connect-timeout", "60", "--timeout", "60", .. arguments, "--json"]);
        Assert.True(run.ExitCode == 0, $"{string.Join(' ', arguments)}: {run.Output}{run.Error}");
        return run.Json;
    }

    private sealed class Told(Action<BackupProgress> tell) : IProgress<BackupProgress>
    {
        public void Report(BackupProgress value) => tell(value);
    }

    /// <summary>Never tells the cluster that the backup is stored.</summary>
    private sealed class WithoutEnd() : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            request.RequestUri!.Segments[^1] == "end"
                ? Task.FromResult(new HttpResponseMessage())
                : base.SendAsync(request, cancellationToken);
    }
}
