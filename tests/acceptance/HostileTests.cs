namespace Actors.Acceptance;

/// <summary>Parity on a host with what ordinary applications have: Autofac, a filter that demands a tenant in both directions, plain
/// state classes, and activations that fail for a while.</summary>
[Collection(nameof(ParityTests))]
public abstract class HostileTests(ParityRun run)
{
    private static readonly OrderedDictionary<string, string> Shared = new()
    {
        ["CallsWithoutTenant"] = "20 UnauthorizedAccessException",
        ["NestedCalls"] = ParityTests.Expected["NestedCalls"],
        ["Transactions"] = ParityTests.Expected["Transactions"],
        ["FrequentTicksAfterFailedActivations"] = "20 saved ticked",
        [ParityRun.Restart] = "ready",
        ["PlainStates"] = "20 saved ticked",
        ["Balances"] = ParityTests.Expected["Balances"],
    };

    /// <summary>Orleans' own reminders lose a first tick whose activation fails.</summary>
    private static readonly OrderedDictionary<string, string> Ours = new(Shared)
    {
        ["YearlyTicksAfterFailedActivations"] = "20 saved ticked",
        [ParityRun.Status] = "no problems",
    };

    public static TheoryData<string> SharedSteps => [.. Shared.Keys];

    public static TheoryData<string> OurSteps => [.. Ours.Keys];

    private static Host HostOf(string name, string[] nodes, params string[] guests) =>
        ParityRun.HostOf(name, nodes, guests) with
        {
            Settings = ["--Hostile=true"],
        };

    private void Require(string step) => run.Require(step, Ours[step]);

    public sealed class ParityOnOrleans(ParityOnOrleans.Run run) : HostileTests(run), IClassFixture<ParityOnOrleans.Run>
    {
        [Theory, MemberData(nameof(SharedSteps))]
        public void Observes(string step) => Require(step);

        public sealed class Run() : ParityRun(HostileTests.HostOf("HostileOnOrleans", ["localhost"]), Shared.Keys, usesRedis: true);
    }

    public sealed class ParityOnOneNode(ParityOnOneNode.Run run) : HostileTests(run), IClassFixture<ParityOnOneNode.Run>
    {
        [Theory, MemberData(nameof(OurSteps))]
        public void Observes(string step) => Require(step);

        public sealed class Run() : ParityRun(HostileTests.HostOf("HostileOnOneNode", ["localhost"]), Ours.Keys);
    }

    public sealed class ParityOnGuest(ParityOnGuest.Run run) : HostileTests(run), IClassFixture<ParityOnGuest.Run>
    {
        [Theory, MemberData(nameof(OurSteps))]
        public void Observes(string step) => Require(step);

        public sealed class Run() : ParityRun(HostileTests.HostOf("HostileOnGuest", ["n1", "n2", "n3"], "g1"), Ours.Keys);
    }
}
