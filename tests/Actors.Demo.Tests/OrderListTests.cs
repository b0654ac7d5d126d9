namespace Actors.Demo.Tests;

public sealed class OrderListTests
{
    private readonly MemoryRegisters _registers = new();

    /// <summary>The outcome of <c>a</c> is listed after the orders <c>a-1</c> and <c>a.1</c>.</summary>
    [Theory]
    [InlineData(null, "a:Shipped a-1:Cancelled a-2:Pending a-3:Pending a-4:Pending a.1:Shipped b:Pending")]
    [InlineData(OrderState.Shipped, "a:Shipped a.1:Shipped")]
    [InlineData(OrderState.Cancelled, "a-1:Cancelled")]
    [InlineData(OrderState.Pending, "a-2:Pending a-3:Pending a-4:Pending b:Pending")]
    public async Task Each_order_is_listed_once_with_its_outcome_whatever_the_size_of_pages(OrderState? state, string expected)
    {
        var desk = await PlaceAsync("a", "a-1", "a-2", "a-3", "a-4", "a.1", "b");
        await desk.ShipAsync("a");
        await desk.CancelAsync("a-1");
        await desk.ShipAsync("a.1");
        for (var limit = 1; limit <= 8; limit++)
            Assert.Equal(expected, await ListAsync(state, limit));
    }

    [Fact]
    public async Task Registers_that_hold_no_order_are_left_out()
    {
        await PlaceAsync("good", "spoiled");
        _registers.Put("orders/spoiled/outcome", "[]");
        _registers.Put("orders/null", "null");
        _registers.Put("orders/text", "no JSON");
        _registers.Put("orders/other", await _registers.TextAsync("orders/good"));
        _registers.Put("orders/%2F", "{}");
        Assert.Equal("good:Pending", await ListAsync(null, 10));
    }

    private async Task<OrderDesk> PlaceAsync(params string[] ids)
    {
        var desk = new OrderDesk(_registers, TimeProvider.System);
        foreach (var id in ids)
            await desk.PlaceAsync(new Order(id, "Ada", [new("tea", 1)]));
        return desk;
    }

    private async Task<string> ListAsync(OrderState? state, int limit)
    {
        var (found, page) = (new List<string>(), new OrderPage([], null));
        do
        {
            page = await new OrderList(_registers).ListAsync(state, page.Next, limit);
            Assert.InRange(page.Orders.Count, 0, limit);
            found.AddRange(page.Orders.Select(placed => $"{placed.Order.Id}:{placed.State}"));
        } while (page.Next is not null);
        return string.Join(' ', found);
    }
}
