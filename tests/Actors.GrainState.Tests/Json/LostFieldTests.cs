using System.Runtime.Serialization;
using Actors.GrainState.Json;
using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Newtonsoft.Json;
using Orleans.Serialization;
using Orleans.Storage;
using static Actors.GrainState.Tests.OddStates;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>A write that loses a field or a comparer of the application's own class is refused.</summary>
public sealed class LostFieldTests : IDisposable
{
    private readonly StateSilos _silos = new();
    private readonly IGrainStorage _silo;

    public LostFieldTests() => _silo = _silos.Present();

    [Fact]
    public async Task A_wallet_is_refused_once_it_has_payments_and_keeps_its_stored_state()
    {
        await WriteAsync(_silo, new Wallet { Owner = "ada" });
        await RefusedAsync(new Wallet { Owner = "bo" }.Pay(50), "'_payments'", $"{typeof(Wallet)}", "[Id(n)]", "[NonSerialized]");
        Assert.Equal(ProblemNames.StateRefused, Assert.Single(await _silos.ProblemsAsync()).Kind);
        Assert.Equal("ada", (await ReadAsync<Wallet>(_silo)).Owner);
    }

    [Fact]
    public async Task A_wallet_is_refused_in_any_place()
    {
        var wallet = new Wallet().Pay(1);
        await RefusedAsync(new List<Wallet> { new(), wallet }, "Member '[1]._payments'");
        await RefusedAsync(Hold(new HashSet<Wallet> { new(), wallet }), "_payments");
        await RefusedAsync(new Dictionary<string, (int, Wallet)> { ["a"] = (1, wallet) }, "_payments");
        await RefusedAsync(new Listening { Wallet = wallet }, "'Wallet._payments'");
        await RefusedAsync((Heir)new Heir().Pay(1), "_payments");
        await RefusedAsync(new Dictionary<string, Wallet> { ["a"] = new(), ["b"] = wallet }, "_payments");
    }

    [Fact]
    public async Task The_field_of_a_struct_or_a_record_is_refused_in_any_place()
    {
        await InAnyPlaceAsync(new Purse { Owner = "ada" }, new Purse { Owner = "ada" }.Pay());
        await RefusedAsync(Hold<Purse?>(new Purse().Pay()), "_paid");
        await InAnyPlaceAsync(new Receipt("ada"), new Receipt("ada").Pay());
        await InAnyPlaceAsync(new Coupon("ada"), new Coupon("ada").Pay());
        await InAnyPlaceAsync(new Refund("ada"), (Refund)new Refund("ada").Pay());

        // An earlier write without a loss must not excuse the class.
        async Task InAnyPlaceAsync<T>(T whole, T lossy)
        {
            await CheckAsync(value => value);
            await CheckAsync(value => Hold(value));
            await CheckAsync(value => new List<T> { whole, value });
            await CheckAsync(value => Hold(new[] { whole, value }));
            await CheckAsync(value => new HashSet<T> { value });
            await CheckAsync(value => new Dictionary<string, T> { ["a"] = whole, ["b"] = value });

            async Task CheckAsync<TState>(Func<T, TState> place)
            {
                await WriteAsync(_silo, place(whole), $"{Guid.NewGuid():N}");
                await RefusedAsync(place(lossy), "_paid");
            }
        }
    }

