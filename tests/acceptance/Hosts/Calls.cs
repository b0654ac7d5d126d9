using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Actors.Acceptance;

/// <summary>What customers and operators ask of a cluster. Calls may fail after a fault, so each is repeated until it is answered. A wrong
/// answer is final.</summary>
internal static class Calls
{
    public static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(40) };

    /// <summary>Asks a silo, by default the first one with the application.</summary>
    public static async Task<(HttpStatusCode Status, string Text)> SendAsync(
        this Cluster cluster,
        HttpMethod method,
        string path,
        string? silo = null,
        object? json = null
    )
    {
        (HttpStatusCode Status, string Text) result = default;
        await cluster.UntilAsync(async () =>
        {
            using var request = new HttpRequestMessage(method, $"{cluster.Host.UrlOf(silo ?? cluster.Applications[0])}/{path}");
            request.Content = json is null ? null : JsonContent.Create(json);
            using var answer = await Http.SendAsync(request);
            result = (answer.StatusCode, await answer.Content.ReadAsStringAsync());
            Assert.True(result.Status < HttpStatusCode.InternalServerError, $"{method} {request.RequestUri}: {result}");
        });
        return result;
    }

    /// <summary>The same, and demands success.</summary>
    public static async Task<string> AskAsync(
        this Cluster cluster,
        HttpMethod method,
        string path,
        string? silo = null,
        object? json = null
    )
    {
        var answer = await cluster.SendAsync(method, path, silo, json);
        Assert.True(answer.Status < HttpStatusCode.MultipleChoices, $"{method} {path}: {answer}");
        return answer.Text;
    }

    public static Task<string> GetAsync(this Cluster cluster, string path, string? silo = null) =>
        cluster.AskAsync(HttpMethod.Get, path, silo);

    public static Task<string> PutAsync(this Cluster cluster, string path, string? silo = null) =>
        cluster.AskAsync(HttpMethod.Put, path, silo);

    /// <summary>Makes a call at all silos with the application, at the same time.</summary>
    public static Task<T[]> AtEachAsync<T>(this Cluster cluster, Func<string, Task<T>> call) =>
        Task.WhenAll(cluster.Applications.Select(call));

    /// <summary>0 clears the state.</summary>
    public static Task SetCartAsync(this Cluster cluster, string id, int total) => cluster.PutAsync($"branch/carts/{id}/{total}");

    public static async Task<int> CartAsync(this Cluster cluster, string id, string? silo = null) =>
        int.Parse((await cluster.GetAsync($"branch/carts?id={id}", silo)).Split(' ')[1]);

    /// <summary>Runs the command <c>actors</c>, demands success, and returns its output. As an operator does, this repeats the command
    /// after an unknown outcome, and after a refusal whose message or manual advises a retry.</summary>
    public static async Task<string> ActorsAsync(this Cluster cluster, params string[] arguments)
    {
        const int Refused = 1,
            Unknown = 3;
        var run = (ExitCode: 0, Output: "", Report: "");
        await cluster.UntilAsync(async () =>
        {
            run = await cluster.ActorsOnceAsync(arguments);
            var advisesRetry = arguments is ["compact"] || Regex.IsMatch(run.Report, @"(?i)\b(retry|again)\b");
            Assert.False(run.ExitCode is Unknown || (run.ExitCode is Refused && advisesRetry), run.Report);
        });
        Assert.True(run.ExitCode == 0, run.Report);
        return run.Output;
    }

    /// <summary>Waits until the status lists no problem.</summary>
    public static Task HealthyAsync(this Cluster cluster) => cluster.UntilAsync(() => cluster.ActorsAsync("status", "--check"));

    private static async Task<(int ExitCode, string Output, string Report)> ActorsOnceAsync(this Cluster cluster, params string[] arguments)
    {
        var start = cluster.Host.Tool(arguments);
        start.RedirectStandardError = true;
        using var tool = Programs.Start(start);
        var (output, errors) = (tool.StandardOutput.ReadToEndAsync(), tool.StandardError.ReadToEndAsync());
        await tool.EndOrKillAsync();
        var report = $"actors {string.Join(' ', arguments)}: exit code {tool.ExitCode}. {await errors}{await output}";
        cluster.Log.Add("tool", report.ReplaceLineEndings(" "));
        return (tool.ExitCode, (await output).Trim(), report);
    }

    /// <summary>Makes a single backup, alone in a new directory, and returns its file.</summary>
    public static async Task<string> BackUpAsync(this Cluster cluster)
    {
        var file = Path.Combine(Directory.CreateDirectory(cluster.Host.PathOf($"single-{Guid.NewGuid():N}")).FullName, "backup");
        await cluster.ActorsAsync("backup", file);
        return file;
    }

    /// <summary>Waits until the continuous backups have all that is confirmed now, and returns that moment.</summary>
    public static async Task<string> NextMomentAsync(this Cluster cluster)
    {
        var (now, moment) = (DateTimeOffset.UtcNow, "");
        // The follower's output costs less than the list. Only the list says whether a moment can be restored yet.
        await cluster.UntilAsync(() =>
            Assert.Contains(cluster.Log.Find(@"^backups/chain-\S+: ([\d :-]+) UTC"), cut => DateTimeOffset.Parse($"{cut.Value}Z") > now)
        );
        await cluster.UntilAsync(async () =>
        {
            var moments = JsonNode.Parse(await cluster.ActorsAsync("backup", "list", Cluster.Backups, "--json"))!["moments"]!.AsArray();
            Assert.NotEmpty(moments);
            moment = (string)moments[^1]!["takenAt"]!;
            Assert.True(DateTimeOffset.Parse(moment) > now, $"The last moment of the backups is {moment}.");
        });
        return moment;
    }
}
