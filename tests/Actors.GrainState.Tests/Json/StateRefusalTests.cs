using System.Collections.ObjectModel;
using System.Data;
using System.Runtime.Serialization;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Newtonsoft.Json;
using Orleans.Serialization;
using Orleans.Storage;
using static Actors.GrainState.Tests.OddStates;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>What cannot be stored is refused at its write, or named in a warning.</summary>
public sealed class StateRefusalTests : IDisposable
{
    private readonly StateSilos _silos = new();
    private readonly IGrainStorage _silo;

    public StateRefusalTests() => _silo = _silos.With(options => options.StateBytesMax = 200_000);

    [Fact]
    public async Task A_value_that_would_not_read_back_is_refused_with_its_path_after_good_values_of_its_class()
    {
        await RefusedAsync(new List<Animal> { new() }, [new Animal(), new Dog()], "Value[1]", "[GenerateSerializer]");
        await RefusedAsync<IEnumerable<Animal>>([], new[] { new Dog() }.Where(_ => true), "Value[0]", "[GenerateSerializer]");
        await RefusedAsync<object>(1, new { Name = "a" }, "Value", "[GenerateSerializer]");
        await RefusedAsync(new Range(), new Range { To = 9, From = 5 }, "Value.From", "setter");
        await RefusedAsync(null, new PriorityQueue<int, int>([(1, 1)]), "Value", "PriorityQueue");
        await RefusedAsync<System.Text.Json.JsonElement?>(
            null,
            System.Text.Json.JsonSerializer.SerializeToElement(1),
            "Value",
            "JsonElement"
        );
        await RefusedAsync<ReadOnlyMemory<byte>?>(null, new byte[] { 1 }, "Value", "ReadOnlyMemory");
        await RefusedAsync(new Paged { 1 }, new Paged { Total = 7 }, "Value", "'Total'");
        await RefusedAsync(new Dictionary<object, int> { ["a"] = 1 }, new() { [1] = 1 }, "Value[1]", "System.String");
        await RefusedAsync(
            new Headers(),
            new Headers
            {
                ByName = new() { ["a"] = 1, ["A"] = 2 },
            },
            "Value.ByName",
            "comparer"
        );
        await RefusedAsync(null, Chain.Of(20_000), "Value.Next", "levels deep");
        await RefusedAsync(new Recent { 1 }, [1, 2], "Value[0]", "another value");
        await RefusedAsync(new Typed(), new Typed { Kind = "order" }, "Value", "'order'");
        await RefusedAsync(null, new Locking(1), "Value", "constructor");
        await RefusedAsync<List<GrainId>>([], [default], "Value[0]", "empty");
        await RefusedAsync(new Revived(), new Revived { Queue = new([(1, 1)]) }, "Value.Queue", "PriorityQueue");
        await RefusedAsync<ICollection<Line>>([], new HashSet<Line>(), "Value", "[GenerateSerializer]");
        await RefusedAsync<IDictionary<int, Line>?>(null, new SortedDictionary<int, Line>(), "Value", "[GenerateSerializer]");
        await RefusedAsync(null, new[] { 1 }.ToLookup(each => each), "Value", "a class of your own");

        async Task RefusedAsync<T>(T good, T bad, string path, string remedy)
        {
            var name = typeof(T).ToString();
            await WriteAsync(_silo, Hold(good), name);
            var refusal = await Record.ExceptionAsync(() => WriteAsync(_silo, Hold(bad), name));
            Assert.True(refusal is ArgumentException, $"{name}: {refusal}");
            Assert.All([$"Member '{path}", remedy, "cart/17"], part => Assert.Contains(part, refusal.Message, StringComparison.Ordinal));
            RequireSendable(refusal);
            Assert.Equal(Facts.Of(Hold(good)), Facts.Of(await ReadAsync<Holder<T>>(_silo, name)));
            Assert.Contains(_silos.Log.All, line =>
                line is { Level: LogLevel.Error, Category: "Actors.Log.GrainStorage.StateCodec" } && line.Text == refusal.Message
            );
        }
    }

