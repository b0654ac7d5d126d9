using Microsoft.FSharp.Collections;
using Microsoft.FSharp.Core;
using static Actors.GrainState.Tests.OddStates;

namespace Actors.GrainState.Tests;

/// <summary>The unions and collections of F# keep what they hold, in the JSON that release 0.6 has for them.</summary>
public sealed class FSharpStateTests(StateReleases releases) : IClassFixture<StateReleases>
{
    private static readonly DateTimeOffset Moment = new(2024, 3, 4, 5, 6, 7, TimeSpan.FromMinutes(345));

    private static readonly Dictionary<string, Func<StateReleases, Task>> All = new()
    {
        ["an offset"] = Case(Some(Moment)),
        ["a voption"] = Case((FSharpValueOption<DateTimeOffset>.Some(Moment), FSharpValueOption<int>.None)),
        ["none"] = Case((FSharpOption<int>.None, Some(FSharpOption<int>.None), Some(0))),
        ["decimals"] = Case((Some(1.10m), Some(0.1234567890123456789012345678m))),
        ["kinds of times"] = Case(
            Enum.GetValues<DateTimeKind>().Select(kind => Some(DateTime.SpecifyKind(Moment.DateTime, kind))).ToList()
        ),
        ["a text like a date"] = Case(FSharpChoice<int, string>.NewChoice2Of2("2024-03-04T05:06:07+02:00")),
        ["a result"] = Case(FSharpResult<DateTimeOffset, string>.NewOk(Moment)),
        ["classes"] = Case(Some((new Account().Pay(100), new Flags { Active = false }, new Offer("a", IsOpen: false)))),
        ["a list"] = Case(ListModule.OfSeq([Some(Moment), null])),
        ["a list of records"] = Case(ListModule.OfSeq([new Offer("a", IsOpen: false)])),
        ["a long list"] = Case(ListModule.OfSeq(Enumerable.Range(0, 11_000))),
        ["a set"] = Case(SetModule.OfSeq([Some(Moment)])),
        ["a map"] = Case((MapOf("a", Some(Moment)), MapOf(1, MapModule.Empty<string, int>())), isIn06: false),
        ["unions as keys"] = Case(MapOf(Some(Moment), 1), isIn06: false),
    };

    public static TheoryData<string> States => [.. All.Keys];

    [Theory, MemberData(nameof(States))]
    public async Task A_state_reads_back_equal_and_an_upgrade_makes_it_no_worse(string state)
    {
        releases.Silos.Log.All.Clear();
        await All[state](releases);
        Assert.Empty(releases.Silos.Warnings);
    }

    [Fact]
    public void Release_06_has_stored_the_offset() =>
        Assert.Equal(
            Moment.Offset,
            releases.Reader.Deserialize<FSharpOption<DateTimeOffset>>(releases.Of06.Serialize(Some(Moment)))!.Value.Offset
        );

    [Fact]
    public void A_union_with_private_cases_is_refused() =>
        Assert.Contains(
            "content is not stored",
            Assert.Throws<Newtonsoft.Json.JsonSerializationException>(() => releases.Writer.Serialize(Some(new Email("a")))).Message,
            StringComparison.Ordinal
        );

    private static FSharpOption<T> Some<T>(T value) => new(value);

    private static FSharpMap<TKey, TValue> MapOf<TKey, TValue>(TKey key, TValue value) => new([Tuple.Create(key, value)]);

    private static Func<StateReleases, Task> Case<T>(T value, bool isIn06 = true) =>
        async releases =>
        {
            var (facts, json) = (Facts.Of(Hold(value)), releases.Writer.Serialize(Hold(value)));
            Assert.Equal(facts, Facts.Of(releases.Reader.Deserialize<Holder<T>>(json)));
            await new StateCase<Holder<T>>(Hold(value), IsWholeIn04: false).MovesAsync(releases);
            if (!isIn06)
                return;
            var earlier = releases.Of06.Serialize(Hold(value));
            var right = Facts.Of(releases.Of06.Deserialize<Holder<T>>(earlier)).Intersect(facts).ToList();
            Assert.Empty(right.Except(Facts.Of(releases.Reader.Deserialize<Holder<T>>(earlier))));
        };

    /// <summary>As F# compiles <c>[&lt;Struct&gt;] type Email = private Email of string</c>.</summary>
    [CompilationMapping(SourceConstructFlags.SumType | SourceConstructFlags.NonPublicRepresentation)]
    private readonly struct Email
    {
        internal Email(string item) => Item = item;

        internal string Item { get; }
    }

    private sealed record Offer(string Name, bool IsOpen = true);
}
