using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;
using Activation = Actors.Server.Tests.SweptCluster.Activation;

namespace Actors.Server.Tests;

/// <summary>The names of cleared states leave the stores of real nodes.</summary>
public sealed class PurgerTests : IAsyncDisposable
{
    private const string Default = "Default",
        Moving = "moving";

    private readonly NodeSet _nodes = new();
    private readonly List<string> _up = ["n1", "n2", "n3"];

    private static CancellationToken End => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_name_goes_unless_a_guest_moves_its_storage()
    {
        await StartAsync();
        await _nodes.StartGuestAsync("guest", silo =>
            silo.AddWriteOnceGrainStorage("old").AddWriteOnceGrainStorage(Moving, options => options.MoveFrom = "old")
        );
        var (ada, bo) = (await ClearedAsync("guest", "ada"), await ClearedAsync("n1", "bo"));
        // As a guest of 0.4 has left it: without the mark of a moving storage.
        var moved = GrainLogNames.Of(new GrainStateId(GrainId.Create("visit", "moved"), "state", Moving));
        await Get<GrainLogs>().Of(moved).DecideAsync(0, new(ProposalId.New(), StateRecord.Cleared));

        await SweepUntilGoneAsync(ada.Log);
        await SweepUntilGoneAsync(bo.Log);

        Assert.True(IsStored(moved));
        await WaitsForWrapperAsync();
        await _nodes.KillAsync("n3");
        _up.Remove("n3");
        foreach (var activation in new[] { ada, bo })
        {
            await activation.WriteAsync("again");
            Assert.Equal("again", await activation.StoredAsync());
        }
        await bo.ClearAsync();
        Assert.Contains("n3", await Get<Purger>().Begin()([], isLast: false, End), StringComparison.Ordinal);
        await WaitsForAsync("n3", bo.Log);
    }

