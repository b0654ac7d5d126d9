using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Streaming.Tests;

[ImplicitStreamSubscription("payments")]
public sealed class Total([PersistentState("total")] IPersistentState<Sum> total)
    : Grain,
        IGrainWithStringKey,
        IStreamSubscriptionObserver,
        IAsyncObserver<int>
{
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handles) => handles.Create<int>().ResumeAsync(this);

    public async Task OnNextAsync(int amount, StreamSequenceToken? token)
    {
        var stored = total.State;
        if ((token!.SequenceNumber, token.EventIndex).CompareTo((stored.Event, stored.Index)) <= 0)
            return;
        total.State = new(stored.Euros + amount, token.SequenceNumber, token.EventIndex);
        try
        {
            await total.WriteStateAsync();
        }
        catch
        {
            total.State = stored; // Orleans repeats the event, which must not count as done.
            throw;
        }
    }

    public Task OnErrorAsync(Exception exception) => Task.CompletedTask;
}

public sealed record Sum(int Euros, long Event, int Index)
{
    public Sum()
        : this(0, -1, 0) { }
}
