using System.Net;
using System.Net.Sockets;
using Actors.ClusterClient.Direct;
using Actors.Protocol.Node;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Each row of the table of failures in <c>docs/production.md</c>: the first line of the status is right, and its advice leads to
/// a healthy cluster with all data.</summary>
public sealed class FailureTableTests
{
    private const string Works = "All works.\n",
        WithoutN1 = "The application works without redundancy: n1 does not vote.\n",
        WithoutQuorum = "Storage calls fail: n2 and n3 do not vote, so there is no quorum.\n",
        NoAdvice = "^$",
        OpenPort = "^Check the firewalls, addresses and certificates",
        Recover = "stop all nodes.*: actors recover .* --accept-data-loss$";

    private static readonly Dictionary<string, Func<Failure>> Table = new()
    {
        ["a node crashes"] = () => new(cluster => cluster.KillAsync("n1"), WithoutN1, "^Start n1, or repair"),
        ["a node is paused"] = Pause,
        ["a disk hangs"] = () =>
            new(Do(cluster => cluster.Ailing.HangDisk("registers", "cluster")), WithoutN1, "^Check the (node's )?disk")
            {
                Nodes = Three(hasFaultyDisk: true),
                Repair = Heal,
            },
        ["a firewall closes"] = () => new(Do(cluster => cluster.Ailing.Closed = (0, true)), WithoutN1, OpenPort) { Repair = Heal },
        ["a node's certificate"] = () =>
            new(cluster => cluster.Ailing.ExpireCertificateAsync(), WithoutN1, "^Renew the expired certificate")
            {
                Nodes = Three(hasTls: true),
                Repair = Do(cluster => cluster.Ailing.RenewCertificate()),
            },
        ["DNS fails"] = () =>
            new(Unnoticed(cluster => cluster.Ailing.HasDns = false), Works, NoAdvice) { Nodes = Three(hasNames: true), Repair = Heal },
        ["a disk is lost"] = () => new(cluster => cluster.LoseDisksAsync("n1"), WithoutN1, "run: actors replace n1 --node .+"),
        ["files on one disk"] = () =>
            new(Do(cluster => Damage(cluster, "*.log")), WithoutN1, "stop n1, move .*: actors replace n1$")
            {
                Configure = (silo, _) => silo.UseWriteOnce(options => options.ScrubWithin = TimeSpan.FromSeconds(10)),
            },
        ["a node fails while"] = () =>
            new(FailDuringReplacementAsync, "Storage calls fail: n1 and n2 do not vote", "^Start n2, or repair")
            {
                Nodes = Three(hasFaultyDisk: true),
            },
        ["one of three"] = () =>
            new(
                cluster => cluster.LoseDisksAsync("n3", "n6"),
                "The application works without redundancy: n3 and n6 do not vote.",
                "run: actors replace n[36] --node .+"
            )
            {
                Nodes = () => new(hasTls: false, count: 6) { HasNames = false, HasFaultyDisk = false },
                Configure = (silo, node) => silo.UseWriteOnce(options => (options.Zone, options.Acceptors) = ($"z{node[1] % 3}", 3)),
                Next = "The application works without redundancy: n",
            },
        ["a majority of the nodes"] = () => new(cluster => cluster.KillAsync("n2", "n3"), WithoutQuorum, "^Start n2 and n3, or repair"),
        ["two disks are lost"] = () => new(LoseTwoDisksAsync, WithoutQuorum, Recover),
        ["the surviving disks"] = () => new(LoseTwoAndDamageOneAsync, WithoutQuorum, Recover),
        ["all disks are lost"] = () =>
            new(
                Then(BackUpAsync, cluster => cluster.WipeAsync("n1", "n2", "n3")),
                "unreachable: No node answers.",
                "Only if all disks are lost.*: actors restore BACKUP"
            ),
        ["a bad deployment crashes"] = () =>
            new(cluster => cluster.KillAsync(AdvisedCluster.Guest), "Storage works, with redundancy, but no guest runs", NoAdvice)
            {
                HasGuest = true,
                Configure = (silo, _) =>
                    silo.Services.PostConfigure<GrainTypeOptions>(o =>
                        o.Classes.RemoveWhere(type => type.Assembly == typeof(Layout).Assembly)
                    ),
                Repair = Do(cluster => cluster.Start(AdvisedCluster.Guest)),
            },
        ["a bad deployment corrupts"] = () =>
            new(Then(BackUpAsync, cluster => cluster.Cart(0).AddAsync(100)), Works, NoAdvice) { Repair = PutCartBackAsync },
        ["overload"] = () =>
            new(
                Do(cluster => cluster.Get<AdmissionCounts>("n2").OnWaited(TimeSpan.Zero, isShed: true)),
                "Storage works, with redundancy, but calls wait or are shed: n2 is overloaded.\n",
                "."
            )
            {
                // A restart ends the problem at once, instead of a minute after the load.
                Repair = cluster => cluster.RestartAsync("n2"),
            },
        ["network links"] = SlowLinks,
        ["an Orleans client"] = () => new(Do(cluster => cluster.Ailing.Closed = (1, true)), WithoutN1, OpenPort) { Repair = Heal },
        ["clocks jump"] = WrongClocks,
    };

