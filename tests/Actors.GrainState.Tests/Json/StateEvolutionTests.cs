using System.Collections.Immutable;
using Newtonsoft.Json;
using Newtonsoft.Json.Converters;
using Newtonsoft.Json.Serialization;
using static Actors.GrainState.Tests.OddStates;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>What a state gets from its class when it is read: initializers, a later version of the class, and settings.</summary>
public sealed class StateEvolutionTests(StateReleases releases) : IClassFixture<StateReleases>
{
    [Fact]
    public void A_member_that_is_added_later_keeps_its_initializer()
    {
        foreach (var release in new[] { releases.Of04, releases.Writer })
            Assert.Equal(Facts.Of(new Flags()), Facts.Of(releases.Reader.Deserialize<Flags>(release.Serialize(new Holder<int>()))));
        Assert.Equal(new Paging("a"), releases.Reader.Deserialize<Paging>(releases.Writer.Serialize(Hold("a"))));
    }

    [Fact]
    public void An_initializer_that_is_added_later_changes_no_stored_value() =>
        Assert.False(releases.Reader.Deserialize<Switch>(releases.Writer.Serialize(Hold(false)))!.Value);

    [Fact]
    public void A_default_argument_that_04_has_left_out_stays_the_default() =>
        Assert.Equal(0, releases.Reader.Deserialize<Paging>(releases.Of04.Serialize(new Paging("a", 0)))!.Page);

    [Fact]
    public void A_member_that_is_no_longer_nullable_opens() =>
        Assert.True(releases.Reader.Deserialize<Switch>(releases.Writer.Serialize(Hold<bool?>(null)))!.Value);

    [Fact]
    public void A_collection_keeps_the_comparer_of_its_initializer()
    {
        var state = new Caseless(1)
        {
            Names = { "Ada" },
            Ages = { ["Ada"] = 1 },
            Sorted = { 1, 2 },
        };
        state.Fixed = state.Fixed.Add("Ada", 1);
        foreach (var release in new[] { releases.Of04, releases.Writer })
        {
            var read = releases.Reader.Deserialize<Caseless>(release.Serialize(state))!;
            Assert.True(read.Names.Contains("ADA") && read.Ages.ContainsKey("ADA") && read.Fixed.ContainsKey("ADA"));
            Assert.Equal([2, 1], read.Sorted);
        }
    }

    [Fact]
    public void What_an_initializer_shares_with_other_states_is_not_changed()
    {
        var state = new Sharing
        {
            Roles = ["admin"],
            Home = new() { Name = "own" },
            Inner = new() { Roles = ["inner"] },
        };
        Assert.Equal(Facts.Of(state), Facts.Of(releases.Reader.Deserialize<Sharing>(releases.Writer.Serialize(state))));
        Assert.Equal(("guest", "shared"), (Assert.Single(Sharing.Guest), Sharing.Shared.Name));
    }

    [Fact]
    public void A_view_and_an_event_handler_stay_with_their_collection()
    {
        var viewed = releases.Reader.Deserialize<ViewFirst>(releases.Writer.Serialize(new ViewFirst { Items = { new("a", 1) } }))!;
        viewed.Items.Add(new("b", 2));
        Assert.Equal(2, viewed.Live.Count);
        var (busy, changes) = (releases.Reader.Deserialize<Busy>(releases.Writer.Serialize(new Busy()))!, 0);
        busy.Changed += () => changes++;
        busy.Lines.Add("a");
        Assert.Equal(1, changes);
    }

