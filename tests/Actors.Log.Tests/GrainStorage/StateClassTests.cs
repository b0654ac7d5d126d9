using System.Text;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Log.Tests;

/// <summary>Which classes a state may have, with the serializer that a silo has by default.</summary>
public sealed class StateClassTests : IDisposable
{
    private static readonly GrainId Grain = CartStorage.Grain;

    private readonly MemoryRegisters _registers = new();
    private readonly List<IHost> _silos = [];

    /// <summary>A silo of the released build reads with Orleans' own serializer, and does so beside new silos during an upgrade.</summary>
    [Fact]
    public async Task A_plain_class_is_a_state_and_a_released_silo_reads_it()
    {
        var (writer, reader, released) = (Silo(), Silo(), ReleasedSilo());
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
        await WriteAsync(Silo(), new Basket { Lines = { new("book", 1) } });
        Assert.Equal("book", Assert.Single((await ReadAsync<Cart2>(Silo())).Lines).Sku);
    }

    /// <summary>The released build writes the name of each class, also inside the names of collections.</summary>
    [Fact]
    public async Task A_state_with_the_name_of_a_class_that_is_gone_says_how_to_open_it_and_this_works()
    {
        await WriteAsync(ReleasedSilo(), new Marked { Lines = { new() { Sku = "book" } } });
        Replace(json => json.Replace("+Marked", "+Gone", StringComparison.Ordinal));
        const string Gone = "Actors.Log.Tests.StateClassTests+Gone, Actors.Log.Tests",
            GoneLine = "Actors.Log.Tests.StateClassTests+GoneLine, Actors.Log.Tests";
        var former = new Dictionary<string, Type>();
        foreach (var (name, type) in new[] { (Gone, typeof(Cart2)), (GoneLine, typeof(Row)) })
        {
            var refusal = await Assert.ThrowsAnyAsync<Exception>(() => ReadAsync<Cart2>(Silo(former)));
            Assert.Contains($"\"Default\", o => o.FormerNames[\"{name}\"] = typeof(", refusal.ToString(), StringComparison.Ordinal);
            former.Add(name, type);
        }
        Assert.Equal("book", Assert.Single((await ReadAsync<Cart2>(Silo(former))).Lines).Sku);
    }

    [Fact]
    public async Task A_value_whose_class_cannot_be_found_again_is_refused_at_each_write()
    {
        var silo = Silo();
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
    [InlineData("{'Any':{'$type':'{0}[], Actors.Log.Tests','$values':[{}]}}")]
    public async Task A_stored_name_makes_no_class_that_Orleans_refuses(string json)
    {
        var silo = Silo(new() { ["Some.Class, Some"] = typeof(Row) });
        await WriteAsync(silo, new Box { Any = "text" });
        Replace(_ => json.Replace("{0}", $"{typeof(Trap).FullName}, Actors.Log.Tests", StringComparison.Ordinal).Replace('\'', '"'));
        await Assert.ThrowsAnyAsync<Exception>(() => ReadAsync<Box>(silo));
        Assert.False(Trap.IsMade);
    }

    public void Dispose() => _silos.ForEach(static silo => silo.Dispose());

    /// <summary>Changes what is stored.</summary>
    private void Replace(Func<string, string> change)
    {
        var (key, stored) = _registers.Decided.MaxBy(register => register.Key.Value, StringComparer.Ordinal);
        var json = change(Encoding.UTF8.GetString(stored.Value.Bytes.Span));
        _registers.Damage(key, new Proposal(stored.Id, new RegisterValue(Encoding.UTF8.GetBytes(json), stored.Value.ContentType)));
    }

    private IGrainStorage Silo(Dictionary<string, Type>? formerNames = null) =>
        Build(silo =>
            silo.AddWriteOnceGrainStorageAsDefault(options =>
            {
                foreach (var (name, type) in formerNames ?? [])
                    options.FormerNames[name] = type;
            })
        );

    private IGrainStorage ReleasedSilo() =>
        Build(silo =>
        {
            silo.Services.AddKeyedSingleton<IGrainStorageSerializer, JsonGrainStorageSerializer>("Default");
            silo.AddWriteOnceGrainStorageAsDefault();
        });

    private IGrainStorage Build(Action<ISiloBuilder> configure)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSingleton<IRegisters>(_registers);
        builder.UseOrleans(silo => configure(silo.UseLocalhostClustering()));
        _silos.Add(builder.Build());
        return _silos[^1].Services.GetRequiredKeyedService<IGrainStorage>("Default");
    }

    private static async Task WriteAsync<T>(IGrainStorage silo, T value, string name = "state")
    {
        var state = new GrainState<T>();
        await silo.ReadStateAsync(name, Grain, state);
        state.State = value;
        await silo.WriteStateAsync(name, Grain, state);
    }

    private static async Task<T> ReadAsync<T>(IGrainStorage silo, string name = "state")
    {
        var state = new GrainState<T>();
        await silo.ReadStateAsync(name, Grain, state);
        Assert.True(state.RecordExists);
        return state.State!;
    }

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
