using System.IO.Compression;
using System.Net;
using System.Net.Http.Json;

namespace Actors.Silo.Tests;

/// <summary>The stores of three nodes that were stopped in an orderly way. This version and all later ones must go on with them.</summary>
public sealed class EarlierStoresTests
{
    /// <param name="stores">The stores of a build without epochs and formats (commit 941e8c7), or those of 0.3.</param>
    [Theory]
    [InlineData("stores-format-3.zip")]
    [InlineData("stores-0.3.zip")]
    public async Task A_cluster_goes_on_with_the_stores_of_an_earlier_version(string stores)
    {
        using var data = new TempDirectory();
        await ZipFile.ExtractToDirectoryAsync(Path.Combine(AppContext.BaseDirectory, "Golden", stores), data.Path);
        await using var silo = await SiloProcess.StartAsync(data.Path);
        var client = silo.Client;

        Assert.Equal("blue", await client.GetStringAsync("/registers/colour"));
        Assert.Equal("Shipped", (await client.GetFromJsonAsync<Order>("/orders/17"))!.State);
        Assert.Equal("Leslie", (await client.GetFromJsonAsync<Day>("/user-of-the-day?date=2026-12-01"))!.User);
        using var item = await client.GetAsync("/kv/config");
        Assert.Equal(("v2", "\"2\""), (await item.Content.ReadAsStringAsync(), item.Headers.ETag?.Tag));
        Assert.Contains("Zoe", await client.GetStringAsync("/users"), StringComparison.Ordinal);
        Assert.Contains(
            """{"slot":1,"order":"17","kind":"Shipped",""",
            await client.GetStringAsync("/orders/history?from=0"),
            StringComparison.Ordinal
        );

        using var changed = await client.PutAsync("/registers/colour", new StringContent("red"));
        Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
        Assert.Equal("blue", await changed.Content.ReadAsStringAsync());
        // Greater than that of the lock in the stores.
        using var acquired = await client.PostAsJsonAsync("/locks/weekly/acquire", new { owner = "ben", leaseSeconds = 30 });
        Assert.Equal(2, (await acquired.Content.ReadFromJsonAsync<Grant>())!.Token);
        await silo.StopAsync();
    }

    private sealed record Order(string State);

    private sealed record Day(string User);

    private sealed record Grant(long Token);
}
