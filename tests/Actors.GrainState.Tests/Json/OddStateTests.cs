using Actors.GrainState.Storage;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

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
    public void What_03_and_04_have_stored_opens(string state) => All[state].OpensFromEarlier(releases);

    [Theory, MemberData(nameof(States))]
    public Task A_state_moves_in_and_out_unless_the_other_storage_changes_it(string state) => All[state].MovesAsync(releases);

    [Fact]
    public void With_any_serializer_states_are_equal_by_their_values()
    {
        var binary = releases.Silos.Build(services => services.AddSingleton<IGrainStorageSerializer, OrleansGrainStorageSerializer>());
        Assert.All([releases.Storage, (WriteOnceGrainStorage)binary], storage =>
        {
            Assert.True(storage.AreEqual<IReadOnlyList<decimal>>(new[] { 60m }, new List<decimal> { 60.0m }));
            Assert.False(storage.AreEqual<IReadOnlyList<decimal>>(new[] { 60m }, new List<decimal> { 60.1m }));
        });
        Assert.False(releases.Storage.AreEqual(new Extended { Extras = { ["a"] = 1L } }, new Extended { Extras = { ["a"] = 2L } }));
    }

    private sealed class Extended
    {
        [Newtonsoft.Json.JsonExtensionData]
        public Dictionary<string, object> Extras { get; } = [];
    }
}
