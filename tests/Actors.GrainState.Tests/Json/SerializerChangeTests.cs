using System.IO.Compression;
using System.Reflection;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Newtonsoft.Json;
using Newtonsoft.Json.Converters;
using Newtonsoft.Json.Serialization;
using Orleans.Serialization;
using Orleans.Storage;
using static Actors.GrainState.Tests.StateSilos;
using Setup = System.Action<Microsoft.Extensions.DependencyInjection.IServiceCollection>;

namespace Actors.GrainState.Tests;

/// <summary>Whatever changes the serializer, a state reads back whole or is refused. Json.NET's default settings are those of the process,
/// so no other test runs beside these.</summary>
[CollectionDefinition(DisableParallelization = true)]
[Collection<SerializerChangeTests>]
public sealed class SerializerChangeTests : IDisposable
{
    internal static readonly Dictionary<string, Action<JsonSerializerSettings>> Settings = new()
    {
        ["UTC"] = json => json.DateTimeZoneHandling = DateTimeZoneHandling.Utc,
        ["day first"] = json => json.DateFormatString = "dd/MM/yyyy HH:mm:ssK",
        ["Microsoft's dates"] = json => json.DateFormatHandling = DateFormatHandling.MicrosoftDateFormat,
        ["no dates"] = json => json.DateParseHandling = DateParseHandling.None,
        ["decimals"] = json => json.FloatParseHandling = FloatParseHandling.Decimal,
        ["names of enums"] = json => json.Converters.Add(new StringEnumConverter()),
        ["a converter that populates"] = json => json.Converters.Add(new WalletFactory()),
        ["camelCase"] = json => json.ContractResolver = new CamelCasePropertyNamesContractResolver(),
        ["snake_case"] = json => json.ContractResolver = new DefaultContractResolver { NamingStrategy = new SnakeCaseNamingStrategy() },
        ["a resolver"] = json => json.ContractResolver = new WithoutPin(),
        ["nulls"] = json => (json.NullValueHandling, json.DefaultValueHandling) = (NullValueHandling.Include, DefaultValueHandling.Include),
        ["populate"] = json => json.DefaultValueHandling = DefaultValueHandling.IgnoreAndPopulate,
        ["replace"] = json => json.ObjectCreationHandling = ObjectCreationHandling.Replace,
        ["indented"] = json => json.Formatting = Formatting.Indented,
        ["no types"] = json => json.TypeNameHandling = TypeNameHandling.None,
        ["no ids"] = json => json.PreserveReferencesHandling = PreserveReferencesHandling.None,
        ["ids of lists"] = json => json.PreserveReferencesHandling = PreserveReferencesHandling.All,
        ["read ahead"] = json => json.MetadataPropertyHandling = MetadataPropertyHandling.ReadAhead,
        ["errors handled"] = json => json.Error = (_, error) => error.ErrorContext.Handled = true,
    };

    internal static readonly Setup PassThrough = Around(inner => new Transforming(inner, bytes => bytes, bytes => bytes)),
        SystemTextJson = services => services.AddSingleton<IGrainStorageSerializer, SystemTextJsonGrainStorageSerializer>();

    internal static readonly Dictionary<string, Setup> Opaque = new()
    {
        ["compressed"] = Around(Compressing),
        ["encrypted"] = Around(inner => new Transforming(inner, Encrypt, Decrypt)),
        ["inside JSON"] = Around(inner => new Transforming(
            inner,
            bytes => BinaryData.FromObjectAsJson(new Parcel(bytes)).ToArray(),
            bytes => new BinaryData(bytes).ToObjectFromJson<Parcel>()!.Content
        )),
        ["binary"] = services => services.AddSingleton<IGrainStorageSerializer, OrleansGrainStorageSerializer>(),
    };

    private readonly StateSilos _silos = new();

    /// <summary>Orleans' settings override most other default settings.</summary>
    public static TheoryData<string, string> SettingsAndWays =>
        [
            .. Settings.Keys.Select(setting => (setting, "options")),
            .. from setting in new[] { "UTC", "no dates", "names of enums", "snake_case" }
            from way in new[] { "default", "decorated default" }
            select (setting, way),
        ];

    public static TheoryData<string> OpaqueNames => [.. Opaque.Keys];

