using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Protocol.Scheduling;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Streaming.Tests;

/// <summary>All that falls due, if the application is only guests.</summary>
public sealed class ServedShopTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1),
        Day = TimeSpan.FromDays(1);

    private static readonly string[] Customers = [.. Enumerable.Range(0, 12).Select(number => $"c{number}")];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory(Timeout = Hang.AfterMs, Explicit = true)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task What_falls_due_without_a_guest_is_done_by_guests_with_other_names(bool areKilled)
    {
        await using var shop = new ServedShop();
        await shop.StartNodesAsync();
        await Task.WhenAll(shop.StartShopAsync("a1"), shop.StartShopAsync("a2"));
        await Task.WhenAll(Customers.Select(name => shop.CustomerOf("a1", name).SubscribeAsync()));
        await Task.WhenAll(Customers.Select(name => shop.CustomerOf("a1", name).RemindAsync("tick", Second, Second)));
        await SendAsync("a1", 1);
        await shop.UntilAsync('a', ["occurrence", "term", .. Customers.Select(name => $"tick {name}"), .. Events(1)]);
        Assert.Equal("a1", await shop.RunOnceAsync("a1"));

        // The first ticks fall due before, while and after the guests end.
        await Task.WhenAll(Customers.Select((name, place) => shop.CustomerOf("a1", name).RemindAsync("first", place * Second / 3, Day)));
        await SendAsync("a2", 2);
        await Task.WhenAll(EndAsync("a1"), EndAsync("a2"));
        await Eventually.IsAsync("the guests are gone, and the nodes have no problem", async () =>
            (await shop.Operator.GetStatusAsync(Token)).Problems.All(problem => problem.IsNotice)
            && await shop.Operator.CallAsync(RegisterOperations.FindLeader, new("leader"), Token) is null
        );
        await shop.Operator.SetAsync(new() { Key = "config/Greeting", Value = "hello" }, default, Guid.NewGuid(), Token);

        await Task.WhenAll(shop.StartShopAsync("b1"), shop.StartShopAsync("b2"));
        await SendAsync("b1", 3);
        await shop.UntilAsync('b', ["occurrence", "term", .. Customers.Select(name => $"tick {name}"), .. Events(3)]);
        await Eventually.IsAsync("all first ticks have come", () => Task.FromResult(Customers.All(name => IsDone($"first {name}"))));
        Assert.All(Events(2), line => Assert.True(IsDone(line), line));
        Assert.Empty(await shop.Operator.GetStreamFailuresAsync(null, Token));
        var planned = shop.Attempts.Select(attempt => attempt.Planned).Distinct().ToList();
        Assert.Equal(planned.Select((_, place) => planned[0].AddSeconds(place)), planned);
        Assert.Equal("a1", await shop.RunOnceAsync("b1"));
        var settings = shop.Nodes.Services("b2").GetRequiredService<IConfiguration>();
        await Eventually.IsAsync("the setting arrives", () => Task.FromResult(settings["Greeting"] == "hello"));

        var queue = await StreamAdapterFactory
            .Of(shop.Nodes.Services("b1"), ServedShop.Provider)
            .FindLogAsync(StreamId.Create("none", "a"));
        // Its store tells: a read may be answered from its cache.
        var node = (ILogRegisters)shop.Nodes.Services("n1").GetRequiredService<IRegisters>();
        await Eventually.IsAsync("a guest trims its queue", async () =>
        {
            for (var number = 0; number < 200; number++)
                await shop.SendAsync("b1", "none", "a", number);
            return node.FloorOf(new SlotKey(queue.Name, 0)) > 0;
        });

        Task EndAsync(string guest) => areKilled ? shop.Nodes.KillAsync(guest) : shop.Nodes.StopAsync(guest);

        bool IsDone(string thing) => shop.Done.Any(line => line[3..] == thing);

        static IEnumerable<string> Events(int number) =>
            Customers.SelectMany(name => new[] { $"{Customer.Implicit} {name} {number}", $"{Customer.Explicit} {name} {number}" });

        Task SendAsync(string guest, int number) =>
            Task.WhenAll(Events(number).Select(line => line.Split(' ')).Select(parts => shop.SendAsync(guest, parts[0], parts[1], number)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_answers_for_two_applications_and_without_any_guest()
    {
        await using var shop = new ServedShop();
        await shop.StartNodesAsync();
        var (node, key) = (shop.Operator, $"{Guid.NewGuid():N}");
        await Task.WhenAll(shop.StartShopAsync("a1"), shop.StartBillingAsync("b1"));
        await Task.WhenAll(Customers.Select(name => shop.CustomerOf("a1", name).RemindAsync("far", Day, Day)));
        await StreamCluster.StreamOf<int>(shop.Nodes.Services("b1"), "bills", StreamId.Create("failing", key)).OnNextAsync(1);
        await shop.UntilAsync('a', "occurrence");

        Assert.True(await node.RemoveReminderAsync("customer/c0", "far", Token));
        Assert.Equal(11, (await node.ListRemindersAsync("", null, 5, Token)).Total);
        Assert.True(
            Assert.Single(await node.CallAsync(ScheduleOperations.List, new(), Token)) is { Expression: "* * * * * *", Next: not null }
        );
        Assert.Contains(
            "running silo has",
            await node.ChangeAsync(ScheduleOperations.Remove, new(ServedShop.Often), Token),
            StringComparison.Ordinal
        );
        await Eventually.IsAsync("the failure is a problem", async () =>
            (await node.GetStatusAsync(Token)).Problems.Any(problem => problem.Name == "stream-failures")
        );
        var failure = Assert.Single(await node.GetStreamFailuresAsync(null, Token));
        Refuser.Takes[key] = true;
        Assert.Null(await node.ChangeAsync(StreamOperations.Resend, new("bills", failure.Id), Token));
        await Eventually.IsAsync("it arrives", () => Task.FromResult(Refuser.Heard.ContainsKey(key)));
        Assert.Empty(await node.GetStreamFailuresAsync("bills", Token));

        await Task.WhenAll(shop.Nodes.StopAsync("a1"), shop.Nodes.StopAsync("b1"));
        Assert.True(await node.RemoveReminderAsync("customer/c1", "far", Token));
        Assert.False(await node.RemoveReminderAsync("customer/c1", "far", Token));
        var page = await node.ListRemindersAsync("", null, 6, Token);
        Assert.Equal((10, 4), (page.Total, (await node.ListRemindersAsync("", page.Next, 6, Token)).Reminders.Count));
        foreach (var provider in new[] { null, "bills" })
            Assert.Contains(
                "No silo with stream provider 'bills'",
                (await Assert.ThrowsAsync<RefusedException>(() => node.GetStreamFailuresAsync(provider, Token))).Message,
                StringComparison.Ordinal
            );
        Assert.Null(await node.ChangeAsync(ScheduleOperations.Pause, new(ServedShop.Often), Token));
        var stored = Assert.Single(await node.CallAsync(ScheduleOperations.List, new(), Token));
        Assert.True(stored is { Paused: true, Expression: null } && stored.Occurrences.Any(each => each.State == OccurrenceState.Done));
        Assert.Null(await node.ChangeAsync(ScheduleOperations.Remove, new(ServedShop.Often), Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_clocks_of_the_nodes_say_what_is_due_on_one_or_two_guests()
    {
        await using var shop = new ServedShop();
        await shop.StartNodesAsync();
        await shop.StartWithClockAsync("a1", 365 * Day);
        await RunsInTimeAsync();
        await shop.StartWithClockAsync("b1", -Day);
        await shop.Nodes.StopAsync("n3");
        await RunsInTimeAsync();
        await shop.Nodes.StopAsync("a1");
        await RunsInTimeAsync();

        async Task RunsInTimeAsync()
        {
            var began = DateTimeOffset.UtcNow;
            await Eventually.IsAsync("it runs", () => Task.FromResult(shop.Attempts.Any(attempt => attempt.Planned > began + Second)));
            Assert.All(shop.Attempts, attempt => Assert.InRange(attempt.Planned, began.AddHours(-1), DateTimeOffset.UtcNow + Second));
        }
    }
}
