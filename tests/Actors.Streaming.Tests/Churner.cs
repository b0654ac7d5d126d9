using Orleans.Concurrency;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

public interface IChurner : IGrainWithStringKey
{
    Task RemindAsync(string name);

    Task TickAsync(string name);

    Task SubscribeAsync(string provider);
}

public interface IStoringChurner : IGrainWithStringKey
{
    Task StoreAsync(bool isCleared);
}

/// <summary>Uses a reminder or a subscription once, and gives it up.</summary>
[Reentrant]
public sealed class Churner : Grain, IChurner, IRemindable
{
    private static readonly TimeSpan Fortnight = TimeSpan.FromDays(14);

    public async Task RemindAsync(string name) =>
        await this.UnregisterReminder(await this.RegisterOrUpdateReminder(name, Fortnight, Fortnight));

    public Task TickAsync(string name) => this.RegisterOrUpdateReminder(name, TimeSpan.Zero, Fortnight);

    public async Task ReceiveReminder(string reminderName, TickStatus status) =>
        await this.UnregisterReminder((await this.GetReminder(reminderName))!);

    public async Task SubscribeAsync(string provider)
    {
        var (stream, heard) = (
            this.GetStreamProvider(provider).GetStream<int>("churn", this.GetPrimaryKeyString()),
            new TaskCompletionSource()
        );
        var subscription = await stream.SubscribeAsync((int _, StreamSequenceToken? _) => Task.FromResult(heard.TrySetResult()));
        await stream.OnNextAsync(1);
        await heard.Task;
        await subscription.UnsubscribeAsync();
    }
}

public sealed class StoringChurner : Grain<int>, IStoringChurner
{
    public async Task StoreAsync(bool isCleared)
    {
        State = 1;
        await WriteStateAsync();
        if (isCleared)
            await ClearStateAsync();
    }
}