    [Theory, InlineData("camelCase"), InlineData("compressed")]
    public async Task A_wallet_is_refused_with_other_names_and_behind_a_decorator(string setting)
    {
        var silo = _silos.Build(
            SerializerChangeTests.Opaque.GetValueOrDefault(setting)
                + (
                    services =>
                        services.Configure<OrleansJsonSerializerOptions>(options =>
                            SerializerChangeTests.Settings.GetValueOrDefault(setting)?.Invoke(options.JsonSerializerSettings)
                        )
                )
        );
        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => WriteAsync(silo, new Wallet().Pay(1)));
        Assert.Contains("'_payments'", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_kind_of_member_is_named_with_its_remedy()
    {
        await WriteAsync(_silo, new Secretive { Name = "a" });
        await RefusedAsync(new Secretive { Name = "a" }.Visit(), "'_visits'", "'Last'", "[JsonIgnore]");
        await RefusedAsync(new Trial().End(), "'_plan'");
        await RefusedAsync(new Captured(7), "'secret'", "parameter");
        await RefusedAsync(new Ledger { 1 }.Close(), "'_isClosed'", "a member beside");
        await WriteAsync(_silo, new Contracted { Stored = 1, Cache = 2 }, "contract");
        await RefusedAsync(new Contracted { Forgotten = 3 }, "'Forgotten'", "[DataMember]");
        Assert.Empty(_silos.Warnings);
    }

    [Fact]
    public async Task Each_remedy_ends_the_refusal()
    {
        await WriteAsync(_silo, new Marked().Pay(50));
        Assert.Equal(50, (await ReadAsync<Marked>(_silo)).Count());
    }

    [Fact]
    public async Task What_a_read_rebuilds_is_not_refused()
    {
        await WriteAsync(_silo, new Indexed { Names = { "a" } }, "callback");
        await WriteAsync(_silo, new Summing { Items = [1, 2] }, "getter");
        await WriteAsync(_silo, new Dice().Roll(), "library");
    }

    [Fact]
    public async Task A_callback_excuses_only_what_it_rebuilds()
    {
        await RefusedAsync(new Reviving().Pay(2), "'_payments'", "'_history'", "'_id'");
    }

    [Fact]
    public async Task The_fields_of_a_library_are_only_named()
    {
        Assert.True(OwnCode.Declares(typeof(Wallet)) && OwnCode.Declares(typeof(Holder<Uri>)) && OwnCode.Declares(typeof(GrainStateId)));
        Assert.DoesNotContain([typeof(List<Wallet>), typeof(GrainId), typeof(FakeTimeProvider), typeof(Assert)], OwnCode.Declares);
        await WriteAsync(_silo, Hold(new Random(1)));
        Assert.Contains("does not store", Assert.Single(_silos.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_comparer_that_no_initializer_has_is_refused()
    {
        await RefusedAsync(Hold(new HashSet<string>(["a"], StringComparer.OrdinalIgnoreCase)), "'Value'", "comparer", "initializer");
        await RefusedAsync(new SortedSet<int>([1, 2], Comparer<int>.Create((one, other) => other - one)), "The state", "comparer");
        await WriteAsync(_silo, Hold(new HashSet<string>(["a"], StringComparer.Ordinal)), "ordinal");
        await WriteAsync(_silo, new List<Caseless> { new() { "a" } });
        Assert.Contains("A", (await ReadAsync<List<Caseless>>(_silo))[0]);
        Assert.Empty(_silos.Warnings);
        await WriteAsync(_silo, Hold(new SortedSet<string>(["a", "b"], StringComparer.Ordinal)), "sorted");
        Assert.Contains("comparers. 'Value' of", Assert.Single(_silos.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sorted_collection_is_refused_once_it_would_come_back_in_another_order()
    {
        var ordinal = StringComparer.Ordinal;
        await CheckAsync("'Set'", keys => new() { Set = new(keys, ordinal) });
        await CheckAsync("'Map'", keys => new() { Map = new(keys.ToDictionary(key => key, _ => new int[1]), ordinal) });
        await CheckAsync("'List'", keys => new() { List = new(keys.ToDictionary(key => key, _ => 1), ordinal) });

        // With InvariantGlobalization, the culture's order is the ordinal one.
        var plain = Hold(new SortedSet<string>(["a", "B"], ordinal));
        await (plain.Value!.SequenceEqual(plain.Value!.Order()) ? WriteAsync(_silo, plain) : RefusedAsync(plain, "'Value'", "comparer"));

        async Task CheckAsync(string member, Func<string[], Ranking> sort)
        {
            await WriteAsync(_silo, sort(["a", "b"]), member);
            await RefusedAsync(sort(["a", "B"]), member, "comparer", "initializer");
        }
    }

    public void Dispose() => _silos.Dispose();

    private async Task RefusedAsync<T>(T state, params string[] parts)
    {
        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => WriteAsync(_silo, state, $"{Guid.NewGuid():N}"));
        Assert.All(parts, part => Assert.Contains(part, refusal.Message, StringComparison.Ordinal));
    }

    private class Wallet
    {
        private readonly List<int> _payments = [];

        public string? Owner { get; set; }
        public int Count => _payments.Count;

        public Wallet Pay(int count)
        {
            _payments.AddRange(Enumerable.Range(1, count));
            return this;
        }
    }

    private sealed class Heir : Wallet;

    private struct Purse
    {
        private int _paid;

        public string? Owner { get; set; }

        public readonly Purse Pay() => this with { _paid = _paid + 1 };
    }

    private record Receipt(string Owner)
    {
        private int _paid;

        public Receipt Pay() => this with { _paid = _paid + 1 };
    }

    private sealed record Refund(string Owner) : Receipt(Owner);

    private record struct Coupon(string Owner)
    {
        private int _paid;

        public readonly Coupon Pay() => this with { _paid = _paid + 1 };
    }

    private sealed class Ranking
    {
        public SortedSet<string> Set { get; set; } = new(StringComparer.OrdinalIgnoreCase);
        public SortedDictionary<string, int[]> Map { get; set; } = new(StringComparer.OrdinalIgnoreCase);
        public SortedList<string, int> List { get; set; } = new(StringComparer.OrdinalIgnoreCase);
    }

    private sealed class Listening
    {
        public Wallet? Wallet { get; set; }

        [OnDeserialized]
        private void OnRead(StreamingContext context) => Wallet ??= new();
    }

    private sealed class Marked
    {
        [Id(0)]
        private readonly List<int> _payments = [];

        [NonSerialized]
        private int _cache;

        private int _last;

        [System.Text.Json.Serialization.JsonIgnore]
        private int Calls { get; set; }

        [JsonIgnore]
        public int Last => _last;

        public int Count() => _payments.Count + _cache + Calls;

        public Marked Pay(int count)
        {
            _payments.AddRange(Enumerable.Range(1, _cache = _last = Calls = count));
            return this;
        }
    }

    private sealed class Secretive
    {
        private readonly object _gate = new();
        private string? _name;
        private int _visits;

        public string? Name
        {
            get => _name;
            set => _name = value;
        }
        private string? Last { get; set; }

        public Secretive Visit()
        {
            lock (_gate)
                Last = $"visit {++_visits}";
            return this;
        }
    }

    private sealed class Trial
    {
        private string? _plan = "trial";

        public Trial End()
        {
            _plan = _plan is null ? "ended twice" : null;
            return this;
        }
    }

    private sealed class Captured(int secret)
    {
        public bool Is(int guess) => guess == secret;
    }

    private sealed class Ledger : List<int>
    {
        private bool _isClosed;

        public Ledger Close()
        {
            _isClosed = !_isClosed;
            return this;
        }
    }

    [DataContract]
    private sealed class Contracted
    {
        [DataMember, Id(0)]
        public int Stored { get; set; }

        [Id(1)]
        public int Forgotten { get; set; }

        public int Cache { get; set; }
    }

    private sealed class Indexed
    {
        private readonly HashSet<string> _index = [];
        private int _reads;

        public List<string> Names { get; } = [];

        [OnDeserialized]
        private void OnRead(StreamingContext context)
        {
            _index.UnionWith(Names);
            _reads++;
        }
    }

    private sealed class Summing
    {
        private int? _total;

        public List<int> Items { get; set; } = [];
        public int Total => _total ??= Items.Sum();
    }

    private sealed class Dice
    {
        private readonly Random _random = new();

        public int Last { get; set; }

        public Dice Roll()
        {
            Last = _random.Next(6);
            return this;
        }
    }

    private sealed class Reviving
    {
        private readonly List<string> _history = [];
        private readonly Guid _id = Guid.NewGuid();
        private List<int>? _payments;

        public Reviving Pay(int count)
        {
            _payments = [count];
            _history.AddRange(Enumerable.Repeat($"{_id} has paid", count));
            return this;
        }

        [OnDeserialized]
        private void OnRead(StreamingContext context)
        {
            _payments ??= [];
            _history.Add("read");
        }
    }

    private sealed class Caseless() : HashSet<string>(StringComparer.OrdinalIgnoreCase);
}
