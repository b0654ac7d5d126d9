using System.Net;

namespace Actors.Silo.Tests;

/// <summary>Processes that wait, and are told to stop.</summary>
public sealed class StopTests
{
    [Fact]
    public async Task One_of_three_nodes_serves_http_while_it_waits_for_the_others_and_stops_when_it_is_told()
    {
        using var data = new TempDirectory();
        await using var alone = await SiloProcess.StartLiveAsync(data.Path, FreePorts.Cluster(3), "--node", "n1");
        foreach (
            var (path, type) in new[]
            {
                ("/health/ready", "not-ready"),
                ("/health/quorum", "no-quorum"),
                ("/registers/key", "starting"),
                ("/orders/17", "starting"),
            }
        )
        {
            using var answer = await alone.Client.GetAsync(path);
            await answer.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, type);
            Assert.NotNull(answer.Headers.RetryAfter);
        }
        using (var page = await alone.Client.GetAsync("/"))
            Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        await alone.StopAsync();
    }

    [Fact]
    public async Task Ctrl_c_ends_all_nodes_of_a_process_with_a_goodbye()
    {
        using var data = new TempDirectory();
        await using var silo = await SiloProcess.StartAsync(data.Path);
        await silo.Client.VotesAsync();
        // A caller that waits does not hold it up.
        var request = silo.Client.Request(HttpMethod.Get, "/registers/never");
        request.Headers.Add("Prefer", "wait=60");
        var waiting = silo.Client.SendAsync(request);
        await silo.InterruptAsync();
        await Record.ExceptionAsync(() => waiting);
        Assert.DoesNotContain("without leaving the membership", await silo.RestAsync(), StringComparison.Ordinal);
    }
}
