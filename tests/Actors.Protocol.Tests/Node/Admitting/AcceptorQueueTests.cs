using Actors.Protocol.Node.Admitting;

namespace Actors.Protocol.Node.Tests;

public sealed class AcceptorQueueTests
{
    private const int MiB = 1024 * 1024;

    private readonly AcceptorQueue<string> _queue = new();

    [Fact]
    public void A_full_queue_refuses_its_flooder_and_serves_others_and_leases_first()
    {
        Assert.Equal(32, Enumerable.Range(0, 100).Count(_ => _queue.TryAdd("flood", "web", 1, MiB)));
        Assert.True(_queue.TryAdd("other", "shop", 1, 50_000));
        Assert.True(_queue.TryAdd("lease", "web", 1, 100));
        Assert.Equal("lease other", Take());
    }

    [Fact]
    public void A_step_of_the_node_keeps_its_place_and_is_taken_alone()
    {
        _queue.TryAdd("before", "web", 1, 50_000);
        _queue.AddOwn("move");
        _queue.TryAdd("after", "shop", 1, 1);
        Assert.Equal(["before", "move", "after", ""], [Take(), Take(), Take(), Take()]);
    }

    [Theory]
    [InlineData(10, 3)]
    [InlineData(1000, 1)]
    public void Writes_grow_to_4_MiB_only_on_a_quick_disk(int milliseconds, int together)
    {
        for (var i = 0; i < 30; i++)
            _queue.TryAdd("flood", "web", 1, MiB);
        for (var i = 0; i < 8; i++, _queue.OnWritten(Given.Ms(milliseconds)))
            Take();
        Assert.Equal(together, Take().Split(' ').Length);
    }

    private string Take()
    {
        var taken = new List<string>();
        _queue.Take(taken);
        return string.Join(' ', taken);
    }
}
