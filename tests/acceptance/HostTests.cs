namespace Actors.Acceptance;

public abstract class HostTests(Story story)
{
    /// <summary>These hosts run one after the other: together, their silos would starve on two cores.</summary>
    protected const string Large = "several silos";

    public static TheoryData<string> Names => [.. CheckAttribute.All.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Check(string name) => Assert.True(story.Failures[name] is null, story.Failures[name]);
}

public sealed class LocalSilo(LocalSilo.Run run) : HostTests(run), IClassFixture<LocalSilo.Run>
{
    public sealed class Run() : Story(new(nameof(LocalSilo), Nodes: ["localhost"], Guests: [], UsesTls: false));
}

[Collection(Large)]
public sealed class ThreeNodes(ThreeNodes.Run run) : HostTests(run), IClassFixture<ThreeNodes.Run>
{
    public sealed class Run() : Story(new(nameof(ThreeNodes), Nodes: ["n1", "n2", "n3"], Guests: [], UsesTls: false));
}

[Collection(Large)]
public sealed class GuestsOfServers(GuestsOfServers.Run run) : HostTests(run), IClassFixture<GuestsOfServers.Run>
{
    public sealed class Run() : Story(new(nameof(GuestsOfServers), Nodes: ["n1", "n2", "n3"], Guests: ["g1", "g2"], UsesTls: true));
}
