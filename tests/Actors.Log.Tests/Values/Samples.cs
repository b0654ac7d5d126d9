using System.Collections.Immutable;
using System.Numerics;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Actors.Log.Tests;

/// <summary>Classes as applications write them.</summary>
internal static class Samples
{
    public record Line(string Sku, decimal Price);

    public sealed record Order(Guid Id, string? Customer, IReadOnlyList<Line> Lines, ImmutableDictionary<string, int> Stock, DayOfWeek? Day)
    {
        public decimal Total => Lines.Sum(line => line.Price);
    }

    public sealed record Gift(string Sku, decimal Price, string Card) : Line(Sku, Price);

    public sealed class Settable
    {
        public string? Name { get; set; }
        public List<Settable> Children { get; init; } = [];
    }

    public sealed class Fields
    {
        public readonly List<int> Payments = [];
        public string? Name;

        [NonSerialized]
        public string? Secret;
    }

    public sealed class PrivateSetter
    {
        public string? Name { get; private set; }

        public static PrivateSetter Of(string name) => new() { Name = name };
    }

    public sealed class GetOnly
    {
        public List<string> Items { get; } = [];
    }

    public sealed class Wallet
    {
        private readonly List<int> _payments = [];

        public int Sum => _payments.Sum();

        public Wallet Pay(int amount)
        {
            _payments.Add(amount);
            return this;
        }
    }

    public sealed record Prefixed(string Id)
    {
        public string Id { get; init; } = $"order/{Id}";
    }

    public sealed class Flag
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsActive { get; set; } = true;
    }

    public sealed class Unreadable(int cents)
    {
        public decimal Amount { get; } = cents / 100m;
    }

    public sealed class Page : List<int>
    {
        public string? Next { get; set; }
    }

    public sealed record Box<T>(T Content);

    /// <summary>Nothing that it loses is data.</summary>
    public sealed class Harmless(string name)
    {
        public readonly Regex Pattern = Shared;
        private static readonly Regex Shared = new("a");
        private string? _upper;

        public event Action? Changed;

        public string Kind { get; } = "harmless";
        public string Name { get; } = name;
        public string Upper => _upper ??= Name.ToUpperInvariant();
        public Line Usual => new Gift(Name, 0, $"{Changed is null}");
        public ISet<string> Tags { get; init; } = new SortedSet<string>(Comparer<string>.Create((a, b) => string.CompareOrdinal(b, a)));

        [JsonIgnore]
        public int Visits { get; set; }

        [JsonConverter(typeof(Seconds))]
        public DateTimeOffset At { get; init; }
    }

    /// <summary>In camelCase, the field and the property have one name.</summary>
    public sealed class Clash
    {
        public string? name;

        public string? Name
        {
            get => name;
            set => name = value;
        }
    }

    [JsonDerivedType(typeof(Circle), "circle")]
    public abstract record Shape;

    public sealed record Circle(int Radius) : Shape;

    public sealed record Counter
    {
        public long Count { get; private init; }

        public Counter Next() => new() { Count = Count + 1 };
    }

    public static Box<BigInteger> Large => new(BigInteger.Pow(10, 30));

    public static Box<StringBuilder> Text => new(new("ada"));

    private sealed class Seconds : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            DateTimeOffset.FromUnixTimeSeconds(reader.GetInt64());

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.ToUnixTimeSeconds());
    }
}