    [Fact]
    public void A_chain_deeper_than_the_stack_of_a_thread_reads_back()
    {
        var (json, length) = (_silos.SerializerOf(silos => silos.Present()), 0);
        var thread = new Thread(
            () =>
            {
                for (var link = json.Deserialize<Chain>(json.Serialize(Chain.Of(3000))); link is not null; link = link.Next)
                    length++;
            },
            maxStackSize: 512 * 1024
        );
        thread.Start();
        thread.Join();
        Assert.Equal(3000, length);
    }

    [Fact]
    public async Task What_a_converter_or_a_callback_changes_is_named_once()
    {
        await WriteAsync(_silo, Hold((new ConvertedStates.Stamped(), XElement.Parse("<a><b/></a>"), new InvalidOperationException("a"))));
        Assert.Empty(_silos.Warnings);
        for (var write = 0; write < 2; write++)
        {
            await WriteAsync(_silo, new ConvertedStates.Stamped { At = DateTime.UnixEpoch.AddSeconds(1.5) }, "converter");
            await WriteAsync(_silo, Hold(new Revived { IsDirty = true }), "callback");
            await WriteAsync(_silo, Hold(XElement.Parse("<a><b/><c/><b/></a>")), "xml");
        }
        Assert.Equal(
            ["At", "IsDirty", "Value"],
            _silos.Warnings.Select(text => Regex.Match(text, @"'(\w+)' of .* changed").Groups[1].Value)
        );
    }

    [Fact]
    public async Task A_required_member_without_a_value_is_named_at_a_write_and_at_a_read()
    {
        await WriteAsync(_silo, new Demanding { Value = "a" });
        await WriteAsync(_silo, Hold("a"), "earlier");
        Assert.Empty(_silos.Warnings);

        await WriteAsync(_silo, new Demanding());
        Assert.Equal("a", (await ReadAsync<Demanding>(_silo, "earlier")).Value);

        Assert.Equal(["Value", "Note"], _silos.Warnings.Select(text => Regex.Match(text, @"'(\w+)', which .* required").Groups[1].Value));
    }

