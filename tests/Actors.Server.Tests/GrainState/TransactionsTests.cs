using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Actors.Server.GrainState;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Core.Internal;
using Orleans.Runtime.Placement;
using Orleans.TestingHost;

namespace Actors.Server.Tests;

/// <summary>Orleans' transactions keep their states in our storage.</summary>
public sealed class TransactionsTests
{
    private const int Accounts = 6;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Transfers_keep_the_sum_although_a_silo_dies()
    {
        await using var cluster = await TestClusters.DeployAsync(silo =>
            silo.UseTransactions()
                // A transaction whose silo died holds its accounts for as long.
                .Configure<TransactionalStateOptions>(o =>
                    (o.PrepareTimeout, o.RemoteTransactionPingFrequency, o.ConfirmationRetryDelay) = (
                        TimeSpan.FromSeconds(5),
                        TimeSpan.FromSeconds(2),
                        TimeSpan.FromSeconds(2)
                    )
                )
        );
        var teller = cluster.Grains("n2").GetGrain<ITellerGrain>(0);
        var (done, stops) = (0, false);
        var callers = Enumerable.Range(0, Accounts).Select(TransferAsync).ToArray();
        await Eventually.IsAsync("transfers are made", () => Task.FromResult(Volatile.Read(ref done) >= 20));
        await cluster.KillSiloAsync(cluster.Silo("n1"));
        var before = Volatile.Read(ref done);
        await Eventually.IsAsync("transfers go on", () => Task.FromResult(Volatile.Read(ref done) >= before + 20));
        Volatile.Write(ref stops, true);
        await Task.WhenAll(callers);
        var sum = -1;
        await Eventually.IsAsync("all accounts answer", () => TryAsync(async () => sum = await teller.SumAsync(Accounts)));
        Assert.Equal(0, sum);

        async Task TransferAsync(int account)
        {
            for (var i = 1; !Volatile.Read(ref stops); i++)
                if (await TryAsync(() => teller.TransferAsync(account, (account + i % (Accounts - 1) + 1) % Accounts, i)))
                    Interlocked.Increment(ref done);
        }
    }

