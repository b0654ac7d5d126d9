using Actors.GrainState.Storage;
using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Newtonsoft.Json;
using Orleans.Serialization;
using static Actors.GrainState.Tests.OddStates;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>What a serializer has written, the same serializer reads and writes again. A loss is a notice.</summary>
public sealed class UnchangedSerializerTests : IDisposable
{
    private static readonly Dictionary<string, Action<IServiceCollection>> Setups = new()
    {
        ["default"] = _ => { },
        ["System.Text.Json"] = SerializerChangeTests.SystemTextJson,
        ["no ids"] = Json(SerializerChangeTests.Settings["no ids"]),
        ["camelCase"] = Json(SerializerChangeTests.Settings["camelCase"]),
        ["compressed"] = SerializerChangeTests.Opaque["compressed"],
    };

    private readonly StateSilos _silos = new();

    public static TheoryData<string> SetupNames => [.. Setups.Keys];

    [Fact]
    public async Task A_member_that_the_serializer_has_always_dropped_is_a_notice()
    {
        await WriteAsync(_silos.Release06(Setups["System.Text.Json"]), new Basket { Prices = [2, 3] }.Summed());
        var silo = _silos.Build(Setups["System.Text.Json"]);
        var read = await ReadAsync<Basket>(silo);
        await RequireNoticeAsync("'Total'");
        await WriteAsync(silo, read.Summed());
        Assert.Equal(5, (await ReadAsync<Basket>(silo)).Summed().Total);
        await RequireNoticeAsync("'_cache'");
    }

    [Theory, InlineData("default"), InlineData("no ids")]
    public async Task Keys_and_untyped_dates_are_read_in_the_format_of_the_settings(string name)
    {
        var setup = Setups[name] + Json(json => json.DateFormatString = "dd/MM/yyyy HH:mm:ss");
        var (silo, days) = (_silos.Build(setup), new Dictionary<DateTime, int> { [new(2026, 4, 3)] = 1 });
        foreach (var (index, writer) in new[] { _silos.Release06(setup), _silos.Release07(setup), silo }.Index())
        {
            await WriteAsync(writer, Hold(days), $"{index}");
            Assert.Equal(days, (await ReadAsync<Holder<Dictionary<DateTime, int>>>(silo, $"{index}")).Value);
            await WriteAsync(writer, Hold<object>(days.Keys.Single()), "untyped");
            Assert.Equal(days.Keys.Single(), (await ReadAsync<Holder<object>>(silo, "untyped")).Value);
        }
        Assert.Empty(_silos.Warnings);
    }

    [Theory, InlineData("no ids"), InlineData("System.Text.Json")]
    public async Task A_removed_member_is_no_envelope(string name)
    {
        var silo = _silos.Build(Setups[name]);
        foreach (var writer in new[] { _silos.Release06(Setups[name]), _silos.Release07(Setups[name]), silo })
        foreach (var token in new[] { "6f9619ff8b86d011b42d00c04fc964ff", """{"sub":"ada"}""" })
        {
            await WriteAsync(writer, new Signup(false, token));
            Assert.False((await ReadAsync<Confirmation>(silo)).Confirmed);
        }
        // Only the record of the serializer tells this state from an envelope.
        await WriteAsync(silo, Hold(new Confirmation(true)), "nested");
        Assert.False((await ReadAsync<Confirmation>(silo, "nested")).Confirmed);
    }

    [Theory, MemberData(nameof(SetupNames))]
    public async Task A_renamed_member_is_a_notice(string name)
    {
        var silo = _silos.Build(Setups[name]);
        await WriteAsync(silo, new Visit(Channel.Web, 5));
        await ReadAsync<Visit>(silo);
        Assert.Empty(await _silos.ProblemsAsync());
        Assert.Equal(new(Channel.Web, 0), await ReadAsync<Renamed>(silo));
        await RequireNoticeAsync("'Count'");
    }

