using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using Orleans.Storage;
using Orleans.Transactions;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>Old code writes a state to which new code has added members.</summary>
public sealed class CarriedMemberTests : IDisposable
{
    private readonly StateSilos _silos = new() { Others = { Differ = true } };

    public static TheoryData<string> Serializers =>
        ["default", "System.Text.Json", "compressed", "encrypted", "snake_case", "indented", "a resolver", "no ids", "ids of lists"];

    private IGrainStorage Silo
    {
        get => field ??= _silos.Present();
        set;
    }

    public void Dispose() => _silos.Dispose();

    [Theory]
    [MemberData(nameof(Serializers))]
    public async Task Added_members_outlive_the_writes_of_copies(string serializer)
    {
        Silo =
            SerializerChangeTests.Settings.TryGetValue(serializer, out var settings) ? _silos.WithJson(settings)
            : SerializerChangeTests.Opaque.TryGetValue(serializer, out var decorator) ? _silos.Build(decorator)
            : serializer is "default" ? _silos.Present()
            : _silos.Build(SerializerChangeTests.SystemTextJson);
        await WriteAsync(
            Silo,
            new New
            {
                IsOpen = false,
                HomeTown = new("Bonn", "53111"),
                Notes = [new("a", "1")],
                Limit = 19.99m,
            }
        );
        var old = await OpenAsync<Old>();
        await SaveAsync(old, old.State! with { Total = 1, Work = new("Kiel") });
        await SaveAsync(
            old,
            new Old
            {
                Total = 2,
                Work = new("Ulm"),
                HomeTown = old.State.HomeTown! with { City = "Beuel" },
            }
        );

        var read = await ReadAsync<New>(Silo);
        Assert.Equal((2, false, 19.99m), (read.Total, read.IsOpen, read.Limit));
        Assert.Equal([new("Ulm", null), new("Beuel", "53111"), new("a", "1")], [read.Work, read.HomeTown, .. read.Notes]);
        Assert.Empty(_silos.Warnings);
        Assert.Empty(await _silos.ProblemsAsync());
    }

