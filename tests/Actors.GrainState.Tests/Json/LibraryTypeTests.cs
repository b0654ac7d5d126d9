using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Actors.GrainState.Storage;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microsoft.Extensions.AI;
using Orleans.Storage;
using Vogen;
using static Actors.GrainState.Tests.OddStates;
using static Actors.GrainState.Tests.StateSilos;
using Type = System.Type;

namespace Actors.GrainState.Tests;

/// <summary>Types of other libraries are stored as they are, or after the line of setup that their refusal names.</summary>
public sealed class LibraryTypeTests : IDisposable
{
    private const string Text = """{"$id":"7","$type":"a","at":"2024-03-04T05:06:07+02:00","n":[1.10,1e400,null]}""";

    private readonly StateSilos _silos = new();

    [Theory, InlineData(Text), InlineData("null"), InlineData("\"a\""), InlineData("[]")]
    public async Task A_JsonElement_keeps_its_text(string text) =>
        Assert.Equal(text, (await StoreAsync(JsonElement.Parse(text))).GetRawText());

    [Fact]
    public async Task A_JsonElement_is_stored_in_any_place()
    {
        var element = JsonElement.Parse(Text);
        var read = await StoreAsync((new Kept<JsonElement>(element), (JsonElement?)element, (object)element, default(JsonElement)));
        Assert.All([read.Item1.Value, read.Item2!.Value, (JsonElement)read.Item3], each => Assert.Equal(Text, each.GetRawText()));
        Assert.Equal(JsonValueKind.Undefined, read.Item4.ValueKind);
    }

    [Fact]
    public async Task A_JsonObject_keeps_its_text() =>
        Assert.Equal(JsonNode.Parse(Text)!.ToJsonString(), (await StoreAsync(JsonNode.Parse(Text)!.AsObject())).ToJsonString());

    [Fact]
    public Task A_Vogen_number_is_a_member_and_a_key() => RequireIdAsync(OrderNumber.From(7));

    [Fact]
    public Task A_Vogen_Guid_is_a_member_and_a_key() => RequireIdAsync(CustomerKey.From(Guid.NewGuid()));

    [Fact]
    public Task A_Vogen_class_is_a_member_and_a_key() => RequireIdAsync(CouponCode.From("a"));

    [Fact]
    public Task A_Vogen_id_without_a_TypeConverter_is_a_member_and_a_key() => RequireIdAsync(ShelfNumber.From(7));

    [Fact]
    public async Task A_protobuf_message_keeps_its_bytes()
    {
        var state = (Any.Pack(new BytesValue { Value = ByteString.CopyFrom(0, 1, 255) }), new BytesValue(), ByteString.CopyFrom(2));
        Assert.Equal(state, await StoreAsync(state));
        Assert.Empty(_silos.Warnings);
    }

    [Fact]
    public async Task A_oneof_keeps_a_case_that_has_its_default()
    {
        var state = Struct.Parser.ParseJson("""{"a":0,"b":"","c":[true,false,null]}""");
        Assert.Equal(state, await StoreAsync(state));
        Assert.Empty(_silos.Warnings);
    }

