using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>A rename does not move explicit subscriptions and journals, so the renamed grains would lack them.</summary>
public sealed class RenameLeftoversTests : FakeNodeTests
{
    private readonly FakeData _data = new();

    [Fact]
    public async Task A_subscription_of_the_old_type_refuses_the_rename_until_it_is_ignored()
    {
        StreamListPage last = new([new("events/offers/all", "PubSubStore", ["carts/1", "cart/ada", "cart`1[[int]]/bo"])], null, []);

        await ExpectAsync(1, "cart basket", last, "2 subscriptions", "cart/ada", "events/offers/all", "--ignore-subscriptions");
        await ExpectAsync(1, "cart basket --dry-run", last, "2 subscriptions");
        await ExpectAsync(1, "cart basket --ignore-journals", last, "Nothing was changed.");
        Assert.Equal(0, _data.Writes);

        await ExpectAsync(0, "cart basket --ignore-subscriptions", last, "left: 2 subscriptions");
        await ExpectAsync(0, "car wagon", last);
        Assert.Equal(2, _data.Writes);
    }

    [Fact]
    public async Task Subscriptions_that_no_silo_can_read_refuse_it_too()
    {
        StreamListPage last = new([], null, ["PubSubStore"]);

        await ExpectAsync(1, "cart basket", last, "'PubSubStore' cannot be searched", "--ignore-subscriptions");
        await ExpectAsync(0, "cart basket --ignore-subscriptions", last, "unchecked:", "'PubSubStore'");
    }

    [Fact]
    public async Task Journals_refuse_it_until_they_are_ignored()
    {
        StreamListPage none = new([], null, []);
        _data.Journals = 2;

        await ExpectAsync(1, "cart basket --ignore-subscriptions", none, "2 journals", "--ignore-journals");
        Assert.Equal(0, _data.Writes);
        await ExpectAsync(0, "cart basket --ignore-journals", none, "left: 2 journals");
    }

    private async Task ExpectAsync(int exitCode, string arguments, StreamListPage last, params string[] errors)
    {
        (Tool.Nodes, Node.Status) = ([_data], ClusterNodesTests.StatusOf(Node));
        Node.Answers["GET grains/subscriptions"] = context =>
            context.Response.WriteAsJsonAsync(context.Request.Query["after"] == "1" ? last : new StreamListPage([], "1", []));
        var ended = await Tool.RunAsync($"state rename {arguments}".Split(' '));
        Assert.True(ended == exitCode, $"Exit code {ended}: {Tool.Error}");
        Assert.All(errors, error => Assert.Contains(error, Tool.Error, StringComparison.Ordinal));
    }
}
