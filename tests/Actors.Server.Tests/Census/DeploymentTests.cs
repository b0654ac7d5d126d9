using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Census;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Storage;
using Activation = Actors.Server.Tests.SweptCluster.Activation;

namespace Actors.Server.Tests;

/// <summary>Real nodes, and silos beside them whose settings and classes differ.</summary>
public sealed class DeploymentTests : IAsyncDisposable
{
    private const string Default = "Default",
        Carts = "carts";

    private static readonly TimeSpan Month = TimeSpan.FromDays(30),
        Moment = TimeSpan.FromSeconds(2);

    private readonly NodeSet _nodes = new();
    private readonly WrongClock _clock = new(TimeSpan.Zero);

    private static CancellationToken End => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_silo_with_a_short_expiry_clears_only_what_is_its_own()
    {
        await StartAsync(silo => Without<RetiredGrain>(Expiring(silo, Carts, Month)));
        var (permanent, cart) = (await WriteAsync("n1", Default, "visit"), await WriteAsync("n1", Carts, "visit"));
        await _nodes.StartGuestAsync("team", silo => Without<VisitGrain>(Expiring(silo, Default, Moment)));
        await _nodes.StartGuestAsync("canary", silo => Without<RetiredGrain>(Expiring(silo, Carts, Moment)));
        await WriteAsync("team", Default, "retired");

        await ExpireAfterAsync(Month / 2);

        Assert.Null(await StoredAsync(Default, "retired"));
        Assert.Equal(("1", "1"), (await permanent.StoredAsync(), await cart.StoredAsync()));
        var listed = await ListedAsync(ProblemNames.SilosDiffer, $"storage '{Carts}': ExpireAfter");
        Assert.Equal((true, "canary"), (listed.IsNotice, Assert.Single(listed.Silos)));
        Assert.StartsWith("00:00:02 on canary; 30.00:00:00 on n1, n2, n3.", listed.Detail, StringComparison.Ordinal);

        // The type keeps the rule of the guest that had its class.
        await WriteAsync("team", Default, "retired");
        await _nodes.StopAsync("team");
        await ExpireAfterAsync(Month);
        Assert.Equal(("1", null, null), (await permanent.StoredAsync(), await cart.StoredAsync(), await StoredAsync(Default, "retired")));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_node_that_is_down_and_a_guest_that_has_just_left_still_count()
    {
        await StartAsync((silo, node) => Expiring(Expiring(silo, Default, node == "n3" ? Month : Moment), Carts, Moment));
        await _nodes.StartGuestAsync("careful", silo => Expiring(Expiring(silo, Default, Moment), Carts, Month));
        Activation[] states = [await WriteAsync("n1", Default, "visit"), await WriteAsync("n1", Carts, "visit")];
        await _nodes.StopAsync("careful");
        await _nodes.StopAsync("n3");

        await ExpireAfterAsync(Month / 2);

        Assert.All(await Task.WhenAll(states.Select(state => state.StoredAsync())), note => Assert.Equal("1", note));
        var listed = await ListedAsync(ProblemNames.SilosDiffer, $"storage '{Carts}': ExpireAfter", "Not running: careful, n3.");
        Assert.Equal(["careful"], listed.Silos);

        await ForgetGuestsAsync();
        await ExpireAfterAsync(Moment);
        Assert.Equal(("1", null), (await states[0].StoredAsync(), await states[1].StoredAsync()));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_that_would_do_harm_is_refused_before_it_joins()
    {
        await StartAsync(silo => Brief(silo).UseWriteOnceReminders());
        await RefusedAsync("stranger", OtherService, "ServiceId is 'other'", "stored under 'default', the ServiceId of n1, n2, n3");

        await _nodes.StartGuestAsync("mover", Moving);
        var lasting = await ListedAsync(ProblemNames.SilosKeepDiffering, $"storage '{Default}': MoveFrom");
        Assert.False(lasting.IsNotice);
        await _nodes.StopAsync("mover");
        var erased = await WriteAsync("n1", Default, "visit");
        await erased.ClearAsync();
        await Eventually.IsAsync("the tombstone is purged", async () =>
        {
            await Get<Sweeper>().RunAsync(onLogs: null, End);
            return !Get<RegisterHost>().Node.ReadPage(null, int.MaxValue).Registers.Any(row => row.Key.Value.Contains(erased.Log));
        });
        await RefusedAsync("returning", Moving, "MoveFrom = 'old'", "erased states of visit");

        await _nodes.StartGuestAsync("deliberate", silo => OtherService(silo.UseWriteOnce(options => options.FormerServiceId = "default")));

        static void Moving(ISiloBuilder silo) =>
            Brief(silo).AddWriteOnceGrainStorage("old").AddWriteOnceGrainStorageAsDefault(options => options.MoveFrom = "old");

        static ISiloBuilder Brief(ISiloBuilder silo) => silo.UseWriteOnce(options => options.DeploymentTime = TimeSpan.FromSeconds(1));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_default_size_limit_differs_from_a_lowered_one()
    {
        await StartAsync(_ => { });
        await _nodes.StartGuestAsync("web", silo => silo.AddWriteOnceGrainStorageAsDefault(options => options.StateBytesMax = 4096));
        await ListedAsync("silos-differ", "storage 'Default': StateBytesMax is lowered", "True on web");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Silos_whose_ServiceId_a_guest_has_left_behind_are_listed_and_a_node_restarts()
    {
        const string advice = "To keep the reminders under 'default', keep the ServiceId";
        await StartAsync(Unchanged);
        await _nodes.StartGuestAsync("web", Unchanged);
        await _nodes.StartGuestAsync("canary", silo => OtherService(silo.UseWriteOnce(options => options.FormerServiceId = "default")));
        await _nodes.StopAsync("canary");

        await _nodes.StopAsync("n3");
        await _nodes.StartAsync("n3", Build("n3", (silo, _) => Unchanged(silo)));

        Assert.False((await ListedAsync("silo-outdated", "web", "could not start again")).IsNotice);
        Assert.Contains(advice, $"{await ListedAsync("silo-outdated", "n3", "can restart")}", StringComparison.Ordinal);
        await RefusedAsync("another", Unchanged, advice);
        await _nodes.StartGuestAsync("advised", silo => Unchanged(silo.UseWriteOnce(options => options.FormerServiceId = "other")));
        await Eventually.IsAsync("the problem is gone", async () =>
            (await Get<IClusterOperator>().GetStatusAsync(End)).Problems.All(problem => problem.IsNotice)
        );

        static void Unchanged(ISiloBuilder silo) => silo.UseWriteOnceReminders();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_running_silo_is_listed_for_other_reasons_of_refusal_too()
    {
        await StartAsync(_ => { });
        await _nodes.StartGuestAsync("mover", silo =>
            silo.AddWriteOnceGrainStorage("old").AddWriteOnceGrainStorageAsDefault(options => options.MoveFrom = "old")
        );

        await Get<RosterStore>().ChangeAsync(roster => Task.FromResult(roster with { Moves = [new(Default, "old", ["visit"])] }), End);

        await ListedAsync("silo-outdated", "mover", "erased states of visit");
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restore_brings_the_rules_and_gives_states_their_full_time_unless_they_keep_their_ages(bool keepsAges)
    {
        await StartAsync(silo => Without<RetiredGrain>(silo));
        await _nodes.StartGuestAsync("guest", silo => Expiring(silo, Default, Month));
        await WriteAsync("guest", Default, "retired");
        await ExpireAfterAsync(TimeSpan.Zero);
        using var backup = await LoseAllAsync("guest");
        _clock.Ahead += 2 * Month;
        // These silos run, and have declared themselves.
        await StartAsync(silo => Without<RetiredGrain>(silo));

        var job = new BackupJob(Get<Operator.ClusterOperator>().Target, null, TimeProvider.System) { KeepsAges = keepsAges };
        Assert.Equal(1, (await job.RestoreAsync(backup, End)).ExpiringStates);

        await ExpireAfterAsync(Month / 2);
        Assert.Equal(keepsAges ? null : "1", await StoredAsync(Default, "retired"));
        await ExpireAfterAsync(Month);
        Assert.Null(await StoredAsync(Default, "retired"));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Nodes_with_another_ServiceId_neither_start_nor_take_the_backup()
    {
        await StartAsync(silo => silo.UseWriteOnceReminders());
        var reminder = new ReminderEntry
        {
            GrainId = GrainId.Create("visit", "ada"),
            ReminderName = "r",
            StartAt = DateTime.UtcNow + Month,
            Period = Month,
        };
        await Get<IReminderTable>().UpsertRow(reminder);
        await _nodes.StopAsync("n3");
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => _nodes.StartAsync("n3", Build("n3", (silo, _) => OtherService(silo))));
        Assert.Contains("stored under 'default', the ServiceId of n1, n2.", refusal.Message, StringComparison.Ordinal);
        await _nodes.StartAsync("n3", Build("n3", (silo, _) => silo.UseWriteOnceReminders()));
        await Eventually.IsAsync("the reminders are rows", async () =>
            (await Get<Data.ISiloData>().ListLogsAsync("reminders/", null, 10, End)).Names is ["reminders/default/progress"]
        );

        using var backup = await LoseAllAsync();
        using var giveUp = new CancellationTokenSource();
        var hosts = _nodes
            .Nodes.Keys.Select(node => Build(node, (silo, _) => OtherService(silo.UseWriteOnce(o => o.Restore = true))))
            .ToList();
        Task starts = Task.WhenAll(hosts.Select(host => host.StartAsync(giveUp.Token)));
        await Eventually.IsAsync("all wait for the backup", () =>
            Task.FromResult(hosts.TrueForAll(host => host.Services.GetRequiredService<MembershipHost>().Voting.Pause is not null))
        );
        refusal = await Record.ExceptionAsync(() =>
            hosts[0].Services.GetRequiredService<IClusterOperator>().RestoreAsync(backup, null, End)
        );
        await giveUp.CancelAsync();
        await starts.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        await Task.WhenAll(hosts.Select(host => ((IAsyncDisposable)host).DisposeAsync().AsTask()));
        Assert.Contains("does not fit the backup. The silo's ServiceId is 'other'", refusal?.Message, StringComparison.Ordinal);
    }

    private static void OtherService(ISiloBuilder silo) =>
        silo.UseWriteOnceReminders().Configure<ClusterOptions>(options => options.ServiceId = "other");

    private static ISiloBuilder Expiring(ISiloBuilder silo, string storage, TimeSpan after) =>
        silo.AddWriteOnceGrainStorage(storage, options => options.ExpireAfter = after);

    private static void Without<TGrain>(ISiloBuilder silo) =>
        silo.Services.PostConfigure<GrainTypeOptions>(options => options.Classes.Remove(typeof(TGrain)));

    private Task StartAsync(Action<ISiloBuilder> configure) => StartAsync((silo, _) => configure(silo));

    private Task StartAsync(Action<ISiloBuilder, string> configure) => _nodes.StartAsync(node => Build(node, configure));

    private IHost Build(string node, Action<ISiloBuilder, string> configure) =>
        NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
            {
                silo.UseWriteOnce(options => _nodes.Fill(options, node));
                silo.Services.AddSingleton<TimeOfDay>(_clock.GetUtcNow);
                silo.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<SiloCensus>(services, _clock));
                configure(silo, node);
            })
        );

    private async Task<MemoryStream> LoseAllAsync(params string[] guests)
    {
        var backup = new MemoryStream();
        await Get<IClusterOperator>().BackUpAsync(backup, cancellationToken: End);
        backup.Position = 0;
        await Task.WhenAll(guests.Concat(_nodes.Nodes.Keys).Select(_nodes.KillAsync));
        _nodes.Forget();
        return backup;
    }

    private async Task RefusedAsync(string guest, Action<ISiloBuilder> configure, params string[] reasons)
    {
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => _nodes.StartGuestAsync(guest, configure));
        Assert.All(reasons, reason => Assert.Contains(reason, refusal.Message, StringComparison.Ordinal));
        Assert.DoesNotContain(guest, Get<LiveNodes>().Listed);
    }

    private async Task ForgetGuestsAsync() => await Eventually.IsAsync("only the nodes count", async () =>
        {
            _clock.Pass(new WriteOnceOptions().DeploymentTime);
            return (await Get<SiloCensus>().TakeAsync(End)).Roster.Silos().Count() == _nodes.Nodes.Count;
        });

    /// <summary>A pass sees the states, the time goes by, and another pass follows.</summary>
    private async Task ExpireAfterAsync(TimeSpan time)
    {
        await PassAsync();
        _clock.Ahead += time;
        await PassAsync();

        async Task PassAsync()
        {
            foreach (var storage in new[] { Default, Carts })
                await Eventually.IsAsync("a pass has failed on no state", () => Get<StateExpiry>().RunAsync(storage, End));
        }
    }

    private async Task<ClusterProblem> ListedAsync(string name, string subject, string detail = "")
    {
        ClusterProblem? found = null;
        await Eventually.IsAsync($"{name} {subject} is listed", async () =>
            (
                found = (await Get<IClusterOperator>().GetStatusAsync(End)).Problems.FirstOrDefault(problem =>
                    problem.Name == name && problem.Subject == subject && problem.Detail.Contains(detail, StringComparison.Ordinal)
                )
            )
                is not null
        );
        return found!;
    }

    private async Task<Activation> WriteAsync(string silo, string storage, string type)
    {
        var activation = ActivationOf(silo, storage, type);
        await activation.ReadAsync();
        await activation.WriteAsync("1");
        return activation;
    }

    private Task<string?> StoredAsync(string storage, string type) => ActivationOf("n1", storage, type).ReadAsync();

    private Activation ActivationOf(string silo, string storage, string type) =>
        new(_nodes.Services(silo).GetRequiredKeyedService<IGrainStorage>(storage), storage, "ada", type);

    private T Get<T>()
        where T : notnull => _nodes.Services("n1").GetRequiredService<T>();
}
