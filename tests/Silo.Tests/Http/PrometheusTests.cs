using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Actors.Silo.Tests;

/// <summary>What Prometheus is told.</summary>
[Collection(SharedSiloCollection.Name)]
public sealed partial class PrometheusTests(SharedSilo silo)
{
    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    [Fact]
    public async Task Decisions_are_counted_where_Prometheus_looks()
    {
        var before = await ReadAsync();
        for (var i = 0; i < 30; i++)
            Assert.Equal(HttpStatusCode.Created, (await silo.Client.PutAsync(Answers.NewKey(), "x")).StatusCode);
        var after = before;
        // An answer may be some tenths of a second old.
        await Eventually.IsAsync("the decisions are counted", async () =>
        {
            after = await ReadAsync();
            return Sum(after, "write_once_decisions_total") >= Sum(before, "write_once_decisions_total") + 30;
        });
        Assert.True(Sum(after, "write_once_call_duration_seconds_count") >= Sum(before, "write_once_call_duration_seconds_count") + 30);
        foreach (
            var name in new[]
            {
                "write_once_store_write_duration_seconds_count",
                "write_once_acceptor_batch_size_count",
                "write_once_peer_batch_size_count",
                "write_once_store_size_bytes",
            }
        )
        foreach (var node in Nodes)
            Assert.True(Sum(after, name, $"write_once_node=\"{node}\"") > 0, $"{name} of {node}");
        Assert.Equal(6, after.Count(line => line.StartsWith("write_once_peer_suspected", StringComparison.Ordinal)));
        Assert.Contains(after, line => line.StartsWith("dotnet_gc_", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_backup_counts_when_its_caller_has_stored_it()
    {
        // Other tests back this server up too, and the metric counts in seconds.
        var before = Now() + 1;
        await Eventually.IsAsync("the next second begins", () => Task.FromResult(Now() >= before));
        using var begun = await silo.Client.PostAsync("/cluster/backups", null);
        var backup = (await begun.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetGuid();
        (await silo.Client.GetAsync($"/cluster/backups/{backup}")).EnsureSuccessStatusCode();
        (await silo.Client.PostAsync($"/cluster/backups/{Guid.NewGuid()}/end", null)).EnsureSuccessStatusCode();
        Assert.InRange(await LatestAsync(), 0, before - 1);
        (await silo.Client.PostAsync($"/cluster/backups/{backup}/end", null)).EnsureSuccessStatusCode();
        await Eventually.IsAsync("the backup counts", async () => await LatestAsync() >= before);
        Assert.InRange(await LatestAsync(), before, Now());

        static long Now() => DateTimeOffset.UtcNow.ToUnixTimeSeconds();

        async Task<double> LatestAsync()
        {
            var lines = await ReadAsync();
            return Nodes.Max(node => Sum(lines, "write_once_backup_time_seconds", $"write_once_node=\"{node}\""));
        }
    }

    [Theory]
    [InlineData("alerts.yaml")]
    [InlineData("dashboard.json")]
    public async Task All_that_is_asked_of_Prometheus_is_there(string file)
    {
        await silo.Client.PutAsync(Answers.NewKey(), "x");
        var asked = Names(await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Monitoring", file)));
        Assert.NotEmpty(asked);
        string[] missing = [];
        // An answer may be some tenths of a second old.
        for (var deadline = DateTime.UtcNow.AddMinutes(5); DateTime.UtcNow < deadline; await Task.Delay(100))
            if ((missing = [.. asked.Except(Names(string.Join('\n', await ReadAsync())))]).Length == 0)
                return;
        Assert.Empty(missing);
    }

    private async Task<string[]> ReadAsync()
    {
        using var answer = await silo.Client.GetAsync("/metrics");
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal("text/plain", answer.Content.Headers.ContentType!.MediaType);
        return (await answer.Content.ReadAsStringAsync()).Split('\n');
    }

    private static double Sum(string[] lines, string name, string label = "") =>
        lines
            .Where(line => line.StartsWith(name + "{", StringComparison.Ordinal) && line.Contains(label, StringComparison.Ordinal))
            .Sum(line =>
                double.Parse(
                    line[(line.IndexOf('}') + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries)[0],
                    CultureInfo.InvariantCulture
                )
            );

    /// <summary>The names of metrics and of their labels.</summary>
    private static IEnumerable<string> Names(string text) => Name().Matches(text).Select(name => name.Value).Distinct();

    [GeneratedRegex(@"\b(write_once|dotnet)_\w+")]
    private static partial Regex Name();
}