    [Fact]
    public async Task A_chat_keeps_its_texts_pictures_and_calls()
    {
        List<ChatMessage> chat =
        [
            new(ChatRole.User, "Grüße") { AuthorName = "ada", CreatedAt = new(2024, 3, 4, 5, 6, 7, TimeSpan.FromHours(2)) },
            new(ChatRole.User, [new DataContent(new byte[] { 1, 2 }, "image/png"), new UriContent("https://example.com/a", "image/png")]),
            new(ChatRole.User, [new DataContent("data:image/png;base64,AQI="), new TextContent(null)]),
            new(ChatRole.Assistant, [new FunctionCallContent("1", "weather", new Dictionary<string, object?> { ["city"] = "Oslo" })]),
            new(ChatRole.Tool, [new FunctionResultContent("1", new { Degrees = 3 })]) { AdditionalProperties = new() { ["try"] = 1 } },
            new(ChatRole.Assistant, [new UsageContent(new() { InputTokenCount = 3 })]) { RawRepresentation = new { Of = "the vendor" } },
            new(),
        ];
        var read = await StoreAsync(chat);
        Assert.Equal(JsonSerializer.Serialize(chat), JsonSerializer.Serialize(read));
        Assert.NotEmpty(_silos.Warnings);
        Assert.All(_silos.Warnings, warning => Assert.Contains("JsonElement", warning, StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_System_Text_Json_would_lose_is_refused()
    {
        var silo = WithLine("SystemTextJsonTypes", typeof(Price), typeof(Account), typeof(Animal), typeof(Stack<int>));
        await WriteAsync(silo, Hold(new Price(2)));
        await RefusedAsync(new Price(2.5m));
        await RefusedAsync(new Account().Pay(100));
        await RefusedAsync<Animal>(new Wolf());
        await RefusedAsync(new Stack<int>([1, 2]));

        async Task RefusedAsync<T>(T value)
        {
            var refusal = await Assert.ThrowsAsync<ArgumentException>(() => WriteAsync(silo, Hold(value), "lossy"));
            Assert.Matches(@"Member 'Value'.*System\.Text\.Json", refusal.Message);
        }
    }

    [Fact]
    public async Task States_open_when_the_line_comes_and_goes()
    {
        var (plain, handing, line) = (_silos.Present(), WithLine("SystemTextJsonTypes", typeof(Line)), new Line("a", 1));
        foreach (var (writer, reader) in new[] { (plain, handing), (handing, plain) })
        {
            await WriteAsync(writer, Hold(line));
            Assert.Equal(line, (await ReadAsync<Holder<Line>>(reader)).Value);
        }
    }

    public void Dispose() => _silos.Dispose();

    private async Task RequireIdAsync<T>(T id)
        where T : notnull
    {
        Assert.Equal(id, await StoreAsync(id));
        Assert.Equal(id, (await StoreAsync(new Kept<T>(id))).Value);
        Assert.Equal(1, (await StoreAsync(new Dictionary<T, int> { [id] = 1 }))[id]);
        Assert.Equal(1, (await StoreAsync((default(T), 1))).Item2);
        Assert.Empty(_silos.Warnings);
    }

    /// <summary>Writes a value, follows the refusal if there is one, and reads the value.</summary>
    private async Task<T> StoreAsync<T>(T value)
    {
        var (silo, name) = (_silos.Present(), $"{Guid.NewGuid()}");
        if (await Record.ExceptionAsync(() => WriteAsync(silo, Hold(value), name)) is { Message: var refusal })
        {
            var line = Regex.Match(refusal, @"silo\.AddWriteOnceGrainStorage\(""Default"", o => o\.(\w+)\.Add\(typeof\(([\w.]+)\)\)\)");
            Assert.True(line.Success, refusal);
            var type = AppDomain.CurrentDomain.GetAssemblies().Select(each => each.GetType(line.Groups[2].Value)).OfType<Type>().First();
            await WriteAsync(silo = WithLine(line.Groups[1].Value, type), Hold(value), name);
        }
        // These types can move only to a storage with a serializer that keeps them.
        var (here, other) = ((WriteOnceGrainStorage)silo, new OtherStorage(_silos.SerializerOf(_ => silo)));
        Assert.Equal(
            Leveled.Copied,
            await new StateCopies(here, other, movesIn: false).LevelAsync<Holder<T>>(name, CartStorage.Grain, false)
        );
        Assert.Equal(Leveled.None, await new StateCopies(here, other, movesIn: true).LevelAsync<Holder<T>>(name, CartStorage.Grain, false));
        return (await ReadAsync<Holder<T>>(silo, name)).Value!;
    }

    private IGrainStorage WithLine(string option, params Type[] types) =>
        _silos.With(options => ((ISet<Type>)options.GetType().GetProperty(option)!.GetValue(options)!).UnionWith(types));

    private sealed class Wolf : Animal;

    private sealed class Kept<T>
    {
        public Kept(T value) => Value = value;

        private Kept() { }

        public T? Value { get; private set; }
    }

    [JsonConverter(typeof(Rounding))]
    private sealed class Price(decimal amount)
    {
        public int Round() => (int)amount;
    }

    private sealed class Rounding : JsonConverter<Price>
    {
        public override Price Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => new(reader.GetInt32());

        public override void Write(Utf8JsonWriter writer, Price value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.Round());
    }
}

[ValueObject<int>]
internal readonly partial struct OrderNumber;

[ValueObject<Guid>]
internal readonly partial record struct CustomerKey;

[ValueObject<string>]
internal sealed partial class CouponCode;

[ValueObject<int>(Conversions.SystemTextJson)]
internal readonly partial struct ShelfNumber;