    [Fact]
    public async Task Once_the_silos_agree_a_member_is_dropped_and_reported()
    {
        await WriteAsync(Silo, new New { Limit = 5 });
        var old = await OpenAsync<Old>();
        await SaveAsync(old, new());
        _silos.Others.Differ = false;
        await SaveAsync(old, new());
        Assert.DoesNotContain("Limit", _silos.Stored(), StringComparison.Ordinal);
        Assert.Contains("'Limit'", Assert.Single(_silos.Warnings), StringComparison.Ordinal);

        _silos.Others.Differ = true;
        await SaveAsync(old, new());
        Assert.DoesNotContain("Limit", _silos.Stored(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_silo_that_has_not_heard_of_the_new_one_carries()
    {
        _silos.Others.IsUnheard = true;
        await WriteAsync(Silo, new New { Limit = 5 });
        await WriteAsync(Silo, new Old { Total = 1 });
        Assert.True(await ReadAsync<New>(Silo) is { Total: 1, Limit: 5 });
    }

    [Fact]
    public async Task A_write_that_waits_for_the_membership_does_not_undo_a_later_clear()
    {
        await WriteAsync(Silo, new New { Limit = 5 });
        var (old, membership) = (await OpenAsync<Old>(), new TaskCompletionSource());
        (_silos.Others.Differ, _silos.Others.Membership) = (false, membership.Task);
        var write = SaveAsync(old, new() { Total = 1 });
        await Silo.ClearStateAsync("state", CartStorage.Grain, old);
        membership.SetResult();
        await Assert.ThrowsAsync<UnknownOutcomeException>(() => write);
        Assert.False((await OpenAsync<Old>()).RecordExists);
    }

    [Fact]
    public async Task A_state_without_unknown_members_asks_nothing()
    {
        await WriteAsync(Silo, new Old());
        await WriteAsync(Silo, new Old { Total = 1 });
        Assert.Equal(0, _silos.Others.Questions);
    }

    [Fact]
    public async Task A_loss_inside_a_collection_stays_reported()
    {
        await WriteAsync(Silo, new New { HomeTown = new("Bonn", "53111"), Visits = [new("Kiel", "24103")] });
        var old = await OpenAsync<Old>();
        await SaveAsync(old, old.State!);
        Assert.True(await ReadAsync<New>(Silo) is { HomeTown.Zip: "53111", Visits: [{ Zip: null }] });
        Assert.Contains("'Zip'", Assert.Single(_silos.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Members_go_with_their_object_and_with_a_cleared_state()
    {
        await WriteAsync(Silo, new New { HomeTown = new("Bonn", "53111"), Limit = 5 });
        var old = await OpenAsync<Old>();
        await SaveAsync(old, new() { HomeTown = null });
        await SaveAsync(old, new() { HomeTown = new("Kiel") });
        Assert.True(await ReadAsync<New>(Silo) is { HomeTown.Zip: null, Limit: 5 });

        await Silo.ClearStateAsync("state", CartStorage.Grain, old);
        await SaveAsync(old, new());
        Assert.Equal(0, (await ReadAsync<New>(Silo)).Limit);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_writer_that_has_only_the_ETag_carries(bool hasMigrated)
    {
        await WriteAsync(Silo, new New { Limit = 5 });
        var etag = (await OpenAsync<Old>()).ETag!;
        (Silo, _silos.Others.IsUnheard) = hasMigrated ? (_silos.Present(), false) : (Silo, true);
        foreach (var total in (int[])[1, 2])
        {
            var state = new GrainState<Old> { ETag = etag };
            await SaveAsync(state, new() { Total = total });
            etag = state.ETag;
        }
        Assert.True(await ReadAsync<New>(Silo) is { Total: 2, Limit: 5 });
    }

    [Fact]
    public async Task References_keep_their_objects_when_the_ids_shift()
    {
        var (kept, removed, own) = (new NewTown("Kiel", null), new NewTown("Ulm", null), new NewTown("Jena", "1"));
        var state = new New
        {
            First = kept,
            Visits = [removed, kept],
            Notes = [own, own, removed, kept],
        };
        await WriteAsync(Silo, state.Self = state);
        var old = await OpenAsync<Old>();
        await SaveAsync(old, old.State! with { Total = 1, Work = new("Bonn"), Visits = [new("Hof"), new("Aue"), old.State.Visits[1]] });
        await SaveAsync(old, old.State with { HomeTown = new("Zeitz") });

        var read = await ReadAsync<New>(Silo);
        Assert.Equal([own, own, removed, kept], read.Notes);
        Assert.Same(read.Notes[0], read.Notes[1]);
        Assert.Same(read.Visits[2], read.Notes[3]);
        Assert.Same(read.Visits[2], read.First);
        Assert.Same(read, read.Self);
    }

    [Fact]
    public async Task Classes_and_data_that_looks_like_metadata_stay_as_they_are()
    {
        var document = JObject.Parse("""{"Inner":{"$id":"0","Link":{"$ref":"#/a"}},"Other":{"$id":"urn:a"}}""");
        await WriteAsync(
            Silo,
            new New
            {
                Pet = new OddStates.Cat { Lives = 9 },
                Any = 1.50m,
                Document = document,
            }
        );
        await WriteAsync(Silo, new Old { Work = new("Bonn") });
        var read = await ReadAsync<New>(Silo);
        Assert.True(read is { Pet: OddStates.Cat { Lives: 9 }, Any: 1.50m });
        Assert.Equal(document.ToString(), read.Document!.ToString());
    }

    [Fact]
    public async Task An_object_of_another_class_does_not_get_the_members()
    {
        await WriteAsync(Silo, OddStates.Hold<OddStates.Animal>(new OddStates.Cat()));
        _silos.Replace(json => json.Replace("}}", ",\"Chip\":7}}", StringComparison.Ordinal));
        await WriteAsync(Silo, OddStates.Hold<OddStates.Animal>(new OddStates.Cat()));
        Assert.Contains("Chip", _silos.Stored(), StringComparison.Ordinal);
        await WriteAsync(Silo, OddStates.Hold(new OddStates.Animal()));
        Assert.DoesNotContain("Chip", _silos.Stored(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("commits", 2)]
    [InlineData("aborts", 1)]
    [InlineData("is replaced by a commit", 1)]
    public async Task A_transaction_gets_the_members_of_the_value_before_it(string prepared, int limit)
    {
        await WriteAsync(Silo, new TransactionalStateRecord<New>(7, new() { Limit = 1 }, [new(8, "new", new() { Limit = 2 })]));
        var old = await OpenAsync<TransactionalStateRecord<Old>>();
        var (sequence, committed) = prepared switch
        {
            "commits" => (8, old.State!.PendingStates[0].State),
            "aborts" => (7, old.State!.CommittedState),
            _ => (8, new Old()),
        };
        await SaveAsync(old, new(sequence, committed, [new(sequence + 1, "old", new() { Total = 3 })]));
        var read = await ReadAsync<TransactionalStateRecord<New>>(Silo);
        Assert.Equal((limit, limit), (read.CommittedState.Limit, read.PendingStates[0].State.Limit));

        await SaveAsync(old, new(sequence + 1, old.State!.PendingStates[0].State, []));
        Assert.Equal(limit, (await ReadAsync<TransactionalStateRecord<New>>(Silo)).CommittedState.Limit);
        Assert.Empty(_silos.Warnings);
    }

    private async Task<GrainState<T>> OpenAsync<T>()
    {
        var state = new GrainState<T>();
        await Silo.ReadStateAsync("state", CartStorage.Grain, state);
        return state;
    }

    private Task SaveAsync<T>(GrainState<T> state, T value)
    {
        state.State = value;
        return Silo.WriteStateAsync("state", CartStorage.Grain, state);
    }

    internal sealed record OldTown(string City);

    internal sealed record NewTown(string City, string? Zip);

    internal sealed record Old
    {
        public int Total { get; init; }
        public OldTown? Work { get; init; }
        public OldTown? HomeTown { get; init; }
        public List<OldTown> Visits { get; init; } = [];
    }

    internal sealed class New
    {
        public NewTown? First { get; init; }
        public int Total { get; init; }
        public NewTown? Work { get; init; }
        public NewTown? HomeTown { get; init; }
        public List<NewTown> Visits { get; init; } = [];
        public List<NewTown> Notes { get; init; } = [];
        public bool IsOpen { get; init; } = true;
        public decimal Limit { get; init; }
        public New? Self { get; set; }
        public OddStates.Animal? Pet { get; init; }
        public object? Any { get; init; }

        [JsonProperty(NullValueHandling = NullValueHandling.Ignore), System.Text.Json.Serialization.JsonIgnore]
        public JObject? Document { get; init; }
    }
}
