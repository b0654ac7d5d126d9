namespace Actors.Acceptance;

/// <summary>The application of <c>tests/parity</c> observes the same on Orleans' providers and on ours. These tests saturate the cores, so
/// no other host runs beside them.</summary>
[CollectionDefinition(nameof(ParityTests), DisableParallelization = true)]
public sealed class ParityCollection;

[Collection(nameof(ParityTests))]
public abstract class ParityTests(ParityRun run)
{
    /// <summary>The observation of each step, in their order. Equality alone would pass a scenario that fails on both sides.</summary>
    public static readonly OrderedDictionary<string, string> Expected = new()
    {
        ["SlowCalls"] = "500 done",
        ["NestedCalls"] = "100 of depth 5",
        ["FewerSavers"] = "280 done",
        ["OrderOfGenericCalls"] = "1 with 6000 calls in order",
        ["OrderOfDifferentMethods"] = "1 with 6000 calls in order",
        ["OrderDuringActivation"] = "1500 with 10 calls in order",
        ["SlowFirstCalls"] = "1500 done",
        ["NestedActivations"] = "750 done",
        ["BlockedCaller"] = "1 done beside 1500 done",
        ["CallChainReentrancy"] = "100 with their context",
        ["Cancellation"] = "400 cancelled, then 200 done",
        ["ResponseTimeouts"] = "100 TimeoutException",
        ["Timers"] = "200 with ticks 1 2 3",
        ["Transactions"] = "50 OrleansTransactionAbortedException, 50 done",
        ["SlowReminders"] = "2500 ticked",
        ["UnregisteredReminders"] = "200 ticked",
        ["BeforeStop"] = "100 done",
        [ParityRun.Restart] = "ready",
        ["WritesOfTheStop"] = "100 saved",
        ["Balances"] = "50 with -7 euros, 100 with 0 euros, 50 with 7 euros",
    };

    public static TheoryData<string> Names => [.. Expected.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Observes(string step) => run.Require(step, Expected[step]);
}

public sealed class ParityIdleOnOrleans(ParityIdleOnOrleans.Run run) : ParityTests(run), IClassFixture<ParityIdleOnOrleans.Run>
{
    public sealed class Run() : ParityRun(HostOf(nameof(ParityIdleOnOrleans)), Expected.Keys, usesRedis: true, isBusy: false);
}

public sealed class ParityBusyOnOrleans(ParityBusyOnOrleans.Run run) : ParityTests(run), IClassFixture<ParityBusyOnOrleans.Run>
{
    public sealed class Run() : ParityRun(HostOf(nameof(ParityBusyOnOrleans)), Expected.Keys, usesRedis: true, isBusy: true);
}

public sealed class ParityIdleOnWriteOnce(ParityIdleOnWriteOnce.Run run) : ParityTests(run), IClassFixture<ParityIdleOnWriteOnce.Run>
{
    public sealed class Run() : ParityRun(HostOf(nameof(ParityIdleOnWriteOnce)), Expected.Keys, usesRedis: false, isBusy: false);
}

public sealed class ParityBusyOnWriteOnce(ParityBusyOnWriteOnce.Run run) : ParityTests(run), IClassFixture<ParityBusyOnWriteOnce.Run>
{
    public sealed class Run() : ParityRun(HostOf(nameof(ParityBusyOnWriteOnce)), Expected.Keys, usesRedis: false, isBusy: true);
}
