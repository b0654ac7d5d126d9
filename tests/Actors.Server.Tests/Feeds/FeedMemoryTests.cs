using Actors.Server.Feeds;

namespace Actors.Server.Tests;

public sealed class FeedMemoryTests
{
    [Fact]
    public void A_later_deletion_or_a_purge_is_no_repeat_of_the_first_deletion()
    {
        var memory = new FeedMemory();
        memory.Add(DeletedAt(1), isListed: false);
        Assert.True(memory.IsRepeat(DeletedAt(1)));
        Assert.False(memory.IsRepeat(DeletedAt(3)));
        Assert.False(memory.IsRepeat(DeletedAt(-1)));
    }

    private static FoundState DeletedAt(long slot) =>
        new(
            new("grains/Default/state/cart%2F1", slot, null, IsOfAll: true),
            slot,
            Exists: false,
            new(new(GrainId.Create("cart", "1"), "state", "Default"), null, null, null)
        );
}
