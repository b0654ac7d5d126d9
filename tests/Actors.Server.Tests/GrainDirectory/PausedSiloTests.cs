namespace Actors.Server.Tests;

/// <summary>Three real processes, one of which stands still for longer than its lease, as a virtual machine that is moved may.</summary>
/// <remarks>Beside their starts, a garbage collection of this process takes seconds, and the silos of other tests miss probes.</remarks>
[Collection(nameof(PausedSiloTests))]
[CollectionDefinition(nameof(PausedSiloTests), DisableParallelization = true)]
public sealed class PausedSiloTests
{
    private static readonly string[] Names = ["n1", "n2", "n3"];

    /// <summary>Calls wait in the sockets of the paused process. When it wakes, it has its activation, and does not know yet that there is
    /// another one.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task No_call_begins_on_the_old_activation_of_a_silo_that_wakes()
    {
        using var data = new TempDirectory();
        var (nodes, file) = (FreePorts.Cluster(Names.Length), Path.Combine(data.Path, "ledger"));
        var urls = Names.ToDictionary(name => name, _ => $"http://127.0.0.1:{FreePorts.One()}");
        var processes = Names.ToDictionary(
            name => name,
            name =>
                Programs.StartSilent(
                    Programs.Dotnet(GetType().Assembly.Location, "node", name, nodes, Path.Combine(data.Path, name), urls[name])
                )
        );
        using var client = new HttpClient();
        try
        {
            foreach (var name in Names)
                await Eventually.IsAsync($"{name} runs", async () => await SendAsync(HttpMethod.Get, name, "") is not null);
            string? here = null;
            await Eventually.IsAsync("the grain can be called", async () => (here = await CallAsync("n1")) is not null);
            var other = Names.First(name => name != here);
            Signals.Pause(processes[here!]);
            // Orleans would find it dead by itself, some 15 s later.
            await Eventually.IsAsync("it is declared dead", async () =>
                await SendAsync(HttpMethod.Delete, other, $"node={here}") == "true"
            );
            await Eventually.IsAsync("the grain is on another silo", async () => await CallAsync(other) is { } silo && silo != here);
            var late = Enumerable.Range(0, 10).Select(_ => CallAsync(here!)).ToList();
            await CallAsync(other);
            Signals.Continue(processes[here!]);
            await Task.WhenAll(late);
            await CallAsync(other);

            var activations = (await File.ReadAllLinesAsync(file)).Select(line => line[..line.LastIndexOf(' ')]).ToList();
            var order = activations.Where((activation, i) => i == 0 || activation != activations[i - 1]).ToList();
            Assert.InRange(order.Count, 2, int.MaxValue);
            Assert.True(order.Distinct().Count() == order.Count, $"Calls interleave: {string.Join(", ", order)}.");
        }
        finally
        {
            foreach (var process in processes.Values)
                using (process)
                {
                    process.Kill();
                    await process.WaitForExitAsync();
                }
        }

        Task<string?> CallAsync(string node) => SendAsync(HttpMethod.Post, node, $"file={Uri.EscapeDataString(file)}");

        async Task<string?> SendAsync(HttpMethod method, string node, string query)
        {
            try
            {
                using var request = new HttpRequestMessage(method, $"{urls[node]}/?{query}");
                using var answer = await client.SendAsync(request);
                return answer.IsSuccessStatusCode ? await answer.Content.ReadAsStringAsync() : null;
            }
            catch (HttpRequestException)
            {
                return null;
            }
        }
    }
}
