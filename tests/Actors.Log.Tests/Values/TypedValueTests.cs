using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Actors.Log.Locks;
using Actors.Log.Machines;
using static Actors.Log.Tests.Samples;

namespace Actors.Log.Tests;

/// <summary>A value comes back equal, or is refused before anything is proposed.</summary>
public sealed partial class TypedValueTests
{
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Tuples_and_public_fields_are_stored()
    {
        Assert.Equal((("ada", 120), """{"item1":"ada","item2":120}"""), await StoreAsync(("ada", 120)));
        Assert.Equal((1, 2, 3, 4, 5, 6, 7, 8), (await StoreAsync((1, 2, 3, 4, 5, 6, 7, 8))).Read);
        var (read, json) = await StoreAsync(
            new Fields
            {
                Name = "ada",
                Payments = { 5 },
                Secret = "key",
            }
        );
        Assert.Equal("""{"payments":[5],"name":"ada"}""", json);
        Assert.Equal(("ada", 5), (read.Name, Assert.Single(read.Payments)));
        Assert.Equal((("ada", 1), """{"Item1":"ada","Item2":1}"""), await StoreAsync(("ada", 1), new JsonSerializerOptions()));
    }

    [Fact]
    public async Task A_value_that_would_come_back_changed_is_refused_with_its_member_and_the_fix()
    {
        await RefusedAsync(PrivateSetter.Of("ada"), "Member 'Name' has no public setter. Mark it with [JsonInclude]");
        await RefusedAsync(new GetOnly { Items = { "tea" } }, "Member 'Items' has no setter. Give it an init accessor");
        await RefusedAsync(new Box<Wallet>(new Wallet().Pay(5)), "Member 'Content._payments' is not public");
        await RefusedAsync<Line>(new Gift("tea", 1, "Hi"), "Mark Line with [JsonDerivedType(typeof(Gift), \"Gift\")]");
        await RefusedAsync(new Order(default, "", [new("tea", 1), new Gift("tea", 1, "Hi")], [], null), "Member 'Lines[1]' is a");
        await RefusedAsync(new Box<object>(5), "Member 'Content' is a System.Int32, and would come back as a System.Text.Json.JsonElement");
        await RefusedAsync(new Prefixed("17"), "Member 'Id' would come back with another value");
        await RefusedAsync(new Flag { IsActive = false }, "Member 'IsActive' would come back with another value");
        await RefusedAsync(new Stack<int>([1, 2]), "reverse order");
        await RefusedAsync(new Page { Next = "2" }, "Member 'Next' belongs to a collection");
        await RefusedAsync(new Unreadable(5), "Its JSON cannot be read");
        await RefusedAsync(Large, "Member 'Content' is a System.Numerics.BigInteger, whose content is not stored");
        await RefusedAsync(Text, "Member 'Content' is a System.Text.StringBuilder, whose content is not stored");
        await RefusedAsync(new PriorityQueue<int, int>([(1, 1)]), "whose content is not stored");
    }

    [Fact]
    public async Task A_value_that_loses_no_data_keeps_its_JSON()
    {
        await KeptAsync(new Clash { Name = "ada" });
        await KeptAsync<Shape>(new Circle(2));
        await KeptAsync(new PrivateSetter());
        await KeptAsync(new Box<JsonNode>(new JsonObject { ["a"] = 1.5, ["b"] = new JsonArray(Guid.Empty) }));
        await KeptAsync(new Box<object>(JsonSerializer.SerializeToElement(new { A = 1 })));
        await KeptAsync(new Box<Uri>(new("https://example.com/a#b")));
        await KeptAsync(new Box<Memory<int>>(new[] { 1, 2 }));
        await KeptAsync(new { Name = "ada", Lines = new[] { new Line("tea", 1) } });
        var harmless = new Harmless("ada")
        {
            Tags = { "a", "b" },
            Visits = 3,
            At = DateTimeOffset.UnixEpoch.AddTicks(5),
        };
        harmless.Changed += () => { };
        Assert.Equal("ADA", (await StoreAsync(harmless)).Read.Upper);

        async Task KeptAsync<T>(T value) =>
            Assert.Equal(JsonSerializer.Serialize(value, JsonSerializerOptions.Web), (await StoreAsync(value)).Json);
    }