    [Theory]
    [InlineData(typeof(long), 1, false)]
    [InlineData(typeof(string), 1, false)]
    [InlineData(typeof(int), 1, true)]
    [InlineData(typeof(decimal), 1, true)]
    [InlineData(typeof(long), 0, true)]
    public async Task A_table_whose_columns_come_back_changed_is_named(Type column, int rows, bool isChanged)
    {
        using var set = new DataSet();
        using var alone = new DataTable();
        foreach (var table in new[] { alone, set.Tables.Add("orders") })
        {
            table.Columns.Add("amount", column);
            for (var row = 0; row < rows; row++)
                table.Rows.Add(7);
        }
        await WriteAsync(_silo, Hold(alone), "table");
        await WriteAsync(_silo, Hold(set), "set");
        Assert.Equal(isChanged ? 2 : 0, _silos.Warnings.Count(text => text.Contains("comes back changed", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task An_address_as_a_key_keeps_its_text_or_is_named()
    {
        string[] texts = ["HTTP://Example.com:80/a%20b/../c%41?q=%26#top", "https://example.com", "a b/c"];
        await WriteAsync(_silo, Hold(texts.ToDictionary(text => new Uri(text, UriKind.RelativeOrAbsolute), text => text)));
        Assert.Equal(texts, (await ReadAsync<Holder<Dictionary<Uri, string>>>(_silo)).Value!.Keys.Select(key => key.OriginalString));
        Assert.Empty(_silos.Warnings);

        Assert.SkipWhen(OperatingSystem.IsWindows(), "Only there is this path no address.");
        await WriteAsync(_silo, Hold(new Dictionary<Uri, string> { [new("/var/a")] = "" }));
        Assert.Contains("comes back changed", Assert.Single(_silos.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_state_that_cannot_be_read_names_grain_state_member_and_remedy_to_any_caller()
    {
        await WriteAsync(_silo, Hold(new List<Holder<string>> { Hold("many") }));
        var failure = await Assert.ThrowsAsync<InvalidDataException>(() => ReadAsync<Holder<List<Holder<int>>>>(_silo));
        Assert.All(
            ["State 'state' of grain cart/17", "Member 'Value[0].Value'", "The stored string is not a System.Int32", "Declare the type"],
            part => Assert.Contains(part, failure.Message, StringComparison.Ordinal)
        );
        RequireSendable(failure);
    }

    [Fact]
    public async Task The_storage_logs_a_size_near_the_limit_and_a_refused_one_once()
    {
        await WriteAsync(_silo, Hold(new string('a', 150_000)));
        Assert.Empty(_silos.Log.All);
        for (var attempt = 0; attempt < 3; attempt++)
        {
            await WriteAsync(_silo, Hold(new string('a', 160_000)));
            await Assert.ThrowsAsync<ArgumentException>(() => WriteAsync(_silo, Hold(new string('a', 200_000))));
        }
        Assert.Equal([LogLevel.Warning, LogLevel.Error], _silos.Log.All.Select(line => line.Level));
        Assert.All(_silos.Log.All, line => Assert.Matches("cart/17.*at most 200000.*StateBytesMax", line.Text));
    }

    [Fact]
    public async Task A_state_that_fitted_without_its_defaults_still_fits()
    {
        var state = Hold((Enumerable.Range(0, 10_000).Select(_ => new Holder<long>()).ToList(), new Flags { Active = false }));
        await WriteAsync(_silos.Release04(), state, "before");
        await WriteAsync(_silo, state);
        Assert.Equal(Facts.Of(state), Facts.Of(await ReadAsync<Holder<(List<Holder<long>>, Flags)>>(_silo)));
    }

    [Fact]
    public async Task Only_a_state_that_could_go_wrong_is_read_back_at_its_write()
    {
        var plain = new List<Counted> { new("a", [1]), new("b", []) };
        await WriteAsync(_silo, plain, "first");
        var made = Counted.Made;
        await WriteAsync(_silo, plain, "second");
        Assert.Equal(made, Counted.Made);
        await WriteAsync(_silo, new List<Counted> { plain[0], plain[0] }, "third");
        Assert.Equal(made + 1, Counted.Made);
    }

    public void Dispose() => _silos.Dispose();

    private static void RequireSendable(Exception exception)
    {
        using var services = new ServiceCollection().AddSerializer().BuildServiceProvider();
        var orleans = services.GetRequiredService<Serializer>();
        Assert.Equal(exception.Message, orleans.Deserialize<Exception>(orleans.SerializeToArray(exception))!.Message);
    }

    private sealed class Dog : Animal;

    private sealed class Demanding
    {
        [JsonRequired]
        public string? Value { get; set; }

        [JsonProperty(Required = Required.AllowNull)]
        public string? Note { get; set; }
    }

    private sealed class Range
    {
        public int From
        {
            get;
            set => field = Math.Min(value, To);
        }
        public int To { get; set; }
    }

    private sealed class Paged : List<int>
    {
        public int Total { get; set; }
    }

    private sealed class Recent : Collection<int>
    {
        protected override void InsertItem(int index, int item) => base.InsertItem(0, item);
    }

    private sealed class Typed
    {
        [JsonProperty("$type")]
        public string? Kind { get; set; }
    }

    private sealed class Locking
    {
        private readonly Lock _gate = new();

        public Locking(int count) => Count = count;

        public Locking(string text) => Count = text.Length;

        public int Count { get; }

        public Lock.Scope Enter() => _gate.EnterScope();
    }

    private sealed class Revived
    {
        public PriorityQueue<int, int>? Queue { get; set; }
        public bool IsDirty { get; set; }

        [OnDeserialized]
        private void OnRead(StreamingContext context) => IsDirty = false;
    }

    private sealed class Headers
    {
        public Dictionary<string, int> ByName { get; set; } = new(StringComparer.OrdinalIgnoreCase);
    }

    private sealed record Counted(string Name, List<int> Numbers)
    {
        public static int Made { get; private set; }

        public int Number { get; init; } = Made++ * 0;
    }
}
