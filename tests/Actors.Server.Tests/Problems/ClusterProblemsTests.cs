using System.Diagnostics.Metrics;
using System.Text.Json;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Runtime.Metrics;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Problems;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Orleans.Configuration;
using static Actors.Server.Tests.MadeUpSource;

namespace Actors.Server.Tests;

/// <summary>The list on three nodes and two guests of one name.</summary>
public sealed class ClusterProblemsTests
{
    private const string Guest = "guest-with-problems";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task All_silos_show_one_list_also_without_a_quorum()
    {
        await using var nodes = new NodeSet();
        var sources = new Dictionary<string, MadeUpSource>
        {
            ["n1"] = new(Delayed("all")),
            ["n2"] = new(Delayed("all")),
            ["n3"] = new(),
            [Guest] = new(Delayed("all"), Delayed("web")),
            ["namesake"] = new(Delayed("namesake")),
        };
        await nodes.StartAsync((silo, node) => Add(silo.UseWriteOnce(o => nodes.Fill(o, node)), node));
        await Task.WhenAll(
            nodes.StartGuestAsync(Guest, silo => Add(silo, Guest).Services.AddHealthChecks().AddWriteOnceProblems()),
            nodes.StartGuestAsync("namesake", silo => Add(silo, "namesake").Configure<SiloOptions>(options => options.SiloName = Guest))
        );
        Assert.All(sources.Values, source => Assert.Equal(0, source.Calls));

        string[] all =
        [
            "disk-nearly-full n3 n3",
            $"stream-delayed all {Guest},n1,n2",
            $"stream-delayed namesake {Guest}",
            $"stream-delayed web {Guest}",
        ];
        var lists = await Task.WhenAll(sources.Keys.Select(silo => UntilAsync(silo, all)));
        Assert.Single(lists.Select(list => JsonSerializer.Serialize(list)).Distinct());

        await Eventually.IsAsync("the check has the list", async () =>
            (await HealthOf(Guest))["problems"] is { Status: HealthStatus.Degraded } check
            && check.Data.GetValueOrDefault(ProblemNames.StreamDelayed) is 3
        );
        Assert.DoesNotContain("problems", (await HealthOf("n1")).Keys);
        Dictionary<string, long> gauge = [];
        await Eventually.IsAsync("the gauge has the list", () => Task.FromResult((gauge = Scrape())["stream-delayed warning"] == 3));
        Assert.Equal(ProblemNames.All.Count, gauge.Count);
        Assert.Equal((0, 0), (gauge["state-refused warning"], gauge["layout-fragile notice"]));

        await Task.WhenAll(nodes.KillAsync("n1"), nodes.KillAsync("n3"));
        string[] rest =
        [
            "no-quorum the cluster ",
            "node-not-voting n1 n1",
            "node-not-voting n3 n3",
            $"stream-delayed all {Guest},n2",
            .. all[2..],
        ];
        Assert.Equal(lists[0].Single(IsOfWeb).Since, (await UntilAsync(Guest, rest)).Single(IsOfWeb).Since);

        static bool IsOfWeb(ClusterProblem problem) => problem.Subject == "web";

        ISiloBuilder Add(ISiloBuilder silo, string name)
        {
            // The registers have a disk of their own.
            silo.Services.AddSingleton<IProblemSource>(sources[name])
                .AddSingleton<DiskSpace>(directory =>
                    name == "n3" && directory == NodeDirectory.RegistersOf(nodes.DataOf(name))
                        ? (80L << 30, 20L << 30)
                        : (79L << 30, 21L << 30)
                );
            return silo;
        }

        async Task<IReadOnlyDictionary<string, HealthReportEntry>> HealthOf(string silo) =>
            (await nodes.Services(silo).GetRequiredService<HealthCheckService>().CheckHealthAsync(Token)).Entries;

        async Task<IReadOnlyList<ClusterProblem>> UntilAsync(string silo, string[] expected)
        {
            IReadOnlyList<ClusterProblem> list = [];
            await Eventually.IsAsync($"{silo} shows {string.Join("; ", expected)}", async () =>
                (list = (await nodes.Services(silo).GetRequiredService<IClusterOperator>().GetStatusAsync(Token)).Problems)
                    .Select(problem => $"{problem.Name} {problem.Subject} {string.Join(',', problem.Silos)}")
                    .Order(StringComparer.Ordinal)
                    .SequenceEqual(expected)
            );
            return list;
        }
    }

    [Fact]
    public async Task The_check_is_no_worse_than_degraded_in_a_process_without_the_list()
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddHealthChecks()
            .AddWriteOnceProblems()
            .Services.BuildServiceProvider();
        Assert.Equal(HealthStatus.Degraded, (await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Token)).Status);
    }

    /// <summary>Silos of two releases must find each other's service.</summary>
    [Fact]
    public void The_service_keeps_its_name() => Assert.Equal("Actors.Server.Problems.IProblemService", typeof(IProblemService).FullName);

    /// <summary>What a guest reports, by name and severity.</summary>
    private static Dictionary<string, long> Scrape()
    {
        var values = new Dictionary<string, long>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument is { Meter.Name: WriteOnceMeter.Name, Name: "write_once.problems", Unit: "{problem}" })
                self.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>(
            (_, value, tags, _) =>
            {
                if (tags[0].Value is Guest)
                    values[$"{tags[1].Value} {tags[2].Value}"] = value;
            }
        );
        listener.Start();
        listener.RecordObservableInstruments();
        return values;
    }
}
