using static Actors.Testing.GrainCallFailures;

namespace Actors.Rungs.Tests;

/// <summary>Each of the first three rungs, and exactly what breaks it.</summary>
public sealed class WhatBreaksTheRungsTests
{
    private static readonly string Coordinator = BullyRule.Coordinator(["n1", "n2", "n3"])!;

    [Fact]
    public void Local_two_threads_both_win() =>
        Assert.True(
            TwoThreadsBothWin(1_000, () => new LocalWriteOnce<int>()),
            "Two threads never met between the question and the assignment."
        );

    [Fact]
    public void Locked_two_threads_never_both_win() => Assert.False(TwoThreadsBothWin(5, () => new LockedWriteOnce<int>()));

    [Fact]
    public async Task Locked_two_processes_both_win()
    {
        // A process is a memory of its own: each has its own variable behind its own lock.
        IWriteOnce<string> here = new LockedWriteOnce<string>(),
            there = new LockedWriteOnce<string>();
        Assert.True((await here.TryInitializeAsync("ship")).Won);
        Assert.True((await there.TryInitializeAsync("cancel")).Won);
        Assert.NotEqual(await here.WaitForValueAsync(), await there.WaitForValueAsync());
    }

    [Fact]
    public async Task Coordinator_its_crash_takes_the_decision_with_it()
    {
        await using var cluster = await TestClusters.DeployAsync(silo => silo.AddCoordinator());
        var variable = cluster.Grains("n1").GetGrain<ICoordinatorGrain>("orders/17/outcome").AsWriteOnce<string>();
        Assert.Equal("ship", (await variable.TryInitializeAsync("ship")).Value);

        await cluster.StopSiloAsync(cluster.Silo(Coordinator));

        // The next greatest node takes over and knows nothing: a second value is decided.
        Assert.Equal("cancel", (await RepeatGrainCallAsync(() => variable.TryInitializeAsync("cancel"))).Value);
    }

    [Fact]
    public async Task Paxos_the_same_crash_changes_nothing()
    {
        await using var cluster = await TestClusters.DeployAsync(new Database().AddTo);
        var grains = cluster.Grains("n1");
        // The product, and enough variables of the rung that some have a majority of their acceptors on the node that crashes.
        IWriteOnce<string>[] variables =
        [
            grains.GetGrain<IWriteOnceGrain>("orders/17/outcome").AsWriteOnce<string>(),
            .. Enumerable.Range(1, 20).Select(order => new PaxosRegisters(grains).WriteOnce<string>($"orders/{order}/outcome")),
        ];
        foreach (var variable in variables)
            Assert.Equal("ship", (await variable.TryInitializeAsync("ship")).Value);

        await cluster.KillSiloAsync(cluster.Silo(Coordinator));

        foreach (var variable in variables)
            Assert.Equal("ship", (await RepeatGrainCallAsync(() => variable.TryInitializeAsync("cancel"))).Value);
    }

    /// <summary>Two threads go through the same fresh variables side by side, some thousands at a time, until both win one.</summary>
    private static bool TwoThreadsBothWin(int walks, Func<IWriteOnce<int>> create)
    {
        const int Length = 5_000,
            Patience = 2_000;
        for (var walk = 0; walk < walks; walk++)
        {
            var variables = Enumerable.Range(0, Length).Select(_ => create()).ToArray();
            var (wins, positions) = (new int[Length], new int[2]);
            using var start = new Barrier(2);
            void Walk(int self)
            {
                start.SignalAndWait();
                for (var i = 0; i < Length; i++)
                {
                    Volatile.Write(ref positions[self], i);
                    for (var spins = 0; spins < Patience && Volatile.Read(ref positions[1 - self]) < i; spins++)
                        Thread.SpinWait(1);
                    if (variables[i].TryInitializeAsync(self).Result.Won)
                        Interlocked.Increment(ref wins[i]);
                }
            }
            var other = new Thread(() => Walk(1));
            other.Start();
            Walk(0);
            other.Join();
            if (wins.Contains(2))
                return true;
        }
        return false;
    }
}
