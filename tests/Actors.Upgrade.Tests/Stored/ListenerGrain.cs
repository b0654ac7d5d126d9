using Orleans.Streams;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>Listens to the stream that has the key of the grain.</summary>
public interface IListenerGrain : IGrainWithStringKey
{
    Task SubscribeAsync(string provider);

    Task UnsubscribeAsync();

    /// <summary>The events that it has taken, in their order.</summary>
    Task<Heard[]> HeardAsync();
}

/// <summary>An event with its token.</summary>
[GenerateSerializer]
public sealed record Heard([property: Id(0)] string Event, [property: Id(1)] long Number, [property: Id(2)] int Index)
{
    public static Heard Of(string @event, StreamSequenceToken? token) => new(@event, token!.SequenceNumber, token.EventIndex);
}

/// <summary>Takes an event only if its token is later than all before, as an application does that wants each effect once.</summary>
internal sealed class ListenerGrain([PersistentState("listener")] IPersistentState<Listening> listening) : Grain, IListenerGrain
{
    /// <summary>The event that it never takes.</summary>
    public const string Poison = "poison";

    private IAsyncStream<string> Stream => StoredStreams.Open(ServiceProvider, listening.State.Provider!, this.GetPrimaryKeyString());

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (listening.State.Provider is not null)
            foreach (var subscription in await Stream.GetAllSubscriptionHandles())
                await subscription.ResumeAsync(TakeAsync);
    }

    public async Task SubscribeAsync(string provider)
    {
        listening.State.Provider = provider;
        await listening.WriteStateAsync();
        await Stream.SubscribeAsync(TakeAsync);
    }

    public async Task UnsubscribeAsync()
    {
        foreach (var subscription in await Stream.GetAllSubscriptionHandles())
            await subscription.UnsubscribeAsync();
    }

    public Task<Heard[]> HeardAsync() => Task.FromResult(listening.State.Heard.ToArray());

    private async Task TakeAsync(string @event, StreamSequenceToken? token)
    {
        if (@event == Poison)
            throw new ArgumentException("The listener does not take this event.", nameof(@event));
        var heard = Heard.Of(@event, token);
        if (listening.State.Heard is not [.., var last] || (last.Number, last.Index).CompareTo((heard.Number, heard.Index)) < 0)
            listening.State.Heard.Add(heard);
        // Also for an event that comes again: its first write may have failed.
        await listening.WriteStateAsync();
    }
}

internal sealed class Listening
{
    public string? Provider { get; set; }

    public List<Heard> Heard { get; set; } = [];
}