    [Theory, InlineData("default"), InlineData("no ids"), InlineData("compressed")]
    public async Task A_retyped_member_is_refused_if_its_value_changes(string name)
    {
        var silo = _silos.Build(Setups[name]);
        await RetypeAsync(20.00m, 20L, isReported: false);
        await RetypeAsync("19.99", 19.99m, isReported: false);
        await RetypeAsync(19.99m, 19.99, isReported: false);
        await RetypeAsync(0.1 + 0.2, 0.1 + 0.2, isReported: false);
        await RetypeAsync(19.99m, "19.99", isReported: false);
        await RetypeAsync(99, (DayOfWeek)99, isReported: false);
        await RetypeAsync("1,999.50", 1999.5m, isReported: false);
        await RetypeAsync(19.99, 19.99f, isReported: false);
        await RetypeAsync(16_777_217d, 16_777_216f);
        await RequireNoticeAsync("'Value'");
        await RequireRoundedAsync(0.1 + 0.2, 0.3f);
        await RequireRoundedAsync(1e-40, 0m);
        await RefusedAsync<decimal, long>(19.99m);
        await RefusedAsync<double, int?>(0.5);
        await RefusedAsync<double, System.Numerics.BigInteger>(19.99);
        await RefusedAsync<double[], List<short>>([1, 2.5]);
        await RefusedAsync<string, decimal>("19,99");
        await RefusedAsync<int, bool>(5);
        await RefusedAsync<int, Small>(300);
        await RefusedAsync<int, float>(16_777_217);
        await RefusedAsync<long, double>(9_007_199_254_740_993);
        await RefusedAsync<decimal, double>(12_345_678_901_234_567.89m);
        await RefusedAsync<double, float>(1e300);
        await RefusedAsync<double, decimal>(1e40);
        await RefusedAsync<string, DateTime>("03.04.2026");
        await RefusedAsync<Dictionary<string, int>, Dictionary<decimal, int>>(new() { ["19,99"] = 1 });

        async Task RequireRoundedAsync<TNew>(double stored, TNew read)
        {
            await WriteAsync(silo, Hold(stored), $"{typeof(TNew)}");
            Assert.Equal(read, (await ReadAsync<Holder<TNew>>(silo, $"{typeof(TNew)}")).Value);
        }

        async Task RefusedAsync<TOld, TNew>(TOld stored)
        {
            var state = $"{Guid.NewGuid():N}";
            await WriteAsync(silo, Hold(stored), state);
            var failure = await Record.ExceptionAsync(() => ReadAsync<Holder<TNew>>(silo, state));
            Assert.True(failure is InvalidDataException, $"{stored} as {typeof(TNew)}: {failure}");
            Assert.Contains("'Value", failure.Message, StringComparison.Ordinal);
            Assert.Equal(stored, (await ReadAsync<Holder<TOld>>(silo, state)).Value);
        }

        async Task RetypeAsync<TOld, TNew>(TOld stored, TNew read, bool isReported = true)
        {
            var state = $"{Guid.NewGuid():N}";
            _silos.Log.All.Clear();
            await WriteAsync(silo, Hold(stored), state);
            Assert.Equal((read, isReported), ((await ReadAsync<Holder<TNew>>(silo, state)).Value, _silos.Warnings.Any()));
        }
    }

