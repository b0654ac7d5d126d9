namespace Actors.Silo.Tests;

[Collection(SharedSiloCollection.Name)]
[Trait("Tier", "Product")]
public sealed class OrdersOnRegistersTests(SharedSilo silo) : OrderContract
{
    protected override string Url => silo.Url;

    [Fact]
    public async Task An_order_is_nothing_but_registers()
    {
        var id = Answers.NewKey();
        (await PlaceAsync(id)).Dispose();
        (await Client.PostAsync($"/orders/{id}/ship", null)).Dispose();
        using var outcome = await Client.GetAsync($"/registers/orders/{id}/outcome");
        Assert.Equal("Shipped", (await outcome.JsonAsync()).GetProperty("state").GetString());
    }
}