    [Fact]
    public async Task Generated_contracts_are_checked_too()
    {
        Assert.Equal(new("tea", 1), (await StoreAsync(new Line("tea", 1), Generated.Default.Options)).Read);
        await Assert.ThrowsAsync<ArgumentException>(() => StoreAsync<Line>(new Gift("tea", 1, "Hi"), Generated.Default.Options));
        await Assert.ThrowsAsync<ArgumentException>(() => StoreAsync(PrivateSetter.Of("ada"), Generated.Default.Options));
        Assert.Equal(("ada", 1), (await StoreAsync(("ada", 1), Generated.Default.Options)).Read);
    }

    [Theory]
    [InlineData(typeof(string), true)]
    [InlineData(typeof(Order), true)]
    [InlineData(typeof(Settable), true)]
    [InlineData(typeof((string, int)), true)]
    [InlineData(typeof(SnapshotBody<Order, long>), true)]
    [InlineData(typeof(Prefixed), false)]
    [InlineData(typeof(Flag), false)]
    [InlineData(typeof(Box<object>), false)]
    [InlineData(typeof(Box<Counter[]>), false)]
    public void Only_the_values_of_plain_types_need_no_check(Type type, bool isPlain) =>
        Assert.Equal(isPlain, Values.ValueJson<int>.Of(null).Widest.IsPlain(type));

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_run_refuses_a_lossy_type_before_its_job_begins()
    {
        await using var locks = new LockService(_registers);
        await RefusedAsync<PrivateSetter>("Member 'Name' has no public setter");
        await RefusedAsync<List<GetOnly>>("Member '[…].Items' has no setter");
        await RefusedAsync<Box<Wallet>>("Member 'Content._payments' is not public");
        await RefusedAsync<Box<object>>("Member 'Content' is an object");
        await RefusedAsync<IComparable>("which is abstract");
        await RefusedAsync<Unreadable>("which no reader can create");
        Assert.Equal(("ada", 1), await locks.RunOnceAsync("tuple", (_, _) => Task.FromResult(("ada", 1)), Token));
        Assert.Equal(new Circle(2), await locks.RunOnceAsync("shape", (_, _) => Task.FromResult<Shape>(new Circle(2)), Token));
        Assert.Equal("ada", (await locks.RunOnceAsync("harmless", (_, _) => Task.FromResult(new Harmless("ada")), Token)).Name);

        async Task RefusedAsync<T>(string part)
        {
            var refusal = await Assert.ThrowsAsync<ArgumentException>(() =>
                locks.RunOnceAsync<T>("run", (_, _) => throw new InvalidOperationException("The job has begun."), Token)
            );
            Assert.Contains(part, refusal.Message, StringComparison.Ordinal);
        }
    }

    private async Task<(T Read, string Json)> StoreAsync<T>(T value, JsonSerializerOptions? options = null)
    {
        var key = $"{_registers.Decided.Count}";
        var decision = await _registers.WriteOnce<T>(key, options).TryInitializeAsync(value, Token);
        return (decision.Value, Encoding.UTF8.GetString(_registers.Decided[new(key)].Value.Bytes.Span));
    }

    private async Task RefusedAsync<T>(T value, string part)
    {
        await using var log = _registers.Log<T>("log");
        await using var machine = new ReplicatedStateMachine<int, T, int>(_registers, "machine", 0, (count, _) => (count, 0));
        foreach (
            var call in new Func<Task>[]
            {
                () => StoreAsync(value),
                () => log.AppendAsync(value, Token),
                () => machine.ExecuteAsync(value, Token),
            }
        )
            Assert.Contains(part, (await Assert.ThrowsAsync<ArgumentException>(call)).Message, StringComparison.Ordinal);
        Assert.Empty(_registers.Decided);
    }

    [JsonSerializable(typeof(Line))]
    [JsonSerializable(typeof(PrivateSetter))]
    [JsonSerializable(typeof((string, int)))]
    private sealed partial class Generated : JsonSerializerContext;
}