    [Fact]
    public async Task Keys_that_a_retyped_dictionary_would_merge_are_refused()
    {
        var silo = _silos.Present();
        await WriteAsync(silo, Hold(new Dictionary<string, int> { ["7"] = 1, ["007"] = 2 }));
        var failure = await Assert.ThrowsAsync<InvalidDataException>(() => ReadAsync<Holder<Dictionary<int, int>>>(silo));
        Assert.Contains("'Value' has keys", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_property_that_shows_a_marked_field_in_another_unit_refuses_no_read()
    {
        var silo = _silos.Present();
        await WriteAsync(silo, Hold(19.99m));
        Assert.Equal(0, (await ReadAsync<Cents>(silo)).Value);
    }

    [Theory, InlineData("no ids"), InlineData("camelCase"), InlineData("compressed")]
    public async Task A_state_that_06_has_left_to_Json_NET_is_still_written(string name)
    {
        var tags = new Tags { "a" };
        tags.Hits = 1;
        await WriteAsync(_silos.Release06(Setups[name] + AnyClass), Hold((tags, new Basket())));
        var (silo, basket) = (_silos.Build(Setups[name] + AnyClass), new Basket { Prices = [2] }.Summed());
        await WriteAsync(silo, Hold((tags, basket)));
        var read = (await ReadAsync<Holder<(Tags Tags, Basket Basket)>>(silo)).Value;
        Assert.Equal(["a"], read.Tags);
        Assert.Equal(Facts.Of(basket), Facts.Of(read.Basket));
        await RequireNoticeAsync("another value");
    }

    [Theory]
    [InlineData("""{"Price":"19,99"}""", "'Price'")]
    [InlineData("""{"Due":"03.04.2026"}""", "'Due'")]
    [InlineData("""{"Due":"3/4/26 10:00"}""", "'Due'")]
    [InlineData("""{"Days":{"3/4/2026":1}}""", "'Days[3/4/2026]'")]
    [InlineData("""{"Total":19.99}""", "'Total'")]
    [InlineData("""{"Total":""}""", "Total")]
    [InlineData("""{"Price":"19.99","Due":"2026-04-03","Note":"19,99","Days":{"04/13/2026":1}}""", null)]
    public void An_edit_with_a_value_that_a_read_would_change_is_refused(string json, string? member)
    {
        var import = ImportOf(json);
        foreach (var name in new[] { "default", "no ids" })
        {
            var silo = (WriteOnceGrainStorage)_silos.Build(Setups[name]);
            Assert.All([import, import with { IsRevert = true }, import with { IsCopy = true }], change =>
                Assert.Contains(member ?? "accepted", silo.ProblemOf<Offer>(change) ?? "accepted", StringComparison.Ordinal)
            );
        }
    }

    [Theory]
    [InlineData("""{"Total":null}""", "'Total' is null")]
    [InlineData("""{"Price":null}""", "'Price' is null")]
    [InlineData("""{"Key":null}""", "'Key' is null")]
    [InlineData("""{"Day":null}""", "'Day' is null")]
    [InlineData("""{"Size":null}""", "'Size' is null")]
    [InlineData("""{"Counts":[1,null]}""", "'Counts[1]' is null")]
    [InlineData("""{"Days":{"2026-04-03":null}}""", "'Days[2026-04-03]' is null")]
    [InlineData("""{"Due":null,"Note":null,"Days":null,"Counts":null,"$default:Size":null}""", null)]
    public void An_edit_with_a_null_that_its_member_cannot_hold_is_refused(string json, string? refusal)
    {
        var (silo, import) = ((WriteOnceGrainStorage)_silos.Present(), ImportOf(json));
        Assert.All([import, import with { MayHaveMore = false }], change =>
            Assert.Contains(refusal ?? "accepted", silo.ProblemOf<Offer>(change) ?? "accepted", StringComparison.Ordinal)
        );
        // The member was nullable when a grain stored these bytes.
        Assert.Null(silo.ProblemOf<Offer>(import with { IsRevert = true }) ?? silo.ProblemOf<Offer>(import with { IsCopy = true }));
    }

    public void Dispose() => _silos.Dispose();

    private static StateChange ImportOf(string json) =>
        new(new(CartStorage.Grain, "state"), new BinaryData(json).ToArray(), null) { MayHaveMore = true };

    private static Action<IServiceCollection> Json(Action<JsonSerializerSettings> change) =>
        services => services.Configure<OrleansJsonSerializerOptions>(options => change(options.JsonSerializerSettings));

    private static void AnyClass(IServiceCollection services) =>
        services.Configure<OrleansJsonSerializerOptions>(options => options.AllowAllTypes = true);

    private async Task RequireNoticeAsync(string member)
    {
        Assert.Contains(_silos.Warnings, line => line.Contains(member, StringComparison.OrdinalIgnoreCase));
        Assert.True(ProblemNames.IsNotice(Assert.Single((await _silos.ProblemsAsync()).Select(each => each.Kind).Distinct())));
    }

    /// <summary>Only System.Text.Json reads its own name of the value.</summary>
    [System.Text.Json.Serialization.JsonConverter(typeof(System.Text.Json.Serialization.JsonStringEnumConverter))]
    private enum Channel
    {
        [System.Text.Json.Serialization.JsonStringEnumMemberName("www")]
        Web = 1,
    }

    private enum Small : byte
    {
        None,
    }

    private sealed record Signup(bool Confirmed, string Token);

    private sealed record Confirmation(bool Confirmed);

    private sealed record Visit(Channel By, int Count);

    private sealed record Renamed(Channel By, int Visits);

    private sealed record Offer(decimal Price, DateTime? Due, string Note, Dictionary<DateTime, int> Days)
    {
        public long Total { get; set; }
        public Guid Key { get; set; }
        public (int, int) Size { get; set; }
        public System.Collections.Immutable.ImmutableArray<int> Counts { get; set; }

        [JsonConverter(typeof(Newtonsoft.Json.Converters.StringEnumConverter))]
        public DayOfWeek Day { get; set; }
    }

    private sealed class Cents
    {
        [Id(0)]
        private readonly long _value = 0;

        public decimal Value => _value / 100m;
    }

    private sealed class Tags : List<string>
    {
        public int Hits { get; set; }
    }

    private sealed class Basket
    {
        [Id(2)]
        private int? _cache;

        [Id(0)]
        public List<int> Prices { get; set; } = [];

        [Id(1)]
        public int Total { get; private set; }

        public Basket Summed()
        {
            Total = _cache ??= Prices.Sum();
            return this;
        }
    }
}
