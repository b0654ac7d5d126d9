using System.Runtime.CompilerServices;

namespace Parity;

/// <summary>Each public method is a scenario, and returns what it has observed. Its name is also the group of its grains.</summary>
internal sealed partial class Scenarios(IGrainFactory grains, ITransactionClient transactions, IHostApplicationLifetime lifetime)
{
    /// <summary>More activations than a silo begins at once.</summary>
    public const int Burst = 1500;

    private const int Crowd = 500;

    /// <summary>From now on, 300 grains save 100 KB each by timers. They have the class that most other scenarios call.</summary>
    public async Task<string> BusyStorage()
    {
        // These grains need no storage from here on.
        await ActiveAsync<IStoringWorker>(Crowd, nameof(SlowCalls));
        await ActiveAsync<IStoringWorker>(Crowd, nameof(NestedCalls));
        var started = await TallyAsync(await ActiveAsync<IStoringWorker>(300), saver => saver.KeepSavingAsync());
        await Counters.ReachedAsync($"{nameof(BusyStorage)} has saved", 300);
        return started;
    }

    /// <summary>Leaves 20 savers. Beside 300, a slow machine would rightly shed the storage operations of later scenarios.</summary>
    public Task<string> FewerSavers() => TallyAsync(Grains<IStoringWorker>(280, nameof(BusyStorage)), saver => saver.StopSavingAsync());

    /// <summary>All transfers are open at the same time. Each second one then fails.</summary>
    public async Task<string> Transactions()
    {
        var accounts = Grains<IAccount>(200);
        await Task.WhenAll(accounts.Select(account => account.OpenAsync()));
        return await TallyAsync(accounts.Chunk(2).Index(), pair => transactions.RunTransaction(TransactionOption.Create, async () =>
            {
                await pair.Item[0].AddAsync(-7);
                await pair.Item[1].AddAsync(7);
                await Counters.MeetAsync(nameof(Transactions), accounts.Length / 2);
                if (pair.Index % 2 == 1)
                    throw new InvalidOperationException("The transfer is declined.");
            }));
    }

    public Task<string> Balances() =>
        TallyAsync(Grains<IAccount>(200, nameof(Transactions)), async account => $"with {await account.BalanceAsync()} euros");

    private T[] Grains<T>(int count, [CallerMemberName] string group = "")
        where T : IGrainWithIntegerCompoundKey => [.. Enumerable.Range(0, count).Select(index => grains.GetGrain<T>(index, group))];

    private async Task<T[]> ActiveAsync<T>(int count, [CallerMemberName] string group = "")
        where T : IWorker
    {
        var workers = Grains<T>(count, group);
        await Task.WhenAll(workers.Select(worker => worker.PingAsync()));
        return workers;
    }

    private static Task<string> TallyAsync<T>(IEnumerable<T> items, Func<T, Task> call) => TallyAsync(items, async item =>
        {
            await call(item);
            return "done";
        });

    /// <summary>Makes all calls at once, and counts their answers and exceptions, as in "3 TimeoutException, 97 done".</summary>
    private static async Task<string> TallyAsync<T>(IEnumerable<T> items, Func<T, Task<string>> call)
    {
        var outcomes = await Task.WhenAll(items.Select(OutcomeAsync));
        return string.Join(", ", outcomes.Order(StringComparer.Ordinal).CountBy(each => each).Select(each => $"{each.Value} {each.Key}"));

        async Task<string> OutcomeAsync(T item)
        {
            try
            {
                return await call(item);
            }
            catch (Exception exception)
            {
                return exception is OperationCanceledException ? "cancelled" : exception.GetType().Name;
            }
        }
    }
}
