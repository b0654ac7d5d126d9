using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.Serialization;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using Newtonsoft.Json.Serialization;
using static Actors.GrainState.Tests.OddStates;

namespace Actors.GrainState.Tests;

/// <summary>No state, and nothing that is stored, ends the process or keeps it busy.</summary>
public sealed class StateLimitTests(StateReleases releases) : IClassFixture<StateReleases>
{
    [Fact]
    public void What_Json_NET_would_write_until_the_stack_overflows_is_refused()
    {
        var chain = Enumerable.Range(0, 100_000).Aggregate(new Tolerant(null), (next, _) => new(next));
        Assert.Contains("Member 'Value'", RefusalOf(Hold(chain)), StringComparison.Ordinal);
        Assert.Contains("levels", RefusalOf(Hold(Nested(100_000))), StringComparison.Ordinal);
    }

    [Fact]
    public void A_token_may_be_as_deep_as_the_settings_allow()
    {
        using var silos = new StateSilos();
        var json = silos.SerializerOf(each => each.WithJson(settings => settings.MaxDepth = 500));
        Assert.True(JToken.DeepEquals(Nested(400), json.Deserialize<JToken>(json.Serialize(Nested(400)))));
    }

    [Fact]
    public void A_cycle_through_a_constructor_of_Json_NET_ends()
    {
        var cycle = new Tolerant(null);
        cycle.Next = cycle;
        Assert.IsType<Tolerant>(releases.Reader.Deserialize<Holder<object>>(releases.Writer.Serialize(Hold<object>(cycle)))!.Value);
    }

    [Fact]
    public void A_sequence_without_an_end_is_refused() =>
        Assert.Contains("items", RefusalOf(Hold(Enumerable.Repeat<object?>(null, int.MaxValue))), StringComparison.Ordinal);

    [Fact]
    public void A_key_of_04_that_cannot_be_made_again_is_an_error()
    {
        var copied = releases.Of04.Serialize(new Dictionary<Copied, int> { [new(null)] = 1 });
        Assert.Throws<JsonSerializationException>(() => releases.Reader.Deserialize<Dictionary<Copied, int>>(copied));
        var printed = new BinaryData($$"""{"Wide { A = {{string.Concat(Enumerable.Repeat("x, B = x, C = ", 5000))}} }":1}""");
        Assert.Throws<JsonSerializationException>(() => releases.Reader.Deserialize<Dictionary<Wide, int>>(printed));
    }

    [Fact]
    public void A_stored_name_of_any_depth_is_an_error()
    {
        var name = $"{string.Concat(Enumerable.Repeat("A`1[[", 100_000))}B{new string(']', 200_000)}";
        var json = new BinaryData($$$"""{"Next":{"$type":"{{{name}}}"}}""");
        Assert.Throws<JsonSerializationException>(() => releases.Reader.Deserialize<Tolerant>(json));
    }

    [Fact]
    public void The_check_of_a_state_asks_each_object_a_few_times()
    {
        const int Count = 300;
        List<Asked> Some() => [.. Enumerable.Range(0, Count).Select(number => new Asked { Number = number })];
        Check(Some().ToImmutableHashSet());
        Check(new ConcurrentBag<Asked>(Some()));
        Check(new Owner(Some()));

        void Check<T>(T state)
        {
            var before = Asked.Times;
            releases.Writer.Serialize(state);
            Assert.InRange(Asked.Times - before, Count, 20 * Count);
        }
    }

    private string RefusalOf<T>(T state) => Assert.Throws<JsonSerializationException>(() => releases.Writer.Serialize(state)).Message;

    private static JToken Nested(int depth) => Enumerable.Range(0, depth).Aggregate((JToken)1, (inner, _) => new JArray(inner));

    /// <summary>Its callback leaves it to Json.NET.</summary>
    [GenerateSerializer]
    internal sealed class Tolerant(Tolerant? next)
    {
        [Id(0)]
        public Tolerant? Next { get; set; } = next;

        [OnError]
        private void OnError(StreamingContext context, ErrorContext error) => error.Handled = false;
    }

    private sealed class Copied(Copied? other)
    {
        public Copied? Other => other;
    }

    private sealed record Wide(string A, string B, string C, string D);

    private sealed class Asked
    {
        private Owner? _owner;

        public static int Times { get; private set; }

        public int Number
        {
            get => field + Times++ * 0;
            set;
        }

        public Owner Join(Owner owner) => _owner ??= owner;
    }

    private sealed class Owner
    {
        public Owner(List<Asked> all) => (All = all).ForEach(each => each.Join(this));

        public List<Asked> All { get; }
    }
}
