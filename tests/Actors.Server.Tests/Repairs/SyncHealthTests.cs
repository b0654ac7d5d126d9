using System.Diagnostics.Metrics;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Repairs;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

public sealed class SyncHealthTests
{
    [Fact]
    public async Task A_lag_shows_in_the_gauge_at_once_and_is_a_problem_while_it_lasts()
    {
        var (time, token) = (new FakeTimeProvider(), TestContext.Current.CancellationToken);
        using var health = new SyncHealth(Options.Create(new SiloOptions { SiloName = "early" }), time, NullLogger<SyncHealth>.Instance);
        Report(StoreIds.Clustering, []);
        Report(
            StoreIds.Registers,
            new()
            {
                ["late"] = new() { WritesBehind = 7, Detail = "Its disk is full." },
            }
        );
        Assert.Equal([0, 7], Gauge());
        Assert.Empty(await health.FindProblemsAsync(token));

        time.Advance(SyncHealth.LagMax);
        var problem = Assert.Single(await health.FindProblemsAsync(token));
        Assert.Equal((ProblemNames.UnderReplicated, "late"), (problem.Kind, problem.Subject));

        Report(StoreIds.Registers, []);
        Assert.Equal([0, 0], Gauge());
        Assert.Empty(await health.FindProblemsAsync(token));

        void Report(string store, Dictionary<string, NodeSync> behind) => health.Take(store, new(behind), ["early", "late"]);
    }

    private static List<long> Gauge()
    {
        var values = new List<long>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == "write_once.repair.behind")
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>((_, value, tags, _) => values.AddRange(tags[0].Value is "early" ? [value] : []));
        listener.Start();
        listener.RecordObservableInstruments();
        return values;
    }
}
