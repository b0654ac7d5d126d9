using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.ComponentModel;
using System.Dynamic;
using System.Runtime.Serialization;
using Newtonsoft.Json;
using Newtonsoft.Json.Converters;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Tests;

/// <summary>States as applications write them, without a thought for the storage.</summary>
internal static class OddStates
{
    /// <summary>Each state, and whether what release 0.4 has stored of it tells all of it.</summary>
    public static readonly Dictionary<string, StateCase> All = new()
    {
        ["defaults against initializers"] = Lost(
            new Flags
            {
                Active = false,
                Page = 0,
                Plan = null,
                Limit = null,
                Size = default,
                Home = null,
            }
        ),
        ["a list with an initializer"] = Whole(new User { Roles = ["admin"] }),
        ["an emptied list"] = Whole(new User { Roles = [] }),
        ["a view of a list"] = Whole(new Viewed { Items = { "a" } }),
        ["a view before its list"] = Whole(new ViewFirst { Items = { new("a", 1) } }),
        ["a private setter"] = Whole(new Account().Pay(100)),
        ["a private setter of a base class"] = Whole((Savings)new Savings().Pay(100)),
        ["marked private fields"] = Lost(new Chirper().Post("a").Post("b")),
        ["marked fields behind properties"] = Whole(new Guarded().Add(new("a", 1))),
        ["members without a setter"] = Whole(new Fixed(7) { Seen = { [1] = "a" } }.Wait("x")),
        ["a stack"] = Whole(Hold(new Stack<int>([1, 2]))),
        ["other stacks"] = Whole(Hold((new ConcurrentStack<int>([1, 2]), ImmutableStack.Create(1, 2)))),
        ["a stack as an object"] = Whole(Hold<object>(new Stack<int>([1, 2]))),
        ["a bag of scalars"] = Lost(Hold(Bag())),
        ["a bag as the state"] = Lost(Bag()),
        ["a list of scalars as the state"] = Lost(Bag().Values.ToList()),
        ["an expando"] = Lost(Hold(Expando())),
        ["records as keys"] = Whole(Hold(new Dictionary<Sku, int> { [new("A-1", 2)] = 3, [new("B", 0)] = 4 })),
        ["tuples as keys"] = Whole(new Dictionary<(string, int), string> { [("a", 1)] = "b" }),
        ["grains as keys"] = Whole(new Dictionary<GrainId, int> { [GrainId.Create("cart", "17")] = 1 }),
        ["keys that print alike"] = Lost(new Dictionary<(string, string), int> { [("a, b", "c")] = 1, [("a", "b, c")] = 2 }),
        ["times as keys"] = Whole(
            new Dictionary<DateTime, DayOfWeek> { [new(2026, 1, 2, 3, 4, 5, 6, DateTimeKind.Utc)] = DayOfWeek.Friday }
        ),
        ["an immutable dictionary"] = Whole(Hold(ImmutableDictionary.CreateRange([KeyValuePair.Create("a", 1)]))),
        ["a read-only dictionary"] = Whole(Hold(new Dictionary<string, int> { ["a"] = 1 }.AsReadOnly())),
        ["a dictionary behind its interface"] = Lost(
            Hold<IReadOnlyDictionary<string, Line>>(new Dictionary<string, Line> { ["a"] = new("a", 1) })
        ),
        ["frozen collections"] = Lost(Hold((new[] { 1, 2 }.ToFrozenSet(), new[] { "a" }.ToFrozenDictionary(each => each)))),
        ["an immutable array that is not set"] = Lost(new Flags { Codes = default }),
        ["objects 200 deep"] = Whole(Chain.Of(200)),
        ["the key $type"] = Whole(Hold(Keys("$type"))),
        ["the key $ref"] = Whole(Hold(Keys("$ref"))),
        ["the key $id"] = Whole(Hold(Keys("$id"))),
        ["the key $values"] = Whole(Hold(Keys("$values"))),
        ["the key $value"] = Whole(Keys("$value")),
        ["only the key $ref"] = Whole(new Dictionary<string, string> { ["$ref"] = "1" }),
        ["the key $type in the state itself"] = Whole(Keys("$type")),
        ["the key $type in a bag"] = Whole(Hold<object>(Keys("$type"))),
        ["reserved keys without a setter"] = Whole(new Labels { Of = { ["$type"] = "x", ["$id"] = "1" }, By = { ["$ref"] = "y" } }),
        ["reserved keys of an immutable dictionary"] = Whole(Hold(Keys("$ref").ToImmutableSortedDictionary())),
        ["a class as the value of $type"] = Lost(new Dictionary<string, string> { ["$type"] = $"{typeof(Dictionary<string, string>)}" }),
        ["bytes behind an interface"] = Whole(Hold<IReadOnlyList<byte>>(new byte[] { 1, 2, 255 })),
        ["a query of cats"] = Lost(
            Hold<IEnumerable<Animal>>(
                new[]
                {
                    new Cat { Name = "Tom", Lives = 9 },
                }.Where(cat => cat.Lives > 0)
            )
        ),
        ["a list of cats"] = Whole(
            Hold<IEnumerable<Animal>>(
                new List<Cat>
                {
                    new() { Name = "Tom", Lives = 9 },
                }
            )
        ),
        ["an array behind a list's interface"] = Lost(Hold<IList<Line>>(new Line[] { new("a", 1) })),
        ["another class than the initializer's"] = Whole(
            new Pets
            {
                Pet = new Animal { Name = "Rex" },
                Tags = new List<string> { "a", "a" },
            }
        ),
        ["a value object with an initializer"] = Whole(new Priced { Price = new(0, "USD") }),
        ["a constructor that changes and refuses"] = Whole(new Strict("a", 1) with { Name = "b", Count = -1 }),
        ["a constructor that Json.NET cannot choose"] = Whole(new TwoWays(3)),
        ["a setter with a side effect"] = Whole(new Touched { Name = "a", Changes = 7 }),
        ["a setter that refuses null"] = Whole(new Touched { Changes = 7 }),
        ["a property that copies"] = Whole(new Joined { Tags = ["a", "b"] }),
        ["a private list behind a property"] = Whole(new Inbox { Messages = { "a" } }),
        ["a property that throws"] = Lost(new Statistics()),
        ["a property that makes new objects endlessly"] = new StateCase<Vector>(new Vector { X = 1 }, IsWholeIn04: false, Ends04: true),
        ["a shared object"] = Whole(Shared.Of(new("a", 1))),
        ["an object that is first in a member without a setter"] = Lost(new Cursor().At(new() { Name = "a" })),
        ["a cycle through a constructor"] = Whole(Parent.WithChild()),
        ["a grid"] = Whole(
            Hold(
                new[,]
                {
                    { new Account().Pay(1), new Account() },
                    { null, new Account().Pay(2) },
                }
            )
        ),
        ["half an emoji"] = Lost(new Dictionary<string, string> { ["a\ud83d"] = "cut 😀"[..5] }),
        ["whole amounts"] = Lost(Hold((5m, 0.00m, decimal.MaxValue, -0.0, double.NaN, ulong.MaxValue))),
        ["a document"] = Whole(
            Hold(
                new JObject
                {
                    ["at"] = "2026-01-02T03:04:05+02:00",
                    ["price"] = 1.10m,
                    ["$type"] = "x",
                }
            )
        ),
        ["types with converters of Orleans"] = Lost(
            new Links { Owner = GrainId.Create("cart", "17"), Addresses = [null, System.Net.IPAddress.Loopback] }
        ),
        ["attributes of Json.NET"] = Lost(
            new Annotated
            {
                Day = DayOfWeek.Sunday,
                Note = null,
                Size = 0,
            }
        ),
        ["extension data"] = Whole(new Extended { Rest = { ["x"] = 1 } }),
        ["locks and events"] = Whole(new Busy { Count = 1 }),
        ["collections of other kinds"] = Whole(
            Hold(
                (
                    new Queue<int>([1, 2]),
                    new LinkedList<int>([1, 2]),
                    new ConcurrentBag<int>([1, 2]),
                    new ArrayList { "a" },
                    new Hashtable { ["a"] = "b" }
                )
            )
        ),
    };

