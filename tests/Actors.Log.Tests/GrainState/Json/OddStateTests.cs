namespace Actors.Log.Tests;

/// <summary>A state reads back equal, and an upgrade makes it no worse in either direction.</summary>
public sealed class OddStateTests(StateReleases releases) : IClassFixture<StateReleases>
{
    private static readonly Dictionary<string, StateCase> All = new([.. OddStates.All, .. DomainStates.All, .. ConvertedStates.All]);

    public static TheoryData<string> States => [.. All.Keys];

    [Theory, MemberData(nameof(States))]
    public void A_state_reads_back_equal(string state)
    {
        releases.Silos.Log.All.Clear();
        All[state].ReadsBackEqual(releases);
        Assert.Empty(releases.Silos.Warnings);
    }

    [Theory, MemberData(nameof(States))]
    public void A_silo_of_04_reads_it_no_worse_than_its_own(string state) => All[state].IsNoWorseFor04(releases);

    [Theory, MemberData(nameof(States))]
    public void What_03_and_04_have_stored_opens(string state) => All[state].OpensFromEarlier(releases);
}
