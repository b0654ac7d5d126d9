using Actors.Protocol.Node.Identity;
using static Actors.Runtime.Tests.TestNodes;

namespace Actors.Runtime.Tests;

public sealed class InquiriesTests
{
    /// <summary>The caller may be an application. If it blocked there, the node would not vote.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_caller_never_goes_on_in_the_thread_of_the_acceptors(bool theyRefuse)
    {
        using var nodes = await StartAsync();
        var node = nodes["n1"];
        if (theyRefuse)
            await node.DoAsync(acceptors => acceptors.Move("n1", new ClusterLayout(Layout.Nodes, 3, epoch: 1)));
        for (var i = 0; i < 500; i++)
        {
            var (isAnswered, thread) = await InspectAsync();
            Assert.Equal(!theyRefuse, isAnswered);
            Assert.NotEqual("acceptor n1", thread);
        }

        async Task<(bool, string?)> InspectAsync()
        {
            var state = await node.Inquiries.InspectAsync("n1", Key(), default).ConfigureAwait(false);
            var thread = Thread.CurrentThread.Name;
            await Task.Yield();
            return (state is not null, thread);
        }
    }
}