    public static Holder<T> Hold<T>(T value) => new() { Value = value };

    public static StateCase<T> Whole<T>(T state) => new(state, IsWholeIn04: true);

    public static StateCase<T> Lost<T>(T state) => new(state, IsWholeIn04: false);

    private static Dictionary<string, string> Keys(string first) => new() { [first] = "typed by a user", ["b"] = "c" };

    private static Dictionary<string, object?> Bag() =>
        new object?[]
        {
            1,
            2L,
            1.10m,
            decimal.MaxValue,
            1.5f,
            2.0,
            double.NaN,
            (byte)3,
            ulong.MaxValue,
            'c',
            true,
            null,
            "",
            "text",
            "2026-01-02T03:04:05+02:00",
            "/Date(0)/",
            new DateTime(2026, 1, 2, 3, 4, 5, DateTimeKind.Utc),
            new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.FromHours(2)),
            new DateOnly(2026, 1, 2),
            new TimeOnly(3, 4),
            TimeSpan.FromDays(2),
            new Guid("6f9619ff-8b86-d011-b42d-00c04fc964ff"),
            DayOfWeek.Friday,
            Color.Green,
            new Uri("urn:a"),
            new byte[] { 1 },
            new List<int> { 1 },
            new[] { "a" },
            new Cat { Lives = 1 },
        }
            .Index()
            .ToDictionary(each => $"k{each.Index:00}", each => each.Item);

    private static ExpandoObject Expando()
    {
        var expando = new ExpandoObject();
        expando.TryAdd("count", 1);
        return expando;
    }

    internal enum Color
    {
        Red,
        Green,
    }

    internal sealed class Holder<T>
    {
        public T? Value { get; set; }
    }

    internal sealed record Line(string Sku, int Quantity);

    internal sealed record Sku(string Code, int Size);

    internal sealed class Flags
    {
        public bool Active { get; set; } = true;
        public int Page = -1;
        public string? Plan { get; set; } = "trial";
        public int? Limit { get; init; } = 10;
        public (int, int) Size { get; set; } = (3, 4);
        public Animal? Home { get; set; } = new();
        public ImmutableArray<int> Codes { get; set; } = [];
    }

    internal sealed class User
    {
        public List<string> Roles { get; set; } = ["guest"];
    }

    internal sealed class Viewed
    {
        public List<string> Items { get; set; } = [];
        public IReadOnlyList<string> View => Items;
    }

    internal sealed class ViewFirst
    {
        public ViewFirst() => Live = Items.AsReadOnly();

        public IEnumerable<Line> View => Items;
        public Line First => Items[0];
        public IReadOnlyList<Line> Live { get; }
        public List<Line> Items { get; } = [];
    }

    internal class Account
    {
        public string Owner { get; set; } = "Ada";
        public long Balance { get; private set; }

        public Account Pay(long amount)
        {
            Balance += amount;
            return this;
        }
    }

    internal sealed class Savings : Account;

    [GenerateSerializer]
    internal sealed class Chirper
    {
        [Id(0)]
        private readonly List<string> _messages = [];

        [Id(1)]
        private long _nextId = 1;

        [Id(2)]
        internal string? Last { get; set; }

        public Chirper Post(string text)
        {
            _messages.Add(Last = $"{_nextId++} {text}");
            return this;
        }
    }

    internal sealed class Guarded
    {
        [Id(0)]
        private readonly List<Line> lines = [];

        [Id(1)]
        private int _count;

        public IReadOnlyList<Line> Lines => lines.AsReadOnly();
        public int Count => _count;

        public Guarded Add(Line line)
        {
            lines.Add(line);
            _count++;
            return this;
        }
    }

    internal sealed class Fixed()
    {
        public readonly int Number;

        public Fixed(int number)
            : this() => Number = number;

        public Guid Id { get; } = Guid.NewGuid();
        public Dictionary<int, string> Seen { get; } = [];
        public Queue<string> Waiting { get; } = new(["first"]);

        public Fixed Wait(string name)
        {
            Waiting.Enqueue(name);
            return this;
        }
    }

    internal sealed class Labels
    {
        public Dictionary<string, string> Of { get; } = [];
        public Dictionary<string, string> By { get; } = [];
    }

    internal sealed class Chain
    {
        public Chain? Next { get; set; }

        public static Chain Of(int length) => Enumerable.Range(1, length - 1).Aggregate(new Chain(), (next, _) => new() { Next = next });
    }

    [GenerateSerializer]
    internal class Animal
    {
        [Id(0)]
        public string Name { get; set; } = "";
    }

    [GenerateSerializer]
    internal sealed class Cat : Animal
    {
        [Id(0)]
        public int Lives { get; set; }
    }

    internal sealed class Pets
    {
        public Animal Pet { get; set; } = new Cat();
        public ICollection<string> Tags { get; set; } = new List<string>();
    }

    internal sealed class Money(int cents, string currency)
    {
        public int Cents { get; } = cents;
        public string Currency { get; } = currency;
    }

    internal sealed class Priced
    {
        public Money Price { get; set; } = new(100, "EUR");
    }

    internal sealed record Strict(string Name, int Count)
    {
        public string Name { get; init; } = Name.ToUpperInvariant();
        public int Count { get; init; } = Count > 0 ? Count : throw new ArgumentOutOfRangeException(nameof(Count));
    }

    internal sealed class TwoWays
    {
        public TwoWays(int number) => Number = number;

        public TwoWays(string text) => Number = text.Length;

        public int Number { get; }
    }

    internal sealed class Touched
    {
        public int Changes { get; set; }

        public string? Name
        {
            get;
            set
            {
                field = value ?? throw new ArgumentNullException(nameof(value));
                Changes++;
            }
        }
    }

    internal sealed class Joined
    {
        private string _tags = "x";

        public List<string> Tags
        {
            get => [.. _tags.Split(',')];
            set => _tags = string.Join(',', value);
        }
    }

    internal sealed class Inbox
    {
        private readonly List<string> _messages = ["welcome"];

        public IList<string> Messages => _messages;
    }

    internal sealed class Statistics
    {
        public List<int> Samples { get; set; } = [];
        public double Mean => Samples.Average();
    }

    internal sealed class Vector
    {
        public int X { get; set; }
        public Vector Negated => new() { X = -X };
    }

    internal sealed record Shared(Line Current, List<Line> All)
    {
        public static Shared Of(Line line) => new(line, [line]);
    }

    internal sealed class Cursor
    {
        [Id(0)]
        private Animal? _before;

        public Animal? Current { get; private set; }
        public Holder<Animal> Later { get; set; } = new();
        public List<Animal> All { get; set; } = [];

        public Cursor At(Animal animal)
        {
            (Current, Later.Value, _before) = (animal, animal, animal);
            All.Add(animal);
            return this;
        }
    }

    internal sealed class Parent(List<Child> children)
    {
        public List<Child> Children { get; } = children;

        public static Parent WithChild()
        {
            var parent = new Parent([new()]);
            parent.Children[0].Parent = parent;
            return parent;
        }
    }

    internal sealed class Child
    {
        public Parent? Parent { get; set; }
    }

    internal sealed class Links
    {
        public GrainId? Owner { get; set; }
        public GrainId Unset { get; set; }
        public List<System.Net.IPAddress?> Addresses { get; set; } = [];
    }

    internal sealed class Annotated
    {
        [JsonProperty("day"), JsonConverter(typeof(StringEnumConverter))]
        public DayOfWeek Day { get; set; } = DayOfWeek.Monday;

        [JsonProperty(NullValueHandling = NullValueHandling.Ignore)]
        public string? Note { get; set; } = "none";

        [DefaultValue(5), JsonProperty(DefaultValueHandling = DefaultValueHandling.Populate)]
        public int Size { get; set; }

        [JsonIgnore]
        public bool IsRead { get; private set; } = true;

        [OnDeserialized]
        private void OnRead(StreamingContext context) => IsRead = true;
    }

    internal sealed class Extended
    {
        public int Count { get; set; }

        [JsonExtensionData]
        public Dictionary<string, JToken> Rest { get; } = [];
    }

    internal sealed class Busy
    {
        public Busy() => Lines.CollectionChanged += (_, _) => Changed?.Invoke();

        public event Action? Changed;

        public object Gate { get; } = new();
        public ObservableCollection<string> Lines { get; } = [];
        public int Count { get; set; }
    }
}