    /// <summary>Guests that have the class may have a moving storage, and guests of another kind do not know.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task With_guests_only_the_names_of_grains_that_a_running_silo_has_go()
    {
        await StartAsync();
        await _nodes.StartGuestAsync("guest");
        string[] logs = [LogOf("swept"), LogOf("retired")];
        foreach (var log in logs)
            await Get<GrainLogs>().Of(log).DecideAsync(0, new(ProposalId.New(), StateRecord.Cleared));
        await _nodes.StopAsync("guest");
        await Eventually.IsAsync("all nodes know that the guest has left", () =>
            Task.FromResult(_up.TrueForAll(node => _nodes.Services(node).GetRequiredService<LiveNodes>().Find("guest") is null))
        );

        await SweepUntilGoneAsync(logs[1]);

        await StaysAsync();
        await _nodes.StartGuestAsync("other");
        await SweepUntilGoneAsync((await ClearedAsync("other", "ada")).Log);
        await StaysAsync();
        var purger = await WaitsForAsync("'swept'", logs[0]);
        await purger.Begin()([], isLast: true, End);
        Assert.Empty(await purger.FindProblemsAsync(End));

        async Task StaysAsync()
        {
            Assert.True(IsStored(logs[0]));
            await Eventually.IsAsync("a pass names the class", async () =>
                (await Get<Sweeper>().RunAsync(onLogs: null, End)).NamesStayBecause?.Contains("'swept'", StringComparison.Ordinal) == true
            );
        }

        static string LogOf(string type) => GrainLogNames.Of(new GrainStateId(GrainId.Create(type, "moved"), "state", Default));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Purges_leave_only_their_own_states_in_doubt()
    {
        await StartAsync();
        var hashed = new string('x', GrainLogNames.LengthMax);
        await ClearedAsync("n1", hashed);
        await SweepUntilGoneAsync((await ClearedAsync("n1", "ada")).Log);
        await SweepUntilGoneAsync((await ClearedAsync("n1", "bo")).Log);

        foreach (var key in new[] { "ada", "bo", hashed })
            Assert.Equal((false, true), (await NeverExistedAsync(key), await NeverExistedAsync($"{key}2")));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_purge_of_an_earlier_release_leaves_all_states_in_doubt()
    {
        await StartAsync();
        await Get<GrainLogs>().Of(PurgeList.Log).DecideAsync(0, PurgeList.Empty);
        Assert.False(await NeverExistedAsync("ada"));

        await SweepUntilGoneAsync((await ClearedAsync("n1", "bo")).Log);

        Assert.False(await NeverExistedAsync("ada"));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_state_that_was_erased_after_a_backup_is_in_doubt_after_the_restore()
    {
        await StartAsync();
        await SweepUntilGoneAsync((await ClearedAsync("n1", "bo")).Log);
        using var backup = new MemoryStream();
        await Get<IClusterOperator>().BackUpAsync(backup, cancellationToken: End);
        await ClearedAsync("n1", "ada");
        await Task.WhenAll(_up.Select(_nodes.KillAsync));
        _nodes.Forget();
        await StartAsync();

        backup.Position = 0;
        await Get<IClusterOperator>().RestoreAsync(backup, null, End);

        Assert.False(await NeverExistedAsync("ada"));
    }

    private Task StartAsync() => _nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => _nodes.Fill(options, node)));

    private async Task<bool> NeverExistedAsync(string key)
    {
        var id = new GrainStateId(GrainId.Create("visit", key), "state", Default);
        return (await StateReplacement.MakeAsync(Get<GrainLogs>().StateOf(id), new(id, [1], ETag: null, IsDryRun: true))).NeverExisted;
    }

    /// <summary>A wrapper may cache the slots of a life that is over.</summary>
    private async Task WaitsForWrapperAsync()
    {
        await _nodes.StartGuestAsync("wrapped", silo =>
            silo.Services.AddSingleton<IRegisters>(services => new WrappedRegisters(services.GetRequiredService<SiloRegisters>().Registers))
        );
        await Eventually.IsAsync("all nodes know the guest", () =>
            Task.FromResult(_up.TrueForAll(node => _nodes.Services(node).GetRequiredService<LiveNodes>().Find("wrapped") is not null))
        );
        var cleared = await ClearedAsync("wrapped", "cy");
        await Eventually.IsAsync("a pass names the wrapper", async () =>
            (await Get<Sweeper>().RunAsync(onLogs: null, End)).NamesStayBecause?.Contains("on wrapped", StringComparison.Ordinal) == true
        );
        Assert.True(IsStored(cleared.Log));
    }

    private static ClearedLog Tombstone(string log) => new(log, 1, new(ProposalId.New(), StateRecord.Cleared));

    private async Task<Purger> WaitsForAsync(string what, string log)
    {
        var clock = new WrongClock(TimeSpan.Zero);
        var purger = ActivatorUtilities.CreateInstance<Purger>(_nodes.Services("n1"), clock);
        await purger.Begin()([Tombstone(log)], isLast: true, End);
        Assert.Empty(await purger.FindProblemsAsync(End));
        clock.Pass(Purger.WaitMax);
        var problem = Assert.Single(await purger.FindProblemsAsync(End));
        Assert.Equal(ProblemNames.PurgeWaiting, problem.Kind);
        Assert.Contains(what, problem.Detail, StringComparison.Ordinal);
        Assert.True(IsStored(log));
        return purger;
    }

    private async Task<Activation> ClearedAsync(string silo, string key)
    {
        var activation = new Activation(_nodes.Services(silo).GetRequiredKeyedService<IGrainStorage>(Default), Default, key, "visit");
        await activation.WriteAsync("first");
        await activation.ClearAsync();
        return activation;
    }

    private Task SweepUntilGoneAsync(string log) => Eventually.IsAsync($"no node has a row of {log}", async () =>
        {
            if (IsStored(log))
                await Get<Sweeper>().RunAsync(onLogs: null, End);
            return !IsStored(log);
        });

    private bool IsStored(string log) =>
        _up.SelectMany(node => _nodes.Services(node).GetRequiredService<RegisterHost>().Node.ReadPage(null, int.MaxValue).Registers)
            .Any(row => row.Key.Value.Contains(log, StringComparison.Ordinal));

    private T Get<T>()
        where T : notnull => _nodes.Services("n1").GetRequiredService<T>();
}

/// <summary>The remedy of <c>purge-waiting</c> for a class that is gone.</summary>
[GrainType("retired")]
internal sealed class RetiredGrain : Grain, IGrain;
