using Actors.ClusterClient.Orleans10;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Actors.Protocol.Register;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;
using Orleans.Serialization;
using Orleans.Storage;
using Orleans.TestingHost;
using Orleans.Transactions;

namespace Actors.Server.Tests;

/// <summary>The states that Orleans' own protocols keep in the storage.</summary>
public sealed class OrleansStatesTests(OrleansStatesTests.OneSilo silo) : IClassFixture<OrleansStatesTests.OneSilo>
{
    private const string Default = "Default",
        Binary = "binary";

    private GrainLogs Logs => silo.Services.GetRequiredService<GrainLogs>();

    /// <summary>The activation before has died, and left a vote for the next slot on a node that is down.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(typeof(TransactionalNotebook), "notebook", true)]
    [InlineData(typeof(WrappedNotebook), "notebook", true)]
    [InlineData(typeof(JournaledNotebook), null, true)]
    [InlineData(typeof(WrappedLogNotebook), null, true)]
    [InlineData(typeof(PlainNotebook), "state", false)]
    public async Task An_activation_settles_open_writes_once_if_Orleans_takes_its_read_as_final(Type type, string? state, bool settles)
    {
        var notebook = NotebookOf(type, "settled");
        var log = Logs.StateOf(new GrainStateId(notebook.GetGrainId(), state ?? type.FullName!, Default));
        var before = await log.FindAsync(0);

        await notebook.LoadAsync();
        await notebook.LoadAsync();

        var after = await log.FindAsync(0);
        Assert.Equal(settles ? 1 : 0, after.End);
        Assert.True(!settles || StateRecord.MayBePurged(after.Record));
        Assert.Equal(!settles, await WinsAsync(before));
    }

    [Fact]
    public void A_silo_declares_that_it_has_transactions()
    {
        var own = silo.Services.GetRequiredService<OwnDeclaration>().Value;
        Assert.NotNull(own.Find(FeatureKinds.Transactions));
        Assert.Null(own.Find(FeatureKinds.DurableJobs));
    }

