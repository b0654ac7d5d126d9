using System.Net;
using Microsoft.AspNetCore.Mvc.Testing;
using Xunit;

namespace Orders.Tests;

/// <summary>The whole application <c>Orders</c>, unchanged. Its settings name three nodes; here each factory runs it as one.</summary>
public sealed class WebTests
{
    [Fact]
    public async Task An_order_is_shipped_or_cancelled_and_never_both()
    {
        await using var shop = NewShop();
        using var http = shop.CreateClient();

        var answers = await Task.WhenAll(PostAsync(http, "/orders/17/ship"), PostAsync(http, "/orders/17/cancel"));

        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.Conflict], answers.Order());
    }

    [Fact]
    public async Task Two_applications_run_at_a_time_and_share_no_order()
    {
        await using WebApplicationFactory<Program> one = NewShop(),
            other = NewShop();

        Assert.Equal(HttpStatusCode.OK, await PostAsync(one.CreateClient(), "/orders/17/ship"));
        Assert.Equal(HttpStatusCode.OK, await PostAsync(other.CreateClient(), "/orders/17/cancel"));
    }

    private static WebApplicationFactory<Program> NewShop() =>
        new WebApplicationFactory<Program>().WithWebHostBuilder(web => web.UseWriteOnceInMemory());

    private static async Task<HttpStatusCode> PostAsync(HttpClient http, string path)
    {
        using var answer = await http.PostAsync(path, null, TestContext.Current.CancellationToken);
        return answer.StatusCode;
    }
}
