using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Log.Locks;
using Microsoft.FSharp.Core;

namespace Actors.GrainState.Tests;

/// <summary>Classes that <see cref="StateZoo"/> does not generate, as values of registers and results of runs.</summary>
public sealed class ValueShapeTests
{
    private static readonly JsonSerializerOptions WithoutNulls = new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };
    private static readonly JsonSerializerOptions Quoting = new() { NumberHandling = JsonNumberHandling.WriteAsString };
    private static readonly JsonSerializerOptions Preserving = new() { ReferenceHandler = ReferenceHandler.Preserve };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Numbers_that_are_written_as_text_and_not_read_as_text_are_refused()
    {
        await RefusedAsync(new QuotedMember(5), "Its JSON cannot be read");
        await RefusedAsync(new QuotedClass(5), "Its JSON cannot be read");
        await RefusedAsync(5, "Its JSON cannot be read", Quoting);
    }

    [Fact]
    public Task A_required_member_that_is_left_out_is_refused() => RefusedAsync(new Demanding(null), "cannot be read", WithoutNulls);

    [Fact]
    public async Task A_hidden_property_is_refused_if_it_has_data()
    {
        var order = new TextEntity { Id = "a" };
        Assert.Equal("a", (await StoreAsync(order)).Id);
        ((Entity)order).Id = 5;
        await RefusedAsync(order, "Member 'Id' of Entity is hidden by that of TextEntity");
    }

    [Fact]
    public Task A_stack_of_converted_items_is_refused() =>
        RefusedAsync(new Stack<OrderNumber>([OrderNumber.From(1), OrderNumber.From(2)]), "reverse order");

    [Fact]
    public Task A_lazy_member_with_a_setter_is_refused() => RefusedAsync(new Box<Lazy<int>>(new(() => 5)), "whose content is not stored");

    [Fact]
    public Task A_refusal_advises_no_attribute_on_a_class_of_the_framework() =>
        RefusedAsync(new Box<Exception>(new InvalidOperationException()), "System.Exception. Use another type");

    [Fact]
    public async Task A_mutable_member_of_an_FSharp_record_is_stored_without_its_field()
    {
        var (silo, cell) = (new SiloRegisters(), new FSharpRef<int>(1));
        await silo.WriteOnce<FSharpRef<int>>("register").TryInitializeAsync(cell, Token);
        var stored = Encoding.UTF8.GetString(silo.Registers.Decided.Values.Single().Value.Bytes.Span);
        Assert.Equal(JsonSerializer.Serialize(cell, JsonSerializerOptions.Web), stored);
    }

    [Fact]
    public async Task A_field_that_is_ignored_only_if_null_is_stored() =>
        Assert.Equal("a", (await StoreAsync(new Noted { Note = "a" })).Note);

    [Fact]
    public async Task A_converter_also_defines_a_nullable_member() =>
        Assert.Equal(DateTime.UnixEpoch, (await StoreAsync(new Timed(DateTime.UnixEpoch.AddTicks(5), new(1, 0)))).At);

    [Fact]
    public async Task A_converter_also_defines_the_subclasses_of_its_type()
    {
        Word word = new CountedWord("a") { Uses = 3 };
        Assert.Equal("a", (await StoreAsync(word)).Text);
        Assert.Equal("a", (await StoreAsync(new List<Word> { word }))[0].Text);
        Assert.Equal("a", (await StoreAsync(new Dictionary<int, Word> { [1] = word }))[1].Text);
    }

    [Fact]
    public async Task A_run_returns_members_that_a_read_computes()
    {
        Assert.Equal(1, (await RunAsync(new Indexed(["a", "b"]))).PlaceOf("b"));
        Assert.Equal("A", (await RunAsync(new Cached { Name = "a" })).Upper);
        Assert.Equal(new Paid(5), await RunAsync<Happening>(new Paid(5)));
        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => RunAsync(new Filled("a")));
        Assert.Contains("the job was not begun. Member 'Items' has no setter", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_graph_is_compared_by_its_objects_and_not_by_its_paths()
    {
        var (looks, all) = (new Looks(), Enumerable.Range(0, 8).Select(id => new Watched { Id = id }).ToList());
        foreach (var each in all)
            (each.Looks, each.Friends) = (looks, [.. all]);
        await StoreAsync(all[0], Preserving);
        Assert.InRange(looks.Count, all.Count, 5 * all.Count);
    }

    [Fact]
    public async Task A_set_of_items_without_equality_is_compared_in_linear_time()
    {
        var looks = new Looks();
        var set = Enumerable.Range(0, 200).Select(id => new Watched { Id = id, Looks = looks }).ToImmutableHashSet();
        Assert.Equal(set.Count, (await StoreAsync(set)).Count);
        Assert.InRange(looks.Count, set.Count, 5 * set.Count);
    }

    private static async Task<T> StoreAsync<T>(T value, JsonSerializerOptions? options = null) =>
        (await new SiloRegisters().WriteOnce<T>("register", options).TryInitializeAsync(value, Token)).Value;

    private static async Task<T> RunAsync<T>(T value)
    {
        await using var locks = new LockService(new SiloRegisters());
        return await locks.RunOnceAsync("run", (_, _) => Task.FromResult(value), Token);
    }

    private static async Task RefusedAsync<T>(T value, string part, JsonSerializerOptions? options = null)
    {
        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => StoreAsync(value, options));
        Assert.Contains(part, refusal.Message, StringComparison.Ordinal);
    }

    internal sealed record Box<T>(T Content);

    internal sealed record QuotedMember([property: JsonNumberHandling(JsonNumberHandling.WriteAsString)] long Id);

    [JsonNumberHandling(JsonNumberHandling.WriteAsString)]
    internal sealed record QuotedClass(long Id);

    internal sealed record Demanding([property: JsonRequired] string? Name);

    internal class Entity
    {
        public int Id { get; set; }
    }

    internal sealed class TextEntity : Entity
    {
        public new string? Id { get; set; }
    }

    [AttributeUsage(AttributeTargets.Field)]
    internal sealed class BsonIgnoreIfNullAttribute : Attribute;

    internal sealed class Noted
    {
        [BsonIgnoreIfNull]
        public string? Note;
    }

    internal sealed record Timed([property: JsonConverter(typeof(Seconds))] DateTime? At, Version Release);

    [JsonConverter(typeof(Words))]
    internal abstract record Word(string Text);

    internal sealed record CountedWord(string Text) : Word(Text)
    {
        public int Uses { get; init; }
    }

    internal sealed record Indexed(List<string> Names)
    {
        private readonly Dictionary<string, int> _places = Names.Index().ToDictionary(each => each.Item, each => each.Index);

        public int PlaceOf(string name) => _places[name];
    }

    internal sealed record Filled(string Name)
    {
        public List<int> Items { get; } = [];
    }

    internal sealed class Cached
    {
        public required string Name { get; init; }
        public string Upper => field ??= Name.ToUpperInvariant();
    }

    [JsonDerivedType(typeof(Paid), "paid")]
    internal record Happening
    {
        protected Happening() { }
    }

    internal sealed record Paid(int Amount) : Happening;

    internal sealed class Looks
    {
        public int Count { get; set; }
    }

    /// <summary>Counts how often it is written or compared.</summary>
    internal sealed class Watched
    {
        public int Id
        {
            get
            {
                Looks?.Count += 1;
                return field;
            }
            init;
        }

        public List<Watched> Friends { get; set; } = [];

        [JsonIgnore]
        public Looks? Looks { get; set; }
    }

    private sealed class Seconds : JsonConverter<DateTime>
    {
        public override DateTime Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            DateTime.UnixEpoch.AddSeconds(reader.GetInt64());

        public override void Write(Utf8JsonWriter writer, DateTime value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(new DateTimeOffset(value).ToUnixTimeSeconds());
    }

    private sealed class Words : JsonConverter<Word>
    {
        public override Word Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new CountedWord(reader.GetString()!);

        public override void Write(Utf8JsonWriter writer, Word value, JsonSerializerOptions options) => writer.WriteStringValue(value.Text);
    }
}
