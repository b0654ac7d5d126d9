using Orleans.Concurrency;
using Orleans.Transactions.Abstractions;

namespace Actors.Bench.Storage;

/// <summary>A balance that changes in Orleans' transactions.</summary>
internal interface IAccountGrain : IGrainWithIntegerKey
{
    /// <returns>The new balance.</returns>
    [Transaction(TransactionOption.CreateOrJoin)]
    Task<long> AddAsync(long amount);
}

/// <summary>The accounts, by their storage.</summary>
internal static class AccountGrains
{
    /// <summary>Follows the name of the storage in that of the grain type.</summary>
    public const string Suffix = "-account";

    [GenerateSerializer]
    internal sealed class Balance
    {
        [Id(0)]
        public long Amount { get; set; }
    }

    [KeyPlacement]
    internal abstract class AccountGrain(ITransactionalState<Balance> balance) : Grain, IAccountGrain
    {
        public Task<long> AddAsync(long amount) => balance.PerformUpdate(state => state.Amount += amount);
    }

    [GrainType(StoringGrains.WriteOnce + Suffix), Reentrant]
    internal sealed class WriteOnceGrain([TransactionalState("balance", StoringGrains.WriteOnce)] ITransactionalState<Balance> balance)
        : AccountGrain(balance);

    [GrainType(StoringGrains.Redis + Suffix), Reentrant]
    internal sealed class RedisGrain([TransactionalState("balance", StoringGrains.Redis)] ITransactionalState<Balance> balance)
        : AccountGrain(balance);

    [GrainType(StoringGrains.Replicated + Suffix), Reentrant]
    internal sealed class ReplicatedGrain([TransactionalState("balance", StoringGrains.Replicated)] ITransactionalState<Balance> balance)
        : AccountGrain(balance);
}
