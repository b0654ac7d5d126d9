using System.Text.Json;
using System.Text.Json.Serialization;
using Newtonsoft.Json.Serialization;
using Orleans.Storage;
using static Actors.Log.Tests.StateSilos;

namespace Actors.Log.Tests;

/// <summary>The checks of serializers refuse a loss, and accept a change that the application intends.</summary>
public sealed class SerializerGuardTests : IDisposable
{
    private readonly StateSilos _silos = new();

    public static TheoryData<string> Readers => ["own", "no ids", "System.Text.Json"];

    [Theory, MemberData(nameof(Readers))]
    public async Task A_state_without_an_id_opens_after_its_only_member_was_removed(string reader)
    {
        await WriteAsync(With(new Plain()), new Dictionary<string, int> { ["Visits"] = 5 });
        Assert.Equal(0, (await ReadAsync<Order>(SiloOf(reader))).Total);
    }

    [Theory, MemberData(nameof(Readers))]
    public async Task An_envelope_opens_only_with_its_serializer(string reader)
    {
        var packing = With(new Packing());
        await WriteAsync(packing, new Order());
        await WriteAsync(packing, new Order { Total = 5 });
        Assert.Equal(5, (await ReadAsync<Order>(packing)).Total);
        await RequireRefusedAsync<Order>(SiloOf(reader), "decorator");
    }

    [Fact]
    public async Task Names_with_the_prefix_of_a_removed_resolver_are_refused()
    {
        var prefixing = _silos.WithJson(json => json.ContractResolver = new Prefixing());
        await WriteAsync(prefixing, new Order { Total = 5, Note = "a" });
        Assert.Equal(5, (await ReadAsync<Order>(prefixing)).Total);
        await RequireRefusedAsync<Order>(_silos.Present(), "resolver");
    }

    [Fact]
    public async Task The_order_of_day_and_month_is_not_guessed()
    {
        await WriteAsync(_silos.Present(), new Order());
        _silos.Replace(_ => """{"$id":"1","Due":"04/03/2024"}""");
        await RequireRefusedAsync<Order>(_silos.Present(), "DateFormatString");
        Assert.Equal(3, (await ReadAsync<Order>(_silos.WithJson(json => json.DateFormatString = "dd/MM/yyyy"))).Due.Month);
    }

    [Fact]
    public async Task A_converter_may_store_a_default_as_another_value()
    {
        var silo = With(new Plain(new() { Converters = { new FromOne() } }));
        await WriteAsync(silo, new Order { Note = "a" });
        Assert.Equal(0, (await ReadAsync<Order>(silo)).Total);
    }

    [Fact]
    public async Task A_serializer_need_not_tell_null_from_empty()
    {
        var silo = With(new Plain(new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull }));
        await WriteAsync(silo, new Order { Total = 5, Note = null });
        Assert.Equal(5, (await ReadAsync<Order>(silo)).Total);
    }

    [Fact]
    public async Task A_callback_of_System_Text_Json_may_reset_a_member()
    {
        var silo = With(new Plain());
        await WriteAsync(silo, new Player { Score = 5, IsOnline = true });
        Assert.Equal(5, (await ReadAsync<Player>(silo)).Score);
    }

    [Fact]
    public async Task A_random_initializer_does_not_hide_a_lost_member()
    {
        await WriteAsync(_silos.Present(), new Ticket());
        await RequireRefusedAsync<Ticket>(With(new Plain()), "'Number'");
    }

    public void Dispose() => _silos.Dispose();

    private static async Task RequireRefusedAsync<T>(IGrainStorage silo, string part) =>
        Assert.Contains(part, (await Assert.ThrowsAsync<InvalidDataException>(() => ReadAsync<T>(silo))).Message, StringComparison.Ordinal);

    private IGrainStorage With(IGrainStorageSerializer serializer) => _silos.With(options => options.GrainStorageSerializer = serializer);

    private IGrainStorage SiloOf(string reader) =>
        reader switch
        {
            "own" => _silos.Present(),
            "no ids" => _silos.WithJson(json => json.PreserveReferencesHandling = Newtonsoft.Json.PreserveReferencesHandling.None),
            _ => With(new Plain()),
        };

    private sealed class Order
    {
        [Id(0)]
        public int Total { get; set; }

        [Id(1)]
        public string? Note { get; set; } = "";

        [Id(2)]
        public DateTime Due { get; set; }
    }

    private sealed class Player : IJsonOnDeserialized
    {
        [Id(0)]
        public int Score { get; set; }

        [Id(1)]
        public bool IsOnline { get; set; }

        public void OnDeserialized() => IsOnline = false;
    }

    private sealed class Ticket
    {
        [Id(0)]
        public Guid Number { get; private set; } = Guid.NewGuid();
    }

    private sealed class Prefixing : DefaultContractResolver
    {
        protected override string ResolvePropertyName(string propertyName) => $"shop_{propertyName}";
    }

    private sealed class FromOne : JsonConverter<int>
    {
        public override int Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetInt32() - 1;

        public override void Write(Utf8JsonWriter writer, int value, JsonSerializerOptions options) => writer.WriteNumberValue(value + 1);
    }

    private sealed class Plain(JsonSerializerOptions? options = null) : IGrainStorageSerializer
    {
        public BinaryData Serialize<T>(T? input) => BinaryData.FromObjectAsJson(input, options);

        public T? Deserialize<T>(BinaryData input) => input.ToObjectFromJson<T>(options);
    }

    private sealed record Envelope(byte[] Content);

    private sealed class Packing : IGrainStorageSerializer
    {
        public BinaryData Serialize<T>(T? input) => BinaryData.FromObjectAsJson(new Envelope(JsonSerializer.SerializeToUtf8Bytes(input)));

        public T? Deserialize<T>(BinaryData input) => JsonSerializer.Deserialize<T>(input.ToObjectFromJson<Envelope>()!.Content);
    }
}