    /// <summary>The commit has one vote, on a node that is down while the receiver asks for it.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_commit_that_the_receiver_was_denied_does_not_come_back_with_its_node()
    {
        var nodes = new MemoryCluster(3);
        await using var cluster = await new InProcessTestClusterBuilder(3)
            .UseWriteOnceInMemory(nodes)
            .ConfigureSilo(
                (_, silo) =>
                    silo.UseTransactions()
                        .Configure<TransactionalStateOptions>(o => o.RemoteTransactionPingFrequency = TimeSpan.FromSeconds(2))
            )
            .DeployAsync();
        var sender = cluster.Grains("n1").GetGrain<IAccountGrain>(0);
        RequestContext.Set(IPlacementDirector.PlacementHintKey, cluster.Silo("n1").SiloAddress);
        await sender.BalanceAsync();
        RequestContext.Clear();
        var commit = new TaskCompletionSource<RegisterKey>(TaskCreationOptions.RunContinuationsAsynchronously);
        var isAlone = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        nodes.Nodes[0].Fault = RegisterFaults.DelayUntil(isAlone.Task).When(call => IsCommit(call) && commit.TrySetResult(call.Key));
        cluster
            .Services("n1")
            .GetRequiredService<ITransactionClient>()
            .RunTransaction(TransactionOption.Create, async () =>
            {
                await sender.AddAsync(-30);
                await cluster.Grains("n1").GetGrain<IAccountGrain>(1).AddAsync(30);
            })
            .Ignore();
        var slot = await commit.Task;
        await Task.WhenAll(cluster.KillSiloAsync(cluster.Silo("n2")), cluster.KillSiloAsync(cluster.Silo("n3")));
        isAlone.SetResult();
        await Eventually.IsAsync("n1 has voted", () =>
            Task.FromResult(nodes.Nodes[0].Disk.Durable.GetValueOrDefault(slot)?.Held is not null)
        );
        await cluster.KillSiloAsync(cluster.Silo("n1"));
        nodes.Nodes[0].Fault = null;

        // A silo becomes the node of its number.
        var others = await Task.WhenAll(cluster.StartSiloAsync(1, cluster.Options), cluster.StartSiloAsync(2, cluster.Options));
        var grains = others[0].ServiceProvider.GetRequiredService<IGrainFactory>();
        await Eventually.IsAsync("the receiver answers", () => TryAsync(grains.GetGrain<IAccountGrain>(1).BalanceAsync));
        var first = await cluster.StartSiloAsync(0, cluster.Options);
        // From now on, each read meets the vote.
        await cluster.StopSiloAsync(others[1]);
        await first
            .ServiceProvider.GetRequiredService<GrainLogs>()
            .StateOf(new GrainStateId(sender.GetGrainId(), "balance", "Default"))
            .FindAsync(0);

        var sum = -1;
        await Eventually.IsAsync("both answer", () => TryAsync(async () => sum = await grains.GetGrain<ITellerGrain>(0).SumAsync(2)));
        Assert.Equal(0, sum);

        static bool IsCommit(RegisterCall call) => call.Proposal?.Value.Bytes.Span.IndexOf("WriteParticipants"u8) >= 0;
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_account_that_deactivates_while_a_commit_waits_for_an_unconfirmed_one_answers_again()
    {
        var (protocol, log) = (new HeldConfirmation(), new LogLines());
        await using var cluster = await TestClusters.DeployAsync(
            silo =>
                silo.UseTransactions()
                    .ConfigureLogging(logging => logging.AddProvider(log))
                    .AddIncomingGrainCallFilter(protocol.OnIncomingAsync)
                    .AddOutgoingGrainCallFilter(protocol.OnOutgoingAsync),
            silos: 1
        );
        var grains = cluster.Grains("n1");
        await grains.GetGrain<ITellerGrain>(0).TransferAsync(0, 1, 5);
        var account = grains.GetGrain<IAccountGrain>(await protocol.Receiver.Task);
        // Callers keep the timeout that the silo has started with.
        var messaging = cluster.Services("n1").GetRequiredService<IOptions<SiloMessagingOptions>>().Value;
        messaging.ResponseTimeout = TimeSpan.FromSeconds(2);
        var waiting = TryAsync(() => account.AddAsync(0));
        await protocol.NextCommit.Task;

        await account.AsReference<IGrainManagementExtension>().DeactivateOnIdle();
        protocol.Release.SetResult();

        await waiting;
        var balance = 0;
        await Eventually.IsAsync("the account answers", () => TryAsync(async () => balance = await account.BalanceAsync()));
        Assert.Equal(account.GetPrimaryKeyLong() == 0 ? -5 : 5, balance);
        await log.WaitAsync($"The call PrepareAndCommit of a transaction on grain {account.GetGrainId()} has not ended within 00:00:02.");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_silo_has_the_deadline_of_commits_once_with_or_without_registers(bool hasRegisters)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.UseOrleans(silo => _ = hasRegisters ? silo.UseWriteOnceLocalhost() : silo.UseWriteOnceClustering(_ => { }));
        Assert.Single(builder.Services, service => !service.IsKeyedService && service.ImplementationType == typeof(CommitDeadline));
    }

    /// <summary>Whether a transaction took place; false if it did not, or if that is unknown.</summary>
    private static async Task<bool> TryAsync(Func<Task> transaction)
    {
        try
        {
            await transaction();
            return true;
        }
        catch (Exception exception) when (GrainCallFailures.IsTransient(exception))
        {
            return false;
        }
    }

    /// <summary>Holds back the message that tells an account that its transaction has committed.</summary>
    private sealed class HeldConfirmation
    {
        public TaskCompletionSource<long> Receiver { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
        public TaskCompletionSource NextCommit { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
        public TaskCompletionSource Release { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public async Task OnOutgoingAsync(IOutgoingGrainCallContext call)
        {
            if (call.MethodName == "Confirm" && Receiver.TrySetResult(call.TargetId.GetIntegerKey()))
                await Release.Task;
            await call.Invoke();
        }

        public Task OnIncomingAsync(IIncomingGrainCallContext call)
        {
            if (call.MethodName == "PrepareAndCommit" && Receiver.Task.IsCompleted)
                NextCommit.TrySetResult();
            return call.Invoke();
        }
    }
}
