using Actors.Bench.Load;
using Actors.Bench.Results;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Storage;

/// <summary>Callers that move money between accounts. A transaction that fails ends the run, and so does a wrong sum.</summary>
internal sealed class SiloTransfers(IServiceProvider services, SiloOrder.Transfer order)
{
    private const int Accounts = 1000,
        ReadAtOnce = 50;

    private readonly ITransactionClient _transactions = services.GetRequiredService<ITransactionClient>();
    private readonly IGrainFactory _grains = services.GetRequiredService<IGrainFactory>();

    public async Task<Measurement> RunAsync(CancellationToken cancellationToken)
    {
        var result = await ClosedLoop.RunAsync(order.Callers, (_, _) => TransferAsync(), order.Times, [], null, cancellationToken);
        var sum = 0L;
        foreach (var some in Enumerable.Range(0, Accounts).Chunk(ReadAtOnce))
            sum += (await Task.WhenAll(some.Select(account => AddAsync(account, 0)))).Sum();
        return sum == 0
            ? Measurement.Of(0, order.Way, "", order.Callers, result) with
            {
                CpuSPer1000 = null,
            }
            : throw new BenchException($"The balances in {order.Way} add up to {sum}; it must be 0.");
    }

    /// <summary>All take the accounts in one order, because only a timeout ends a deadlock. The hot one is locked last.</summary>
    private Task TransferAsync()
    {
        var one = order.IsHot ? Accounts - 1 : Random.Shared.Next(Accounts);
        var other = (one + Random.Shared.Next(1, Accounts)) % Accounts;
        return _transactions.RunTransaction(TransactionOption.Create, async () =>
        {
            await AddAsync(Math.Min(one, other), -1);
            await AddAsync(Math.Max(one, other), 1);
        });
    }

    private Task<long> AddAsync(int account, long amount) =>
        _grains.Get<IAccountGrain>(order.Way + AccountGrains.Suffix, account).AddAsync(amount);
}
