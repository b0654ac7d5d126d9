using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>The names of classes in states.</summary>
public sealed class StateNameTests : IDisposable
{
    private readonly StateSilos _silos = new();

    /// <summary>Release 0.3 has Orleans' own serializer.</summary>
    [Fact]
    public async Task A_plain_class_is_a_state_and_the_serializer_of_Orleans_reads_it()
    {
        var (writer, reader, released) = (_silos.Present(), _silos.Present(), _silos.Release03());
        var line = new Line("book", 1);
        await StaysAsync(new Basket { Lines = { line }, Notes = ["wrap it"] });
        await StaysAsync(line);
        await StaysAsync(new Size { Width = 3 });
        await StaysAsync(new Page<Line> { First = line });
        await StaysAsync(new List<Line> { line });
        await StaysAsync(new Dictionary<string, Line> { ["a"] = line });
        await StaysAsync(new Views([line], [line, line], []));

        async Task StaysAsync<T>(T state)
        {
            var name = typeof(T).Name;
            await WriteAsync(writer, state, name);
            Assert.Equivalent(state, await ReadAsync<T>(reader, name), strict: true);
            Assert.Equivalent(state, await ReadAsync<T>(released, name), strict: true);
        }
    }

    [Fact]
    public async Task A_renamed_class_keeps_its_states()
    {
        await WriteAsync(_silos.Present(), new Basket { Lines = { new("book", 1) } });
        Assert.Equal("book", Assert.Single((await ReadAsync<Cart2>(_silos.Present())).Lines).Sku);
    }

    /// <summary>The released build writes the name of each class, also inside the names of collections.</summary>
    [Fact]
    public async Task A_state_with_the_name_of_a_class_that_is_gone_says_how_to_open_it_and_this_works()
    {
        await WriteAsync(_silos.Release03(), new Marked { Lines = { new() { Sku = "book" } } });
        _silos.Replace(json => json.Replace("+Marked", "+Gone", StringComparison.Ordinal));
        const string Gone = "Actors.GrainState.Tests.StateNameTests+Gone, Actors.GrainState.Tests",
            GoneLine = "Actors.GrainState.Tests.StateNameTests+GoneLine, Actors.GrainState.Tests";
        var former = new Dictionary<string, Type>();
        foreach (var (name, type) in new[] { (Gone, typeof(Cart2)), (GoneLine, typeof(Row)) })
        {
            var refusal = await Assert.ThrowsAnyAsync<Exception>(() => ReadAsync<Cart2>(_silos.Present(former)));
            Assert.Contains($"\"Default\", o => o.FormerNames[\"{name}\"] = typeof(", refusal.ToString(), StringComparison.Ordinal);
            former.Add(name, type);
        }
        Assert.Equal("book", Assert.Single((await ReadAsync<Cart2>(_silos.Present(former))).Lines).Sku);
    }

    [Fact]
    public async Task A_value_whose_class_cannot_be_found_again_is_refused_at_each_write()
    {
        var silo = _silos.Present();
        await WriteAsync(silo, new Box { Any = "text" });
        for (var attempt = 0; attempt < 2; attempt++)
        {
            var refusal = await Assert.ThrowsAnyAsync<Exception>(() => WriteAsync(silo, new Box { Any = new Line("book", 1) }));
            Assert.Contains(typeof(Line).FullName!, refusal.ToString(), StringComparison.Ordinal);
            Assert.Contains("[GenerateSerializer]", refusal.ToString(), StringComparison.Ordinal);
        }
        Assert.Equal("text", (await ReadAsync<Box>(silo)).Any);
    }

    /// <summary>What is stored does not choose the classes that a silo makes.</summary>
    [Theory]
    [InlineData("{'$type':'{0}'}")]
    [InlineData("{'Any':{'$type':'{0}'}}")]
    [InlineData("{'Any':{'$type':'System.Collections.Generic.List`1[[{0}]], System.Private.CoreLib','$values':[{}]}}")]
    [InlineData("{'Any':{'$type':'{0}[], Actors.GrainState.Tests','$values':[{}]}}")]
    public async Task A_stored_name_makes_no_class_that_Orleans_refuses(string json)
    {
        var silo = _silos.Present(new() { ["Some.Class, Some"] = typeof(Row) });
        await WriteAsync(silo, new Box { Any = "text" });
        _silos.Replace(_ =>
            json.Replace("{0}", $"{typeof(Trap).FullName}, Actors.GrainState.Tests", StringComparison.Ordinal).Replace('\'', '"')
        );
        await Assert.ThrowsAnyAsync<Exception>(() => ReadAsync<Box>(silo));
        Assert.False(Trap.IsMade);
    }

    public void Dispose() => _silos.Dispose();

    private sealed record Line(string Sku, int Quantity);

    private sealed class Basket
    {
        public List<Line> Lines { get; init; } = [];

        public string[] Notes { get; set; } = [];
    }

    private struct Size
    {
        public int Width { get; set; }
    }

    private sealed class Page<T>
    {
        public T? First { get; set; }
    }

    private sealed record Views(IReadOnlyList<Line> List, IEnumerable<Line> Sequence, IReadOnlyCollection<Line> Collection);

    private sealed class Box
    {
        public object? Any { get; set; }

        /// <summary>A reader skips a value that is computed, so it may be of any class.</summary>
        public object Computed => new Size { Width = 1 };
    }

    private sealed class Trap
    {
        public Trap() => IsMade = true;

        public static bool IsMade { get; private set; }
    }

    /// <summary>What <see cref="Basket"/> and <see cref="Marked"/> are called in a later version.</summary>
    private sealed class Cart2
    {
        public List<Row> Lines { get; set; } = [];
    }

    private sealed class Row
    {
        public string Sku { get; set; } = "";
    }

    [GenerateSerializer]
    internal sealed class Marked
    {
        [Id(0)]
        public List<MarkedLine> Lines { get; set; } = [];
    }

    [GenerateSerializer]
    internal sealed class MarkedLine
    {
        [Id(0)]
        public string Sku { get; set; } = "";
    }
}
