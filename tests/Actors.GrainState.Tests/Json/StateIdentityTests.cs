using static Actors.GrainState.Tests.OddStates;

namespace Actors.GrainState.Tests;

/// <summary>Objects that a state shares with others, or finds by their identity.</summary>
public sealed class StateIdentityTests(StateReleases releases) : IClassFixture<StateReleases>
{
    [Fact]
    public void An_object_that_a_state_looks_up_is_not_changed()
    {
        var (computed, constructed) = (new Subscription { Name = "pro" }, new Contract("pro"));
        var (first, second) = (releases.Writer.Serialize(computed), releases.Writer.Serialize(constructed));
        Plan.Pro.Price = 9;
        Assert.Same(Plan.Pro, releases.Reader.Deserialize<Subscription>(first)!.Plan);
        Assert.Equal(5, releases.Reader.Deserialize<Contract>(second)!.Plan!.Price);
        Assert.Equal(9, Plan.Pro.Price);
    }

    [Fact]
    public void A_static_instance_comes_back_as_itself() =>
        Assert.Equal([Status.Paid, Status.Open], ReadBack(new List<Status> { Status.Paid, Status.Open }));

    [Fact]
    public void A_set_in_a_cycle_finds_its_items()
    {
        var student = new Entity { Id = 1 };
        student.Linked.Add(new() { Id = 2, Linked = { student } });
        var read = ReadBack(student);
        Assert.Contains(read, Assert.Single(read.Linked).Linked);
    }

    [Fact]
    public void A_cache_is_neither_filled_early_nor_named_in_a_warning()
    {
        releases.Silos.Log.All.Clear();
        var state = new Caching { Items = [2, 1] };
        Assert.Equal([1, 2], ReadBack(state).Sorted);
        state.Items.Add(4);
        Assert.Equal(7, state.Sum());
        Assert.Empty(releases.Silos.Warnings);
    }

    [Fact]
    public void A_lazy_value_of_an_initializer_is_not_refused() => Assert.Equal(1, ReadBack(new Deferring()).One.Value);

    [Fact]
    public void A_property_whose_object_has_changed_its_class_opens()
    {
        var state = new Machine().Next();
        Assert.Throws<InvalidDataException>(() => releases.Writer.Serialize(state));
        foreach (var release in new[] { releases.Of04, releases.Of06 })
            Assert.Equal(1, releases.Reader.Deserialize<Machine>(release.Serialize(state))!.Steps);
    }

    private T ReadBack<T>(T state) => releases.Reader.Deserialize<T>(releases.Writer.Serialize(state))!;

    [GenerateSerializer]
    internal sealed class Bird : Animal
    {
        [Id(0)]
        public int Wings { get; set; } = 2;
    }

    private sealed class Plan
    {
        public static readonly Plan Pro = new() { Price = 5 };

        public int Price { get; set; }
    }

    private sealed class Subscription
    {
        public string? Name { get; set; }
        public Plan? Plan => Name is "pro" ? Plan.Pro : null;
    }

    private sealed class Contract(string? name)
    {
        public string? Name { get; } = name;
        public Plan? Plan { get; } = name is "pro" ? Plan.Pro : null;
    }

    private sealed class Status
    {
        public static readonly Status Open = new("open"),
            Paid = new("paid");

        private Status(string name) => Name = name;

        public string Name { get; }
    }

    private sealed class Entity
    {
        public HashSet<Entity> Linked { get; } = [];
        public int Id { get; init; }

        public override bool Equals(object? other) => (other as Entity)?.Id == Id;

        public override int GetHashCode() => Id;
    }

    private sealed class Caching
    {
        private readonly Lazy<int> _sum;
        private int[]? _sorted;

        public Caching() => _sum = new(() => Items.Sum());

        public IReadOnlyList<int> Sorted => _sorted ??= [.. Items.Order()];
        public List<int> Items { get; set; } = [];

        public int Sum() => _sum.Value;
    }

    private sealed class Deferring
    {
        public Lazy<int> One { get; } = new(() => 1);
    }

    private sealed class Machine
    {
        private Animal _current = new Cat();

        public Animal Current => _current;
        public int Steps { get; set; }

        public Machine Next()
        {
            (_current, Steps) = (new Bird(), Steps + 1);
            return this;
        }
    }
}