    public static TheoryData<string> Rows => [.. Table.Keys];

    private static Func<AdvisedCluster, Task> Heal => Do(cluster => cluster.Ailing.Heal());

    [Fact]
    public void Each_failure_of_the_manual_has_a_row()
    {
        var rows = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "production.md"))
            .Where(line => line.StartsWith("| ", StringComparison.Ordinal))
            .Skip(1);
        Assert.Equal(Table.Keys, rows.Select(row => Table.Keys.FirstOrDefault(key => row[2..].StartsWith(key, StringComparison.Ordinal))));
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs), MemberData(nameof(Rows))]
    public Task The_status_leads_out_of_the_failure(string row) => RunAsync(Table[row]());

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public Task Of_five_acceptors_two_lost_disks_are_replaced_in_turn() =>
        RunAsync(
            new(
                cluster => cluster.LoseDisksAsync("n4", "n5"),
                "The application works without redundancy: n4 and n5",
                "run: actors replace .+"
            )
            {
                Nodes = () => new(hasTls: false) { HasNames = false, HasFaultyDisk = false },
                Next = "Storage works, with redundancy.",
            }
        );

    private static async Task RunAsync(Failure failure)
    {
        await using var cluster = new AdvisedCluster(failure.Nodes()) { Configure = failure.Configure, HasGuest = failure.HasGuest };
        await cluster.StartAsync();

        await failure.Inject(cluster);
        var advice = await cluster.WaitForAsync(failure.FirstLine, failure.Advice);
        await failure.Repair(cluster);
        await cluster.FollowAsync(advice);
        if (failure.Next is { } next)
            await cluster.FollowAsync(await cluster.WaitForAsync(next, failure.Advice));

        await cluster.WaitUntilHealthyAsync();
        await cluster.CheckDataAsync();
    }

    /// <summary>From outside, a paused process takes connections and never answers. The cluster declares its silo dead.</summary>
    private static Failure Pause()
    {
        List<TcpListener> ports = [];
        return new(Then(cluster => cluster.KillAsync("n1"), Do(Listen)), WithoutN1, "^Start n1, or repair")
        {
            Repair = Do(_ => ports.ForEach(port => port.Dispose())),
        };

        void Listen(AdvisedCluster cluster)
        {
            var first = NodeAddress.Parse(cluster.Nodes.Nodes["n1"]).Port;
            ports.AddRange(Enumerable.Range(first, 3).Select(port => new TcpListener(IPAddress.Loopback, port)));
            ports.ForEach(port => port.Start());
        }
    }

    /// <summary>Delays the calls between silos. <c>tests/chaos/narrow</c> limits real links.</summary>
    private static Failure SlowLinks()
    {
        var delay = TimeSpan.Zero;
        return new(Unnoticed(_ => delay = TimeSpan.FromMilliseconds(100)), Works, NoAdvice)
        {
            Configure = (silo, _) =>
                silo.AddOutgoingGrainCallFilter(async call =>
                {
                    await Task.Delay(delay);
                    await call.Invoke();
                }),
        };
    }

    private static Failure WrongClocks()
    {
        var clock = new WrongClock(TimeSpan.Zero);
        return new(Unnoticed(_ => clock.Ahead = TimeSpan.FromDays(1)), Works, NoAdvice)
        {
            Configure = (silo, node) => silo.Services.AddSingleton(node == "n1" ? clock : TimeProvider.System),
            Repair = Do(_ => clock.Ahead = TimeSpan.Zero),
        };
    }

    /// <summary>The new disk of n1 takes no data until n2 has failed.</summary>
    private static async Task FailDuringReplacementAsync(AdvisedCluster cluster)
    {
        await cluster.LoseDisksAsync("n1");
        await cluster.WaitForAsync(WithoutN1, ": actors replace n1 ");
        cluster.Ailing.BeforeSync = store =>
        {
            if (store == "registers")
                throw new StoreException("Input/output error");
        };
        await ChangeSteps.UntilAcceptedAsync(() => cluster.Get<IClusterOperator>("n3").ReplaceAsync("n1"));
        await cluster.KillAsync("n1", "n2");
        cluster.Ailing.Heal();
        cluster.Start("n1");
    }

    private static async Task LoseTwoDisksAsync(AdvisedCluster cluster)
    {
        await cluster.RunAsync("sync");
        await cluster.LoseDisksAsync("n2", "n3");
        await cluster.WaitForAsync(WithoutQuorum, Recover);
        Assert.DoesNotContain("actors replace", cluster.Tool.Output, StringComparison.Ordinal);
    }

    /// <summary>After a restart, a store has tables. Its manifest can be rebuilt from them without a loss.</summary>
    private static async Task LoseTwoAndDamageOneAsync(AdvisedCluster cluster)
    {
        await cluster.RestartAsync("n1");
        await cluster.WaitUntilHealthyAsync();
        await LoseTwoDisksAsync(cluster);
        Damage(cluster, "MANIFEST-*");
    }

    /// <summary>A failure under which the application goes on, for longer than the probes need to report a fault.</summary>
    private static Func<AdvisedCluster, Task> Unnoticed(Action<AdvisedCluster> inject) =>
        async cluster =>
        {
            inject(cluster);
            // Each round has four such probes.
            var probes = cluster.Ailing.Probes + 16;
            await cluster.CheckDataAsync();
            await Eventually.IsAsync("a fault would be reported", () => Task.FromResult(cluster.Ailing.Probes > probes));
        };

    private static async Task PutCartBackAsync(AdvisedCluster cluster)
    {
        var exitCode = await cluster.Tool.PipeAsync(["state", "get", "cart/c0", "--backup", cluster.Backup], "state", "set", "cart/c0");
        Assert.True(exitCode == 0, cluster.Tool.Error);
    }

    private static Task BackUpAsync(AdvisedCluster cluster) => cluster.RunAsync("backup", cluster.Backup);

    private static void Damage(AdvisedCluster cluster, string files)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows does not let a test write to the files of an open store.");
        Files.FlipBit(Directory.GetFiles(Path.Combine(cluster.Nodes.DataOf("n1"), "registers", "rocksdb"), files).Max()!, 20);
    }

    private static Func<AilingNodes> Three(bool hasTls = false, bool hasNames = false, bool hasFaultyDisk = false) =>
        () => new(hasTls, count: 3) { HasNames = hasNames, HasFaultyDisk = hasFaultyDisk };

    private static Func<AdvisedCluster, Task> Do(Action<AdvisedCluster> act) =>
        cluster =>
        {
            act(cluster);
            return Task.CompletedTask;
        };

    private static Func<AdvisedCluster, Task> Then(Func<AdvisedCluster, Task> first, Func<AdvisedCluster, Task> second) =>
        async cluster =>
        {
            await first(cluster);
            await second(cluster);
        };

    /// <param name="Inject">Causes the failure.</param>
    /// <param name="FirstLine">How the status then begins.</param>
    /// <param name="Advice">A pattern of the part of the first remedy that applies. The test follows that part.</param>
    private sealed record Failure(Func<AdvisedCluster, Task> Inject, string FirstLine, string Advice)
    {
        public Func<AilingNodes> Nodes { get; init; } = Three();

        public Action<ISiloBuilder, string>? Configure { get; init; }

        public bool HasGuest { get; init; }

        /// <summary>What no command does, such as opening a port.</summary>
        public Func<AdvisedCluster, Task> Repair { get; init; } = _ => Task.CompletedTask;

        /// <summary>How the status begins after the first step, if a second one is needed.</summary>
        public string? Next { get; init; }
    }
}
