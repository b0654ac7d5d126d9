namespace Actors.Tool.Tests;

/// <summary>The states of a class that is gone move to <see cref="CartGrain"/>.</summary>
public sealed class RenameTests(RealDataTests.Application application) : DataTests, IClassFixture<RealDataTests.Application>
{
    [Fact]
    public async Task It_checks_all_first_and_leaves_newer_states_on_demand()
    {
        (Tool.Nodes, Tool.Options) = (null, ["--connect-timeout", "60", "--timeout", "60", "--node", $"127.0.0.1:{application.Port}"]);
        var (first, second) = (application.Grains.GetGrain<ICartGrain>(1), application.Grains.GetGrain<ICartGrain>(2));
        foreach (var grain in (string[])["bag/1", "bag/2"])
            await ExpectAsync(0, $"state set {grain} {{\"Items\":[\"old\"]}} --state things --if-absent");
        await ExpectAsync(1, """state set bag/1 {"Stock":{"a":2,"$id":"1"}}""", "reordered");
        await second.AddAsync("new");
        const string Rename = "state rename bag cart --state things=items";

        await ExpectAsync(2, "state rename bag bag");
        await ExpectAsync(1, "state rename cart bag", "refused: The grain class 'cart' still runs");
        await ExpectAsync(0, "state rename BagGrain cart", "Do you mean bag?");
        await ExpectAsync(1, Rename, "Nothing was changed.", "cart/2");
        await ExpectAsync(0, $"{Rename} --keep-newer --dry-run");
        Assert.Equal(("dry run: would move 1 state and 0 reminders from bag to cart\n", ""), (Tool.Output, await first.ListAsync()));

        await ExpectAsync(0, $"{Rename} --keep-newer", "left: 1 state", "stays:");
        Assert.Equal(("old", "new"), (await first.ListAsync(), await second.ListAsync()));
        var (exitCode, json) = await Tool.RunJsonAsync($"{Rename} --overwrite".Split(' '));
        Assert.Equal((0, 1, "old"), (exitCode, json.GetProperty("overwritten").GetInt32(), await second.ListAsync()));
    }
}