    [Fact]
    public void Members_that_a_widened_class_lacks_are_named_once()
    {
        releases.Silos.Log.All.Clear();
        var json = releases.Writer.Serialize(Hold(new Cat { Name = "Tom", Lives = 9 }));
        for (var read = 0; read < 2; read++)
            Assert.Equal("Tom", releases.Reader.Deserialize<Holder<Animal>>(json)!.Value!.Name);
        Assert.Contains($"has 'Lives', which {typeof(Animal)} does not", Assert.Single(releases.Silos.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void A_member_that_04_has_skipped_does_not_stop_its_state_if_it_cannot_be_read()
    {
        releases.Silos.Log.All.Clear();
        var json = new BinaryData("""{"$id":"1","Owner":"Bo","Balance":"much"}""");
        Assert.Equal("Bo", releases.Of04.Deserialize<Account>(json)!.Owner);
        Assert.Equal("Bo", releases.Reader.Deserialize<Account>(json)!.Owner);
        Assert.Contains("'Balance'", Assert.Single(releases.Silos.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void A_key_of_04_that_two_values_print_alike_is_not_guessed()
    {
        var json = releases.Of04.Serialize(new Dictionary<(string, string), int> { [("a, b", "c")] = 1 });
        var failure = Assert.ThrowsAny<Exception>(() => releases.Reader.Deserialize<Dictionary<(string, string), int>>(json));
        Assert.Contains("'(a, b, c)'", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void What_only_Json_NET_takes_for_JSON_stays_readable()
    {
        var state = new ConvertedStates.Scripted { At = DateTime.UnixEpoch.AddDays(1) };
        foreach (var release in new[] { releases.Of04, releases.Writer })
            Assert.Equal(state.At, releases.Reader.Deserialize<ConvertedStates.Scripted>(release.Serialize(state))!.At);
    }

    [Fact]
    public async Task Converters_of_the_application_apply_and_its_other_settings_stay_as_they_are()
    {
        using var silos = new StateSilos();
        var converting = silos.WithJson(json => json.Converters.Add(new StringEnumConverter()));
        await WriteAsync(converting, Hold((DayOfWeek.Friday, new Switch { Value = false })));
        Assert.Equal("""{"$id":"0","Value":{"Item1":"Friday","Item2":{"$id":"1","Value":false}}}""", silos.Stored());

        var camel = silos.WithJson(json => json.ContractResolver = new CamelCasePropertyNamesContractResolver());
        await WriteAsync(camel, new Line("a", 0), "camel");
        Assert.Equal("""{"$id":"0","sku":"a","quantity":0}""", silos.Stored("camel"));

        var bare = silos.WithJson(json => json.PreserveReferencesHandling = PreserveReferencesHandling.None);
        await WriteAsync(bare, Hold(new Dictionary<string, string> { ["a"] = "b" }), "bare");
        Assert.Equal("""{"Value":{"a":"b"}}""", silos.Stored("bare"));
        await WriteAsync(bare, Hold(new Dictionary<string, string> { ["$type"] = "b" }), "bare");
        Assert.Equal("b", (await ReadAsync<Holder<Dictionary<string, string>>>(bare, "bare")).Value!["$type"]);
        await WriteAsync(bare, Hold<IReadOnlyList<byte>>(new byte[] { 1 }), "bytes");
        Assert.Equal([1], (await ReadAsync<Holder<IReadOnlyList<byte>>>(bare, "bytes")).Value!);
    }

    private sealed record Paging(string Value, int Page = -1);

    private sealed class Switch
    {
        public bool Value { get; set; } = true;
    }

    private sealed record Caseless(int Number)
    {
        public HashSet<string> Names { get; } = new(StringComparer.OrdinalIgnoreCase);
        public IDictionary<string, int> Ages { get; set; } = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase);
        public ImmutableDictionary<string, int> Fixed { get; set; } =
            ImmutableDictionary.Create<string, int>(StringComparer.OrdinalIgnoreCase);
        public SortedSet<int> Sorted { get; init; } = new(Comparer<int>.Create((one, other) => other - one));
    }

    private sealed class Sharing
    {
        public static readonly List<string> Guest = ["guest"];
        public static readonly Animal Shared = new() { Name = "shared" };

        public List<string> Roles { get; set; } = Guest;
        public Animal Home { get; set; } = Shared;
        public User Inner { get; set; } = new() { Roles = Guest };
    }
}
