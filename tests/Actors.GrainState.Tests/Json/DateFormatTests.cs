using System.Collections.Immutable;
using Actors.GrainState.Json;
using Microsoft.Extensions.DependencyInjection;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using Orleans.Serialization;
using Orleans.Storage;
using static Actors.GrainState.Tests.OddStates;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>With a <c>DateFormatString</c>, a time and its text stay apart, also between releases.</summary>
public sealed class DateFormatTests : IDisposable
{
    private const string Text = "03/04/2026";

    private static readonly DateTime Day = new(2026, 4, 3);

    private readonly StateSilos _silos = new();

    public static TheoryData<string> Settings => ["nulls", "no ids", "no types", "ids of lists", "compressed"];

    [Theory, MemberData(nameof(Settings))]
    public async Task A_text_in_a_state_without_ids_stays_a_text(string setting)
    {
        var silo = _silos.Build(SetupOf(setting));
        await ExchangeAsync<List<object>>([Text], silo);
        await ExchangeAsync<List<object[]>>(
            [
                [Day, Text, "13/04/2026", 5],
            ],
            silo
        );
        await ExchangeAsync<List<object>>([Text, new Dictionary<string, object> { ["a"] = Text, ["b"] = Day }], silo);
        await ExchangeAsync<(object, object)>((Text, Day), silo);
        await ExchangeAsync(ImmutableDictionary<string, object>.Empty.Add("a", Text), silo);
        Assert.Empty(_silos.Warnings);
    }

    [Theory, MemberData(nameof(Settings))]
    public async Task Keys_and_untyped_times_read_back(string setting)
    {
        var silo = _silos.Build(SetupOf(setting));
        await ExchangeAsync(Hold(new Dictionary<DateTime, int> { [Day] = 1 }), silo);
        await ExchangeAsync(Hold(new Dictionary<DateTimeOffset, int> { [new(Day)] = 1 }), silo);
        await ExchangeAsync(Hold(new Dictionary<DateOnly, int> { [DateOnly.FromDateTime(Day)] = 1 }), silo);
        await ExchangeAsync(Hold<object>(Day), silo);
        await ExchangeAsync(Hold(new Due(Day)), silo);
        await ExchangeAsync(Hold<object>(Text), silo);
        await ExchangeAsync(Hold(new JObject { ["time"] = Day, ["text"] = Text }), silo);
        Assert.Empty(_silos.Warnings);
    }

    [Fact]
    public async Task The_chosen_form_stays_if_it_reads_back()
    {
        await WriteAsync(_silos.Build(SetupOf("no ids", "yyyy-MM-dd")), Hold(new Dictionary<DateTime, DateTime> { [Day] = Day }));
        Assert.Equal("""{"Value":{"2026-04-03":"2026-04-03"}}""", _silos.Stored());
    }

    [Theory, InlineData("nulls"), InlineData("compressed")]
    public void A_text_of_08_stays_a_text_because_its_version_records_the_form(string setting)
    {
        var release08 = Serializer08(_silos.ServicesOf(SetupOf(setting)));
        var (present, stored) = (PresentOf(_silos.ServicesOf(SetupOf(setting))), release08.Serialize<List<object>>([Text]));
        Assert.Equal([Text], ReloadedJson.Read<List<object>>(present, stored, FormOf(release08)));
    }

    [Fact]
    public async Task A_text_of_07_stays_a_text_unless_06_has_stored_a_time_as_the_same_bytes()
    {
        var (silo, release07) = (_silos.Build(SetupOf("nulls")), _silos.Release07(SetupOf("nulls")));
        await ExchangeAsync<List<object>>([Text, 5], release07, silo);
        await ExchangeAsync<(object, int)>((Text, 5), release07, silo);
        await ExchangeAsync(ImmutableDictionary<string, object>.Empty.Add("a", Text), release07, silo);

        await WriteAsync<List<object>>(release07, [Text], "text");
        await WriteAsync<List<object>>(_silos.Release06(SetupOf("nulls")), [Day], "time");
        Assert.Equal(_silos.Stored("text"), _silos.Stored("time"));
        Assert.Equal([Day], await ReadAsync<List<object>>(silo, "time"));
    }

    public void Dispose() => _silos.Dispose();

    /// <summary>The first silo writes, and each silo reads.</summary>
    private static async Task ExchangeAsync<T>(T state, params IGrainStorage[] silos)
    {
        var name = $"{Guid.NewGuid():N}";
        await WriteAsync(silos[0], state, name);
        foreach (var silo in silos)
            Assert.Equal(Facts.Of(state), Facts.Of(await ReadAsync<T>(silo, name)));
    }

    private static Action<IServiceCollection> SetupOf(string setting, string format = "dd/MM/yyyy") =>
        SerializerChangeTests.Opaque.GetValueOrDefault(setting)
        + (
            services =>
                services.Configure<OrleansJsonSerializerOptions>(options =>
                {
                    (options.AllowAllTypes, options.JsonSerializerSettings.DateFormatString) = (true, format);
                    SerializerChangeTests.Settings.GetValueOrDefault(setting)?.Invoke(options.JsonSerializerSettings);
                })
        );

    [JsonConverter(typeof(DueConverter))]
    private sealed record Due(DateTime At);

    private sealed class DueConverter : JsonConverter<Due>
    {
        public override void WriteJson(JsonWriter writer, Due? value, JsonSerializer serializer) => new JArray(value!.At).WriteTo(writer);

        public override Due ReadJson(JsonReader reader, Type type, Due? present, bool hasPresent, JsonSerializer serializer) =>
            new((DateTime)JArray.Load(reader)[0]);
    }
}
