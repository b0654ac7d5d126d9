using Orleans.Concurrency;
using Orleans.Transactions.Abstractions;

namespace Parity;

public interface IAccount : IGrainWithIntegerCompoundKey
{
    Task OpenAsync();

    [Transaction(TransactionOption.Join)]
    Task AddAsync(int euros);

    [Transaction(TransactionOption.Create)]
    Task<int> BalanceAsync();
}

[Reentrant]
public sealed class Account([TransactionalState("balance")] ITransactionalState<Balance> balance) : Grain, IAccount
{
    public Task OpenAsync() => Task.CompletedTask;

    public Task AddAsync(int euros) => balance.PerformUpdate(state => state.Euros += euros);

    public Task<int> BalanceAsync() => balance.PerformRead(state => state.Euros);
}

[GenerateSerializer]
public sealed class Balance
{
    [Id(0)]
    public int Euros { get; set; }
}
