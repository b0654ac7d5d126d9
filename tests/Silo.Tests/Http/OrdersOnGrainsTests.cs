using System.Net;

namespace Actors.Silo.Tests;

[Trait("Tier", "Product")]
public sealed class OrdersOnGrainsTests(GrainOrdersSilo silo) : OrderContract, IClassFixture<GrainOrdersSilo>
{
    protected override string Url => silo.Process.Url;

    [Fact]
    public async Task A_raced_order_is_in_no_register_of_its_name_and_stands_after_kill_9()
    {
        var id = Answers.NewKey();
        (await PlaceAsync(id)).Dispose();
        var race = await Task.WhenAll(Client.PostAsync($"/orders/{id}/ship", null), Client.PostAsync($"/orders/{id}/cancel", null));
        using var won = Assert.Single(race, answer => answer.StatusCode == HttpStatusCode.OK);
        using var lost = Assert.Single(race, answer => answer.StatusCode == HttpStatusCode.Conflict);
        using var register = await Client.GetAsync($"/registers/orders/{id}/outcome");
        Assert.Equal(HttpStatusCode.NotFound, register.StatusCode);

        await silo.KillAndStartAsync();
        Assert.Equal(await won.Content.ReadAsStringAsync(), await Client.GetStringAsync($"/orders/{id}"));
    }

    [Fact]
    public async Task An_unknown_engine_is_refused()
    {
        var (exitCode, _, errors) = await SiloProcess.RunAsync("--orders", "grain");
        Assert.Equal(2, exitCode);
        Assert.Contains("--orders must be registers or grains", errors);
    }
}

/// <summary>The demo server with <c>--orders grains</c>.</summary>
public sealed class GrainOrdersSilo : IAsyncLifetime
{
    private readonly TempDirectory _data = new();
    private readonly string _cluster = FreePorts.Cluster(3);

    internal SiloProcess Process { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Process = await SiloProcess.StartAsync(_data.Path, _cluster, "--orders", "grains");

    public async Task KillAndStartAsync()
    {
        await Process.DisposeAsync();
        await InitializeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await Process.DisposeAsync();
        _data.Dispose();
    }
}