    /// <summary>As a page for administrators does. The grain is active here, or not.</summary>
    [Fact]
    public async Task A_look_at_a_transactional_state_from_outside_writes_nothing()
    {
        var notebook = NotebookOf(typeof(TransactionalNotebook), "watched");
        await notebook.LoadAsync();
        foreach (var grain in (GrainId[])[notebook.GetGrainId(), GrainId.Create(notebook.GetGrainId().Type, IdSpan.Create("elsewhere"))])
        {
            var (log, record) = (
                Logs.StateOf(new GrainStateId(grain, "notebook", Default)),
                new GrainState<TransactionalStateRecord<Notebook>>(new())
            );
            var before = await log.FindAsync(0);
            await StorageOf(Default).ReadStateAsync("notebook", grain, record);
            Assert.Equal(before.End, (await log.FindAsync(0)).End);
        }
        await notebook.SetAsync("2");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Subscriptions_that_are_read_or_removed_are_not_changed_by_an_open_write()
    {
        var (storage, grain, list) = (StorageOf(Default), await ActivateAsync("list"), new GrainState<Notebook>(new()));
        var log = Logs.StateOf(new GrainStateId(grain, SubscriptionLists.StateName, Default));
        await storage.ReadStateAsync(SubscriptionLists.StateName, grain, list);
        var before = await log.FindAsync(0);
        Assert.Equal(0, before.End);
        await storage.ClearStateAsync(SubscriptionLists.StateName, grain, list);
        Assert.False(await WinsAsync(before));

        await storage.WriteStateAsync(SubscriptionLists.StateName, grain, list);
        before = await log.FindAsync(0);
        await storage.ReadStateAsync(SubscriptionLists.StateName, grain, new GrainState<Notebook>(new()));
        Assert.False(await WinsAsync(before));
    }

    /// <summary>Orleans would wait for a day here. The manager of the transaction stores only one state, so the receiver is
    /// refused.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_transfer_whose_prepared_state_is_too_large_ends_at_once_and_says_why()
    {
        var (sender, receiver) = (
            NotebookOf(typeof(TransactionalNotebook), "sender"),
            NotebookOf(typeof(TransactionalNotebook), "receiver")
        );
        await sender.SetAsync(new('a', 600 * 1024));
        await receiver.SetAsync(new('a', 600 * 1024));

        var failure = await Assert.ThrowsAnyAsync<OrleansTransactionException>(() => SetBothAsync(new('b', 600 * 1024)));

        Assert.Matches("aborted.*/receiver was not written.*at least twice its size. Raise StateBytesMax", failure.InnerException!.Message);
        var stored = await Logs.StateOf(new GrainStateId(sender.GetGrainId(), "notebook", Default)).FindAsync(0);
        Assert.Equal(-1, (await stored.Life.ReadAsync(stored.Slot - 1))!.Value.Bytes.Span.IndexOf("bbb"u8));
        await SetBothAsync("small");

        Task SetBothAsync(string text) =>
            silo
                .Services.GetRequiredService<ITransactionClient>()
                .RunTransaction(TransactionOption.Create, async () =>
                {
                    await sender.SetAsync(text);
                    await receiver.SetAsync(text);
                });
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_transaction_that_would_lose_a_private_field_fails_and_names_it()
    {
        var notebook = NotebookOf(typeof(ForgetfulNotebook), "private");

        var failure = await Assert.ThrowsAnyAsync<OrleansTransactionException>(() => notebook.SetAsync("1"));

        Assert.Contains("_text", $"{failure}", StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_log_of_more_than_1_MiB_is_stored_by_default_and_a_notice_names_its_grain()
    {
        var diary = DiaryOf(typeof(RoomyLog), "long");

        await diary.AddAsync(events: 14_000, new('x', 90)).WaitAsync(TestContext.Current.CancellationToken);

        var found = await silo.Services.GetRequiredService<StateProblems>().FindProblemsAsync(TestContext.Current.CancellationToken);
        var notice = Assert.Single(found, each => each.Subject.Contains($"{diary.GetGrainId()}", StringComparison.Ordinal));
        Assert.Equal(("state-large", true), (notice.Kind, ProblemNames.IsNotice(notice.Kind)));
    }

    /// <summary>Orleans reads after a failed write, and takes the success of the read for the end of the trouble.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(typeof(LogDiary), Entry.TooLarge)]
    [InlineData(typeof(LogDiary), Entry.Unwritable)]
    [InlineData(typeof(StateDiary), Entry.TooLarge)]
    [InlineData(typeof(StateDiary), Entry.Unwritable)]
    [InlineData(typeof(StateDiary), Entry.Private)]
    [InlineData(typeof(WrappedDiary), Entry.TooLarge)]
    [InlineData(typeof(CustomDiary), Entry.TooLarge)]
    public async Task A_JournaledGrain_repeats_a_refused_write_with_growing_pauses_until_it_is_stored(Type type, string trouble)
    {
        var took = await DiaryOf(type, trouble).AddAsync(events: 1, trouble);

        Assert.InRange(took, TimeSpan.FromSeconds(1), TimeSpan.MaxValue);
    }

    [Theory]
    [InlineData(typeof(PlainNotebook), false)]
    [InlineData(typeof(JournaledNotebook), true)]
    public async Task Only_a_JournaledGrain_waits_for_a_failure_and_never_for_its_first(Type type, bool waits)
    {
        var (notebook, time) = (NotebookOf(type, "paced"), new FakeTimeProvider());
        await notebook.LoadAsync();
        var (failed, writer) = (new FailedWrites(time), new LocalActivations(silo.Services).Find(notebook.GetGrainId()));

        Assert.True(failed.PauseAsync(writer, "state").IsCompleted);
        for (var failure = 0; failure < 20; failure++)
        {
            var pause = failed.PauseAsync(writer, "state");
            Assert.Equal(waits, !pause.IsCompleted);
            time.Advance(TimeSpan.FromSeconds(10));
            Assert.True(pause.IsCompleted);
        }
        failed.OnWritten(writer, "state");
        Assert.True(failed.PauseAsync(writer, "state").IsCompleted);
    }

    [Theory(Timeout = Hang.AfterMs)]
    [MemberData(nameof(Records))]
    public async Task An_unfinished_transaction_is_found_without_class_and_serializer(string storage, string has, int bytes)
    {
        var id = new GrainStateId(await ActivateAsync($"{has}-{bytes}"), "notebook", storage);
        var record = new GrainState<TransactionalStateRecord<Notebook>>(new() { CommittedState = { Text = new('x', bytes) } });
        if (has == "commit")
            record.State!.Metadata.CommitRecords[Guid.NewGuid()] = new() { WriteParticipants = [] };
        var manager = (GrainReference)NotebookOf(typeof(TransactionalNotebook), "manager");
        if (has == "prepared")
            record.State!.PendingStates.Add(
                new() { State = new(), TransactionManager = new("notebook", manager, ParticipantId.Role.Manager) }
            );
        await StorageOf(storage).WriteStateAsync(id.State, id.Grain, record);
        // Each load writes the version once more, and now and then its parts.
        for (var load = 0; load <= GrainLogTrims.Every; load++)
        {
            Assert.Equal(has != "nothing", await OpenTransactions.AreInAsync(Logs.StateOf(id)));
            await StorageOf(storage).ReadStateAsync(id.State, id.Grain, record);
        }

        // As an earlier release or an import writes it.
        var log = Logs.StateOf(id);
        var (latest, state) = await log.LoadAsync(await log.FindAsync(0));
        await log.WriteAsync(log.PositionAt(latest, latest.ETag), state!.Value);
        Assert.Equal(has != "nothing" && storage == Default, await OpenTransactions.AreInAsync(log));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_transactional_state_that_a_wrapper_hides_counts_as_unfinished()
    {
        var notebook = NotebookOf(typeof(WrappedNotebook), "hidden");
        await notebook.SetAsync("1");
        Assert.True(await OpenTransactions.AreInAsync(Logs.StateOf(new GrainStateId(notebook.GetGrainId(), "notebook", Default))));
    }

    public static MatrixTheoryData<string, string, int> Records => new([Default, Binary], ["nothing", "commit", "prepared"], [1, 70_000]);

    /// <summary>Whether a write that was proposed after a version wins if it is finished now.</summary>
    private static async Task<bool> WinsAsync(StateVersion after)
    {
        var late = new Proposal(ProposalId.New(), StateRecord.Whole("{}"u8.ToArray())!);
        return (await after.Life.DecideAsync(after.End, late)).Id == late.Id;
    }

    /// <summary>A grain for which the test then calls the storage, as a wrapper does that has left the grain's scheduler.</summary>
    private async Task<GrainId> ActivateAsync(string key)
    {
        var grain = NotebookOf(typeof(PlainNotebook), key);
        await grain.LoadAsync();
        return grain.GetGrainId();
    }

    private INotebookGrain NotebookOf(Type type, string key) =>
        silo.Services.GetRequiredService<IGrainFactory>().GetGrain<INotebookGrain>(key, type.FullName);

    private IDiaryGrain DiaryOf(Type type, string key) =>
        silo.Services.GetRequiredService<IGrainFactory>().GetGrain<IDiaryGrain>(key, type.FullName);

    private IGrainStorage StorageOf(string name) => silo.Services.GetRequiredKeyedService<IGrainStorage>(name);

    public sealed class OneSilo : IAsyncLifetime
    {
        private InProcessTestCluster _cluster = null!;

        public IServiceProvider Services => _cluster.Services("n1");

        public async ValueTask InitializeAsync() =>
            _cluster = await TestClusters.DeployAsync(
                silo =>
                    silo.UseTransactions()
                        .Configure<TransactionalStateOptions>(o => o.PrepareTimeout = TimeSpan.FromDays(1))
                        .AddStateStorageBasedLogConsistencyProvider()
                        .AddLogStorageBasedLogConsistencyProvider()
                        .AddCustomStorageBasedLogConsistencyProvider("CustomStorage")
                        .AddWriteOnceGrainStorageAsDefault(o => o.StateBytesMax = 1024 * 1024)
                        .AddWriteOnceGrainStorage(RoomyLog.Storage)
                        .AddWriteOnceGrainStorage(Binary)
                        .Services.AddKeyedSingleton<IGrainStorageSerializer>(Binary, (services, _) =>
                            new OrleansGrainStorageSerializer(services.GetRequiredService<Serializer>())
                        )
                        .AddKeyedSingleton<IGrainStorage>(WrappingStorage.Name, (services, _) =>
                            new WrappingStorage(
                                services.GetRequiredKeyedService<IGrainStorage>(Default),
                                services.GetRequiredService<IGrainStorageSerializer>()
                            )
                        ),
                silos: 1
            );

        public ValueTask DisposeAsync() => _cluster.DisposeAsync();
    }
}
