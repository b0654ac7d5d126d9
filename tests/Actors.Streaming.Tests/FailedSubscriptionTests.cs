using System.Reflection;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>The agent follows the stored list of subscriptions, also if Orleans fails to tell it of a change.</summary>
[Collection<OnSubscriptionSilo>]
public sealed class FailedSubscriptionTests(SubscriptionSilo silo)
{
    /// <summary>A silo that dies tells the agent nothing at all.</summary>
    [Theory(Timeout = Hang.AfterMs), InlineData(false), InlineData(true)]
    public async Task A_handle_that_is_found_after_a_failed_subscription_gets_all_later_events(bool dies)
    {
        var ((stream, other), probe) = (await silo.NewStreamAsync(), new Probe());
        Fail(stream, method => method == "AddSubscriber" || (dies && method == "SendControlCommandToProvider") ? new IOException() : null);
        await Assert.ThrowsAsync<IOException>(() => stream.SubscribeAsync((IAsyncObserver<int>)probe));
        Fail(stream, _ => null);

        await Assert.Single(await stream.GetAllSubscriptionHandles()).ResumeAsync((IAsyncObserver<int>)probe);
        await stream.OnNextAsync(1);
        await stream.OnNextAsync(2);

        await probe.ExpectAsync(1, 2);
        await other.ExpectAsync(0, 1, 2);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Events_wait_while_the_agent_cannot_read_the_list_again()
    {
        var ((stream, other), probe) = (await silo.NewStreamAsync(), new Probe());
        Fail(stream, method => method is "AddSubscriber" or "RegisterProducer" ? new IOException() : null);
        await Assert.ThrowsAsync<IOException>(() => stream.SubscribeAsync((IAsyncObserver<int>)probe));
        await Assert.Single(await stream.GetAllSubscriptionHandles()).ResumeAsync((IAsyncObserver<int>)probe);
        await stream.OnNextAsync(1);
        await other.WaitForAsync(1);

        Fail(stream, _ => null);

        await probe.ExpectAsync(1);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_subscription_whose_end_was_stored_by_a_failed_call_gets_no_more_events()
    {
        var (stream, other) = await silo.NewStreamAsync();
        var handle = await stream.SubscribeAsync((IAsyncObserver<int>)new Probe());
        var id = handle.HandleId;
        Fail(stream, method => method == "RemoveSubscriber" ? new IOException() : null);

        await Assert.ThrowsAsync<IOException>(handle.UnsubscribeAsync);

        await Eventually.IsAsync("the agent has dropped it", () =>
            Task.FromResult(silo.AgentOf(stream).Cache.Subscriptions.SubscriberOf(stream.StreamId, id) is null)
        );
        await stream.OnNextAsync(1);
        await other.ExpectAsync(0, 1);
    }

    /// <summary>Orleans takes the agent for dead, removes it from the list, and confirms the subscription.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_agent_that_is_unreachable_for_a_moment_learns_of_the_subscription()
    {
        var ((stream, _), probe, calls) = (await silo.NewStreamAsync(), new Probe(), 0);
        Fail(stream, method => method is "AddSubscriber" or "SendControlCommandToProvider" && ++calls <= 3 ? Rejection() : null);

        await stream.SubscribeAsync((IAsyncObserver<int>)probe);
        await stream.OnNextAsync(1);

        await probe.ExpectAsync(1);
    }

    /// <summary>As after an operator has cleared the list.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_agent_that_the_list_has_lost_learns_of_the_subscription()
    {
        var ((stream, _), probe) = (await silo.NewStreamAsync(), new Probe());
        var agent = silo.AgentOf(stream);
        await agent.PubSub.UnregisterProducer(agent.Qualified(stream.StreamId), agent.Id);

        await stream.SubscribeAsync((IAsyncObserver<int>)probe);
        await stream.OnNextAsync(1);

        await probe.ExpectAsync(1);
    }

    private static Exception Rejection() =>
        (Exception)
            Activator.CreateInstance(
                typeof(OrleansMessageRejectionException),
                BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic,
                null,
                ["No connection."],
                null
            )!;

    private void Fail(IAsyncStream<int> stream, Func<string, Exception?> fault) => silo.Faults[stream.StreamId.GetKeyAsString()] = fault;
}