    [Theory, MemberData(nameof(SettingsAndWays))]
    public async Task A_state_stays_whole_when_a_setting_comes_and_goes(string setting, string way)
    {
        var before = _silos.Present();
        await WriteAsync(before, Wallet.Used());
        var change = Apply(setting, way);
        var changed = _silos.Build(change);
        await RequireWholeAsync(changed);
        await WriteAsync(changed, Wallet.Used());
        await RequireWholeAsync(changed);

        await RequireCompatibleAsync(changed, _silos.Release06(change));

        JsonConvert.DefaultSettings = null;
        await RequireWholeAsync(before);
        Assert.Empty(_silos.Warnings);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Orleans_JSON_as_the_serializer_of_one_storage_keeps_a_state_whole(bool isKeyed)
    {
        await WriteAsync(_silos.Present(), Wallet.Used());
        var silo = _silos.Build(services =>
        {
            if (isKeyed)
                services.AddKeyedSingleton<IGrainStorageSerializer, JsonGrainStorageSerializer>("Default");
            else
                services
                    .AddOptions<Server.Hosting.WriteOnceGrainStorageOptions>("Default")
                    .Configure<IGrainStorageSerializer>((options, json) => options.GrainStorageSerializer = json);
        });
        await WriteAsync(silo, await ReadAsync<Wallet>(silo));
        await RequireWholeAsync(silo);
    }

    [Theory, MemberData(nameof(OpaqueNames))]
    public async Task Another_encoding_keeps_a_state_whole_and_silos_that_differ_refuse_it(string name)
    {
        var (plain, changed) = (_silos.Present(), _silos.Build(Opaque[name]));
        await WriteAsync(changed, Wallet.Used());
        await RequireWholeAsync(changed);
        await RequireCompatibleAsync(changed, _silos.Release06(Opaque[name]));
        await RequireRefusedAsync(plain, "state", "serializer");
        await WriteAsync(plain, Wallet.Used(), "plain");
        await RequireRefusedAsync(changed, "plain", "serializer");
    }

    [Fact]
    public async Task Orleans_fallback_moves_states_to_another_encoding()
    {
        await WriteAsync(_silos.Present(), Wallet.Used());
        var both = _silos.Build(Around(inner => new GrainStorageSerializer(Compressing(inner), inner)));
        await WriteAsync(both, await ReadAsync<Wallet>(both));
        await RequireWholeAsync(_silos.Build(Opaque["compressed"]));
    }

    [Fact]
    public async Task A_new_serializer_that_loses_a_member_is_refused_at_the_read_and_reported_at_a_write()
    {
        var (plain, changed) = (_silos.Present(), _silos.Build(SystemTextJson));
        await WriteAsync(plain, Wallet.Used());
        await RequireRefusedAsync(changed, "state", "'BalanceInCents'");

        await WriteAsync(_silos.Release06(), Wallet.Used(), "earlier");
        await RequireRefusedAsync(changed, "earlier", "'BalanceInCents'");

        await WriteAsync(changed, Wallet.Used(), "new");
        Assert.Contains("'BalanceInCents'", Assert.Single(_silos.Warnings), StringComparison.Ordinal);
        Assert.False((await ReadAsync<Wallet>(plain, "new")).Active);
    }

    [Fact]
    public async Task The_attributes_of_another_serializer_are_respected()
    {
        var changed = _silos.Build(SystemTextJson);
        await WriteAsync(changed, new Annotated { Count = 3, Cache = 4 });
        Assert.Empty(_silos.Warnings);
        Assert.Equal(3, (await ReadAsync<Annotated>(_silos.Present())).Count);

        await WriteAsync(changed, new Annotated { Count = 3, Visits = 5 });
        Assert.Contains("'Visits'", Assert.Single(_silos.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_that_a_resolver_leaves_out_is_not_stored()
    {
        var wallet = Wallet.Used();
        wallet.Pin = "secret";
        await WriteAsync(_silos.WithJson(Settings["a resolver"]), wallet);
        Assert.DoesNotContain("secret", _silos.Stored(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task UTC_dates_apply_to_a_time_without_a_zone()
    {
        var silo = _silos.WithJson(Settings["UTC"]);
        await WriteAsync(silo, new Wallet { OpenedAt = new(2024, 3, 4) });
        Assert.Equal("2024-03-04T00:00:00.0000000Z", $"{(await ReadAsync<Wallet>(silo)).OpenedAt:O}");
    }

    [Fact]
    public async Task A_decorator_that_needs_the_name_of_the_class_keeps_it()
    {
        var silo = _silos.Build(Around(inner => new Untyped(inner)));
        await WriteAsync(silo, new Wallet { Pin = "1" });
        Assert.Equal("1", (await ReadAsync<Wallet>(silo)).Pin);
        await WriteAsync(silo, Wallet.Used());
        Assert.Contains("'BalanceInCents'", Assert.Single(await _silos.ProblemsAsync()).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Other_providers_keep_the_JSON_of_Orleans()
    {
        IGrainStorage? storage = null;
        var shared = _silos.SerializerOf(silos => storage = silos.Build(PassThrough));
        await WriteAsync(storage!, Wallet.Used());
        var orleans = _silos.SerializerOf(silos => silos.Release03());
        Assert.StartsWith("""{"$id":"1","$type":""", shared.Serialize(Wallet.Used()).ToString(), StringComparison.Ordinal);
        Assert.Equal(orleans.Serialize(Wallet.Used()).ToString(), shared.Serialize(Wallet.Used()).ToString());
    }

    public void Dispose()
    {
        JsonConvert.DefaultSettings = null;
        _silos.Dispose();
    }

    private static async Task RequireWholeAsync(IGrainStorage silo) =>
        Assert.Equal(Facts.Of(Wallet.Used()), Facts.Of(await ReadAsync<Wallet>(silo)));

    private static async Task RequireRefusedAsync(IGrainStorage silo, string name, string part) =>
        Assert.Contains(
            part,
            (await Assert.ThrowsAsync<InvalidDataException>(() => ReadAsync<Wallet>(silo, name))).Message,
            StringComparison.Ordinal
        );

    /// <summary>What release 0.6 gets right from its own bytes, the present release gets right from them too.</summary>
    private static async Task RequireCompatibleAsync(IGrainStorage present, IGrainStorage earlier)
    {
        await WriteAsync(earlier, Wallet.Used(), "earlier");
        var right = Facts.Of(await ReadAsync<Wallet>(earlier, "earlier")).Intersect(Facts.Of(Wallet.Used())).ToList();
        var opened = await ReadAsync<Wallet>(present, "earlier");
        Assert.Equal(100, opened.BalanceInCents);
        Assert.Empty(right.Except(Facts.Of(opened)));
    }

    private static Setup Apply(string setting, string way)
    {
        if (way is "options")
            return services =>
                services.Configure<OrleansJsonSerializerOptions>(options => Settings[setting](options.JsonSerializerSettings));
        JsonConvert.DefaultSettings = () =>
        {
            var settings = new JsonSerializerSettings();
            Settings[setting](settings);
            return settings;
        };
        return way is "default" ? _ => { } : PassThrough;
    }

    private static Setup Around(Func<IGrainStorageSerializer, IGrainStorageSerializer> decorate) =>
        services =>
            services.AddSingleton(each => decorate(new JsonGrainStorageSerializer(each.GetRequiredService<OrleansJsonSerializer>())));

    private static Transforming Compressing(IGrainStorageSerializer inner) =>
        new(
            inner,
            bytes =>
            {
                using var packed = new MemoryStream();
                using (var zip = new GZipStream(packed, CompressionMode.Compress))
                    zip.Write(bytes);
                return packed.ToArray();
            },
            bytes => BinaryData.FromStream(new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress)).ToArray()
        );

    private static byte[] Encrypt(byte[] bytes)
    {
        using var aes = Aes.Create();
        aes.Key = new byte[32];
        return [.. aes.IV, .. aes.EncryptCbc(bytes, aes.IV)];
    }

    private static byte[] Decrypt(byte[] bytes)
    {
        using var aes = Aes.Create();
        aes.Key = new byte[32];
        return aes.DecryptCbc(bytes[16..], bytes[..16]);
    }

    [GenerateSerializer]
    internal sealed class Wallet
    {
        [Id(0)]
        private List<string> _notes = [];

        [Id(1)]
        public int BalanceInCents { get; private set; }

        [Id(2)]
        public bool Active { get; set; } = true;

        [Id(3)]
        public DateTime OpenedAt { get; set; }

        [Id(4)]
        public DayOfWeek PayDay { get; set; }

        [Id(5)]
        public decimal Rate { get; set; }

        [Id(6)]
        public string? Plan { get; set; } = "trial";

        [Id(7)]
        public string? Pin { get; set; }

        public static Wallet Used() =>
            new()
            {
                _notes = ["2024-03-04T05:06:07+02:00"],
                BalanceInCents = 100,
                Active = false,
                OpenedAt = new(2024, 3, 4, 5, 6, 7, DateTimeKind.Utc),
                PayDay = DayOfWeek.Friday,
                Rate = 0.1234567890123456789012345670m,
                Plan = null,
            };
    }

    private sealed class Annotated
    {
        public int Visits { get; internal set; }

        [Id(0), System.Text.Json.Serialization.JsonPropertyName("n")]
        public int Count { get; set; }

        [Id(1), System.Text.Json.Serialization.JsonIgnore]
        public int Cache { get; set; }
    }

    private sealed record Parcel(byte[] Content);

    private sealed class WalletFactory : CustomCreationConverter<Wallet>
    {
        public override Wallet Create(Type objectType) => new();
    }

    private sealed class WithoutPin : DefaultContractResolver
    {
        protected override List<MemberInfo> GetSerializableMembers(Type objectType) =>
            base.GetSerializableMembers(objectType).FindAll(member => member.Name != nameof(Wallet.Pin));
    }

    private sealed class Transforming(IGrainStorageSerializer inner, Func<byte[], byte[]> pack, Func<byte[], byte[]> unpack)
        : IGrainStorageSerializer
    {
        public BinaryData Serialize<T>(T? input) => new(pack(inner.Serialize(input).ToArray()));

        public T? Deserialize<T>(BinaryData input) => inner.Deserialize<T>(new BinaryData(unpack(input.ToArray())));
    }

    private sealed class Untyped(IGrainStorageSerializer inner) : IGrainStorageSerializer
    {
        public BinaryData Serialize<T>(T? input) => inner.Serialize<object>(input);

        public T? Deserialize<T>(BinaryData input) => (T?)inner.Deserialize<object>(input);
    }
}
