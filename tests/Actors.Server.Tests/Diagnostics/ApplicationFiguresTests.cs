using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Actors.Server.Clustering;
using Actors.Server.Diagnostics;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Orleans.Metadata;
using Orleans.Runtime.Placement;

namespace Actors.Server.Tests;

/// <summary>The application's view of nodes and guests.</summary>
public sealed class ApplicationFiguresTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_counts_its_calls_and_all_hosts_share_one_collection_also_in_an_outage()
    {
        var calls = new ConcurrentQueue<(string Silo, string Method)>();
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => Watch(silo.UseWriteOnce(o => nodes.Fill(o, node)), node));
        await Task.WhenAll(
            nodes.StartGuestAsync("g1", silo => Watch(silo, "g1")),
            nodes.StartGuestAsync("old", silo => Watch(silo, "old").Services.AddSingleton<IGrainInterfacePropertiesProvider, Unmarked>())
        );
        await UntilAsync("n1", silos => silos.Count == 5);
        await UntilAsync("g1", silos => silos.Count == 5);
        RequestContext.Set(IPlacementDirector.PlacementHintKey, nodes.Services("g1").GetRequiredService<ILocalSiloDetails>().SiloAddress);
        var cart = nodes.Services("g1").GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("ada");
        for (var i = 0; i < 3; i++)
            await cart.AddAsync(1);

        var seen = await UntilAsync("n1", silos => silos.Values.All(silo => silo.Problem is null));
        Assert.Equal((1, 3), (CountOf(seen["g1"].Figures!.Reads), CountOf(seen["g1"].Figures!.Writes)));
        Assert.Equal((false, true, 0), (seen["n2"].IsGuest, seen["g1"].IsGuest, CountOf(seen["n2"].Figures!.Writes)));
        Assert.Null(seen["old"].Figures);

        string[] hosts = ["n1", "n2", "n3", "g1"];
        await Task.WhenAll(hosts.Select(host => UntilAsync(host, silos => silos.Count == 5)));
        var minutes = await Task.WhenAll(hosts.Select(host => FiguresOf(host).AskMinuteAsync(Token)));
        Assert.Contains(minutes, minute => minute?.Writes is { PerSecond: > 0, P99: not null });
        // The half minute may fall between the questions.
        Assert.InRange(calls.Count(call => call.Method == nameof(IFiguresService.OwnMinuteAsync)), 1, 2 * hosts.Length);
        Assert.DoesNotContain(calls, call => call.Silo == "old");

        await Task.WhenAll(nodes.KillAsync("n1"), nodes.KillAsync("n2"));
        await Assert.ThrowsAnyAsync<Exception>(() => cart.AddAsync(1));
        seen = await UntilAsync("n3", silos => silos["g1"].Figures?.Writes.Failed == 1);
        Assert.NotNull(await FiguresOf("g1").AskMinuteAsync(Token));
        var cards = await nodes.Services("n3").GetRequiredService<IClusterFigures>().AskAsync(Token);
        Assert.All([cards[0].Problem, cards[1].Problem, seen.GetValueOrDefault("n1")?.Problem ?? cards[0].Problem], problem =>
            Assert.Matches(@"^(Node n\d|The silo) does not answer \([A-Za-z ]{1,30}\)\.$", problem)
        );

        // A paused node accepts connections, and never answers. A guest that waited for its status would lose 4 s on each.
        var ports = nodes.Services("g1").GetRequiredService<Membership.ISiloMembership>().Addresses;
        using TcpListener first = new(IPEndPoint.Parse($"{ports["n1"]}")),
            second = new(IPEndPoint.Parse($"{ports["n2"]}"));
        first.Start();
        second.Start();
        await Eventually.IsAsync("only n3 is asked for the status", async () =>
        {
            Assert.False((await nodes.Services("g1").GetRequiredService<IClusterOperator>().GetStatusAsync(Token)).Decides);
            return !(Drain(first) + Drain(second)).Contains($"{Operations.OperatorClient.Path}cluster", StringComparison.Ordinal);
        });

        static long CountOf(StateCalls calls) => calls.Durations.Sum(bucket => bucket.Count);

        ISiloFigures FiguresOf(string silo) => nodes.Services(silo).GetRequiredService<ISiloFigures>();

        // A minute is collected once, without the silos that answer late.
        ISiloBuilder Watch(ISiloBuilder silo, string name) =>
            silo.Configure<WriteOnceOptions>(o => o.MessageTimeout = TimeSpan.FromSeconds(10))
                .AddIncomingGrainCallFilter(call =>
                {
                    if (call.Request.GetInterfaceType() == typeof(IFiguresService))
                        calls.Enqueue((name, call.MethodName));
                    return call.Invoke();
                });

        static string Drain(TcpListener paused)
        {
            var requests = "";
            while (paused.Pending())
            {
                using var socket = paused.AcceptSocket();
                var bytes = new byte[socket.Available];
                requests += Encoding.Latin1.GetString(bytes, 0, bytes is [] ? 0 : socket.Receive(bytes));
            }
            return requests;
        }

        async Task<Dictionary<string, SiloReport>> UntilAsync(string asker, Predicate<Dictionary<string, SiloReport>> holds)
        {
            Dictionary<string, SiloReport> silos = [];
            await Eventually.IsAsync(
                () => $"{asker} sees more than {string.Join(", ", silos.Values)}",
                async () => holds(silos = (await FiguresOf(asker).AskAsync(Token)).ToDictionary(silo => silo.Name))
            );
            return silos;
        }
    }

    [Fact]
    public void Rates_add_up_and_percentiles_are_those_of_all_calls()
    {
        var before = Figures(50, ms: 90, writes: 5) with { LateTicks = 7, EndedLateTicks = 5 };
        var busy = before with
        {
            Span = TimeSpan.FromSeconds(60),
            Writes = new([new(TimeSpan.FromMilliseconds(2), 980), .. before.Writes.Durations], Failed: 5),
            LateTicks = 8,
            EndedLateTicks = 8,
            StreamLag = TimeSpan.FromSeconds(3),
        };
        var rates = ApplicationRates.Of(Figures(5, ms: 40, writes: 20), null, busy.Since(before))!;
        Assert.Equal(new StateRates(102, 0.5, TimeSpan.FromMilliseconds(2), TimeSpan.FromMilliseconds(40)), rates.Writes);
        Assert.Equal(new StateRates(0, 0, null, null), rates.Reads);
        Assert.Equal((3, TimeSpan.FromSeconds(3)), (rates.LateReminders, rates.StreamLag));
        Assert.Null(ApplicationRates.Of(null, busy.Since(busy)));

        static ApplicationFigures Figures(int seconds, int ms, int writes) =>
            ApplicationFigures.None with
            {
                Span = TimeSpan.FromSeconds(seconds),
                Writes = new([new(TimeSpan.FromMilliseconds(ms), writes)], 0),
            };
    }

    [Fact]
    public void Callers_whose_clocks_differ_share_a_minute()
    {
        var (time, made) = (new FakeTimeProvider(DateTimeOffset.UnixEpoch.AddSeconds(40)), 0);
        var minute = Minutes.Once(() => ++made, time);
        Assert.Equal(1, minute());
        time.Advance(TimeSpan.FromSeconds(40));
        Assert.Equal(1, minute());
        time.Advance(TimeSpan.FromSeconds(20));
        Assert.Equal(2, minute());
    }

    /// <summary>A silo without registers has no mark for the service.</summary>
    private sealed class Unmarked : IGrainInterfacePropertiesProvider
    {
        public void Populate(Type interfaceType, GrainInterfaceType grainInterfaceType, Dictionary<string, string> properties)
        {
            if (interfaceType == typeof(IFiguresService))
                properties.Remove($"{grainInterfaceType}");
        }
    }
}
