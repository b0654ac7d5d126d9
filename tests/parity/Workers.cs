using Orleans.Concurrency;

namespace Parity;

/// <summary>The number in a key is the grain's index, and the text names its group: the grains of one scenario.</summary>
public interface IWorker : IGrainWithIntegerCompoundKey
{
    Task PingAsync();

    Task MeetAsync(int parties);

    Task WaitAsync(CancellationToken cancellationToken);

    [ResponseTimeout("00:00:01")]
    Task OverrunAsync();

    Task<int> DescendAsync(int depth, int parties);

    Task<string?> CallBackAsync(IWorker caller, int hops);

    Task ApplyAsync<T>(int number, T value);

    Task NoteAsync(int number);

    [OneWay]
    Task TellAsync(int number);

    Task<int[]> ArrivalsAsync();

    Task SendAsync(IWorker receiver, int calls, int kinds);

    Task CallAndBlockAsync(IWorker receiver);

    Task StartTimerAsync(int parties, int ticks);
}

public interface IPlainWorker : IWorker;

public interface IStoringWorker : IWorker
{
    Task KeepSavingAsync();

    Task StopSavingAsync();

    Task SaveAtDeactivationAsync(string text);

    Task<string> ReadAsync();
}

public abstract class Worker : Grain, IWorker
{
    private readonly List<int> _arrivals = [];

    protected string Group => this.Group();

    public Task PingAsync() => Task.CompletedTask;

    public Task MeetAsync(int parties) => Counters.MeetAsync(Group, parties);

    public Task WaitAsync(CancellationToken cancellationToken)
    {
        Counters.Add($"{Group} waits");
        return Counters.ReachedAsync($"{Group} may end").WaitAsync(cancellationToken);
    }

    public Task OverrunAsync() => WaitAsync(CancellationToken.None);

    /// <summary>Calls the same method on the next grain. The last grains of all chains meet.</summary>
    public async Task<int> DescendAsync(int depth, int parties)
    {
        if (depth > 1)
            return 1 + await Next().DescendAsync(depth - 1, parties);
        await MeetAsync(parties);
        return 1;
    }

    public async Task<string?> CallBackAsync(IWorker caller, int hops)
    {
        using var reentrancy = RequestContext.AllowCallChainReentrancy();
        return hops == 0 ? (string?)RequestContext.Get("user") : await caller.CallBackAsync(this.AsReference<IWorker>(), hops - 1);
    }

    public Task ApplyAsync<T>(int number, T value) => NoteAsync(number);

    public Task TellAsync(int number) => NoteAsync(number);

    public Task NoteAsync(int number)
    {
        _arrivals.Add(number);
        return Task.CompletedTask;
    }

    public Task<int[]> ArrivalsAsync() => Task.FromResult(_arrivals.ToArray());

    /// <summary>Sends numbered calls without awaiting each, by the first <paramref name="kinds"/> of four methods.</summary>
    public Task SendAsync(IWorker receiver, int calls, int kinds)
    {
        var random = new Random(1);
        Func<int, Task>[] methods =
        [
            n => receiver.ApplyAsync(n, n),
            n => receiver.ApplyAsync(n, "text"),
            receiver.NoteAsync,
            receiver.TellAsync,
        ];
        var sent = Task.WhenAll(Enumerable.Range(0, calls).Select(number => methods[random.Next(kinds)](number)));
        Counters.Add($"{receiver.Group()} may end");
        return sent;
    }

    /// <summary>Keeps its thread after the call is made, like a long computation.</summary>
    public Task CallAndBlockAsync(IWorker receiver)
    {
        var call = receiver.PingAsync();
        WaitAsync(CancellationToken.None).Wait();
        return call;
    }

    /// <summary>In each tick, the timers of all parties meet.</summary>
    public Task StartTimerAsync(int parties, int ticks)
    {
        IGrainTimer? timer = null;
        timer = this.RegisterGrainTimer(TickAsync, TimeSpan.Zero, TimeSpan.FromMilliseconds(10));
        return Task.CompletedTask;

        async Task TickAsync()
        {
            _arrivals.Add(_arrivals.Count + 1);
            await Next().MeetAsync(_arrivals.Count * parties);
            if (_arrivals.Count == ticks)
                timer!.Dispose();
        }
    }

    protected IWorker Next() => GrainFactory.GetGrain<IStoringWorker>(this.GetPrimaryKeyLong(out _) + 1, Group);
}

public sealed class PlainWorker : Worker, IPlainWorker;

public sealed class StoringWorker : Worker, IStoringWorker
{
    private readonly IPersistentState<Document> _document;
    private IGrainTimer? _saving;
    private string? _unsaved;

    public StoringWorker([PersistentState("document")] IPersistentState<Document> document)
    {
        _document = document;
        Counters.Add($"{Group} is placed");
    }

    public override Task OnActivateAsync(CancellationToken cancellationToken) =>
        Group switch
        {
            nameof(Scenarios.OrderDuringActivation) => WaitAsync(cancellationToken),
            nameof(Scenarios.NestedActivations) => this.GetPrimaryKeyLong(out _) % 2 == 0
                ? Next().PingAsync()
                : MeetAsync(Scenarios.Burst / 2),
            _ => Task.CompletedTask,
        };

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        _unsaved is null ? Task.CompletedTask : SaveAsync(_unsaved);

    public Task KeepSavingAsync()
    {
        var text = Random.Shared.GetHexString(100_000);
        _saving = this.RegisterGrainTimer(SaveOrPauseAsync, TimeSpan.Zero, TimeSpan.FromMilliseconds(100));
        return Task.CompletedTask;

        async Task SaveOrPauseAsync()
        {
            try
            {
                await SaveAsync(text);
            }
            catch (OrleansException)
            {
                await Task.Delay(TimeSpan.FromSeconds(10));
            }
        }
    }

    public Task StopSavingAsync()
    {
        _saving?.Dispose();
        return Task.CompletedTask;
    }

    public Task SaveAtDeactivationAsync(string text)
    {
        _unsaved = text;
        return Task.CompletedTask;
    }

    public Task<string> ReadAsync() => Task.FromResult(_document.State.Text);

    private async Task SaveAsync(string text)
    {
        _document.State.Text = text;
        await _document.WriteStateAsync();
        Counters.Add($"{Group} has saved");
    }
}

[GenerateSerializer]
public sealed class Document
{
    [Id(0)]
    public string Text { get; set; } = "nothing";
}

internal static class Keys
{
    public static string Group(this IAddressable grain)
    {
        grain.GetPrimaryKeyLong(out var group);
        return group!;
    }
}
