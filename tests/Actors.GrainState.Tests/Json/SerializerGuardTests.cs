using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.GrainState.Json;
using Microsoft.Extensions.DependencyInjection;
using Newtonsoft.Json.Serialization;
using Orleans.Storage;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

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

        await WriteAsync(Earlier(new Packing()), new Order { Total = 6 });
        Assert.Equal(6, (await ReadAsync<Order>(packing)).Total);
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

    [Theory, MemberData(nameof(Readers))]
    public async Task Any_names_of_a_recorded_serializer_are_refused_without_it(string reader)
    {
        var reversing = new Plain(new() { PropertyNamingPolicy = new Reversing() });
        await WriteAsync(With(reversing), new Order { Total = 5 });
        Assert.Equal(5, (await ReadAsync<Order>(With(reversing))).Total);
        Assert.Empty(_silos.Warnings);
        await RequireRefusedAsync<Order>(SiloOf(reader), "resolver");
    }

    [Fact]
    public async Task A_fallback_reads_the_names_of_the_recorded_serializer()
    {
        await WriteAsync(With(new Packing()), new Order { Total = 5 });
        var strict = new Plain(new() { UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow });
        Assert.Equal(5, (await ReadAsync<Order>(With(new GrainStorageSerializer(strict, new Packing())))).Total);
    }

    [Fact]
    public async Task A_setting_that_drops_a_member_is_refused_if_the_writer_is_recorded()
    {
        var withFields = new Plain(new() { IncludeFields = true });
        await WriteAsync(Earlier(withFields), new Counter { Name = "a", Count = 5 });
        Assert.Equal("a", (await ReadAsync<Counter>(With(new Plain()))).Name);
        Assert.Contains("'Count'", Assert.Single(await _silos.ProblemsAsync()).Detail, StringComparison.Ordinal);

        await WriteAsync(With(withFields), new Counter { Name = "a", Count = 5 });
        await RequireRefusedAsync<Counter>(With(new Plain()), "'Count'");
        await _silos.TakeAsync();
        await RequireRefusedAsync<Counter>(With(new Plain()), "'Count'");
    }

    [Fact]
    public async Task An_earlier_state_is_refused_if_the_serializer_reads_none_of_its_members()
    {
        await WriteAsync(Earlier(new Plain()), new Order { Total = 5 });
        await RequireRefusedAsync<Order>(With(new Plain(new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase })), "Restore");
    }

    [Fact]
    public async Task A_changed_serializer_is_not_blamed_for_other_losses()
    {
        var (before, after) = (With(new Plain()), With(new Plain(new(JsonSerializerDefaults.Web))));
        await WriteAsync(before, new Ticket(), "never kept");
        await ReadAsync<Ticket>(after, "never kept");
        await WriteAsync(before, new { Total = 5, Removed = 1 });
        Assert.Equal(5, (await ReadAsync<Order>(after)).Total);
    }

    [Theory, InlineData(null), InlineData("MM/dd/yyyy")]
    public async Task Day_and_month_of_a_recorded_format_are_not_swapped(string? format)
    {
        await WriteAsync(WithFormat("dd/MM/yyyy"), new Order { Due = new(2024, 3, 4) });
        await RequireRefusedAsync<Order>(format is null ? _silos.Present() : WithFormat(format), "DateFormatString");
        Assert.Equal(3, (await ReadAsync<Order>(_silos.WithJson(json => json.DateFormatString = "dd/MM/yyyy"))).Due.Month);

        IGrainStorage WithFormat(string dates) =>
            _silos.WithJson(SerializerChangeTests.Settings["no ids"] + (json => json.DateFormatString = dates));
    }

    [Fact]
    public async Task A_guess_at_day_and_month_of_an_earlier_state_is_refused()
    {
        await WriteAsync(_silos.Release06(), new Order());
        _silos.Replace(_ => """{"$id":"1","Due":"04/03/2024"}""");
        Assert.Equal(3, (await ReadAsync<Order>(_silos.WithJson(json => json.DateFormatString = "dd/MM/yyyy"))).Due.Month);
        await RequireRefusedAsync<Order>(
            _silos.Present(),
            "'Due' is an ambiguous number or date. Restore the type or the DateFormatString"
        );
    }

    [Fact]
    public void The_stored_form_of_the_default_serializer_never_changes() =>
        Assert.Equal(0x707f7ba, ((ReloadedJson)_silos.SerializerOf(silos => silos.Present())).Present.Form?.Bits);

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

    private IGrainStorage Earlier(IGrainStorageSerializer serializer) => _silos.Release06(services => services.AddSingleton(serializer));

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

    private sealed class Counter
    {
        public int Count;

        public string? Name { get; set; }
    }

    private sealed class Reversing : JsonNamingPolicy
    {
        public override string ConvertName(string name) => string.Concat(name.Reverse());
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
