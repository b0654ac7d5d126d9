using System.Globalization;
using System.Text;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;
using Orleans.Storage;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>One kind of what an application can store. A release writes it, and every later build finds it.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Text">What is found.</param>
/// <param name="WriteAsync">Stores it, with the services of a silo.</param>
/// <param name="FindAsync">Finds it.</param>
internal sealed record StoredThing(
    string Kind,
    string Text,
    Func<IServiceProvider, Task> WriteAsync,
    Func<IServiceProvider, Task<string?>> FindAsync
)
{
    /// <summary>The name of a grain storage with Orleans' binary serializer.</summary>
    public const string Binary = "binary";

    /// <summary>The name of a grain storage whose states expire, later than any test runs.</summary>
    public const string Expiring = "expiring";

    /// <summary>The name of a grain directory.</summary>
    public const string Directory = "places";

    private static readonly GrainId s_grain = GrainId.Create("cart", "ada");

    private static readonly GrainAddress s_address = new()
    {
        GrainId = s_grain,
        ActivationId = ActivationId.FromParsableString("@11111111111111111111111111111111"),
        SiloAddress = SiloAddress.FromParsableString("127.0.0.1:1@1"),
    };

    private static readonly IReadOnlyList<StoredThing> s_all =
    [
        new(
            "register",
            "shipped",
            services => Register(services).TryInitializeAsync("shipped"),
            async services => (await Register(services).ReadAsync())?.Value
        ),
        new("log", "placed paid", WriteLogAsync, ReadLogAsync),
        new("state machine with snapshots", "210", CountAsync, async services =>
        {
            await using var counter = Counter(services);
            return Digits((await counter.QueryAsync()).State);
        }),
        new(
            "map",
            "blue 2",
            async services =>
            {
                await using var map = new KeyValueMap(Registers(services));
                await map.SetAsync("colour", "red"u8.ToArray());
                await map.SetAsync("colour", "blue"u8.ToArray(), "text/plain");
            },
            async services =>
            {
                await using var map = new KeyValueMap(Registers(services));
                var item = await map.GetAsync("colour");
                return item is null ? null : $"{Encoding.UTF8.GetString(item.Value)} {item.Version}";
            }
        ),
        new(
            "lock",
            "ada 2",
            async services =>
            {
                await using var locks = new LockService(Registers(services));
                await locks.Leases.AcquireAsync("weekly", "ada", TimeSpan.FromDays(1));
                await locks.Leases.AcquireAsync("nightly", "ada", TimeSpan.FromDays(1));
            },
            async services =>
            {
                await using var locks = new LockService(Registers(services));
                var grant = await locks.Leases.FindAsync("nightly");
                return grant is null ? "free" : $"{grant.Owner} {grant.Token}";
            }
        )
        {
            Restored = "free",
        },
        State(
            "grain state",
            "Default",
            "cart",
            new Cart
            {
                Payment = new Voucher { Code = "X-1" },
                Items = { ["tea"] = 2 },
            }
        ),
        State("grain state in parts", "Default", "large", new Cart { Items = { [new string('x', 100_000)] = 3 } }),
        State("grain state of another serializer", Binary, "cart", new Cart { Payment = new Voucher { Code = "X-2" } }),
        State("grain state that expires", Expiring, "cart", new Cart { Items = { ["milk"] = 1 } }) with
        {
            Since = "0.5",
        },
        new(
            "grain state that was cleared",
            "False",
            async services =>
            {
                var (storage, state) = (Storage(services, "Default"), new GrainState<Cart>(new Cart()));
                await storage.WriteStateAsync("cleared", s_grain, state);
                await storage.ClearStateAsync("cleared", s_grain, state);
            },
            async services =>
            {
                var state = new GrainState<Cart>();
                await Storage(services, "Default").ReadStateAsync("cleared", s_grain, state);
                return $"{state.RecordExists}";
            }
        ),
        new(
            "grain with a fence",
            "2",
            services => Ledger(services).AddAsync(2),
            async services => Digits(await Ledger(services).AddAsync(0))
        ),
        new(
            "grain directory",
            $"{s_address.ActivationId}",
            services => Places(services).Register(s_address),
            async services => (await Places(services).Lookup(s_grain))?.ActivationId.ToString() ?? "none"
        )
        {
            Restored = "none",
            NeedsMembership = true,
        },
        new(
            "reminder",
            "1.00:00:00",
            services =>
                services
                    .GetRequiredService<IReminderTable>()
                    .UpsertRow(
                        new ReminderEntry
                        {
                            GrainId = s_grain,
                            ReminderName = "alarm",
                            StartAt = DateTime.UtcNow,
                            Period = TimeSpan.FromDays(1),
                        }
                    ),
            async services => $"{(await services.GetRequiredService<IReminderTable>().ReadRow(s_grain, "alarm"))?.Period}"
        ),
        new("journal", "ab", StoredJournal.WriteAsync, StoredJournal.ReadAsync),
        .. StoredStreams.Things,
        StoredSchedule.Thing,
        StoredItems.Thing,
        StoredFeed.Thing,
        StoredDocument.Thing,
        .. StoredSeals.Things,
        StoredReminders.Thing,
    ];

    /// <summary>The first release that can store it.</summary>
    public string Since { get; init; } = "0.3";

    /// <summary>Whether a silo with <c>AddWriteOnce</c> alone cannot have it.</summary>
    public bool NeedsMembership { get; init; }

    /// <summary>What is found after a restore.</summary>
    public string Restored { get; init; } = Text;

    /// <summary>Stores all kinds that a release has, or those whose names begin with a text.</summary>
    public static async Task WriteAllAsync(Release release, IServiceProvider services, string kind = "")
    {
        foreach (var thing in Of(release, services, kind))
            await thing.WriteAsync(services);
    }

    /// <summary>Demands that all of them are there.</summary>
    public static Task FindAllAsync(Release release, IServiceProvider services, bool restored = false, string kind = "") =>
        Task.WhenAll(
            Of(release, services, kind)
                .Select(async thing =>
                    Assert.Equal((thing.Kind, restored ? thing.Restored : thing.Text), (thing.Kind, await thing.FindAsync(services)))
                )
        );

    private static IEnumerable<StoredThing> Of(Release release, IServiceProvider services, string kind) =>
        from thing in s_all
        where release.Has(thing.Since) && thing.Kind.StartsWith(kind, StringComparison.Ordinal)
        where !thing.NeedsMembership || services.GetService<IClusterOperator>() is not null
        select thing;

    private static StoredThing State(string kind, string storage, string name, Cart cart) =>
        new(
            kind,
            $"{cart}",
            services => Storage(services, storage).WriteStateAsync(name, s_grain, new GrainState<Cart>(cart)),
            async services =>
            {
                var state = new GrainState<Cart>();
                await Storage(services, storage).ReadStateAsync(name, s_grain, state);
                return $"{state.State}";
            }
        );

    private static async Task WriteLogAsync(IServiceProvider services)
    {
        await using var log = Registers(services).Log<string>("events");
        await log.AppendAsync("placed");
        await log.AppendAsync("paid");
    }

    private static async Task<string?> ReadLogAsync(IServiceProvider services)
    {
        await using var log = Registers(services).Log<string>("events");
        var events = new List<string>();
        await foreach (var slot in log.ReadAsync(0, await log.LengthAsync()))
            events.AddRange(slot.Entries);
        return string.Join(' ', events);
    }

    private static async Task CountAsync(IServiceProvider services)
    {
        await using var counter = Counter(services);
        for (var i = 1; i <= 20; i++)
            await counter.ExecuteAsync(i);
    }

    private static ReplicatedStateMachine<long, long, long> Counter(IServiceProvider services) =>
        new(Registers(services), "counter", 0, (sum, add) => (sum + add, sum + add), new StateMachineOptions { SnapshotDistance = 16 });

    private static IRegisters Registers(IServiceProvider services) => services.GetRequiredService<IRegisters>();

    private static IWriteOnce<string> Register(IServiceProvider services) => Registers(services).WriteOnce<string>("orders/17/outcome");

    private static IGrainStorage Storage(IServiceProvider services, string name) => services.GetRequiredKeyedService<IGrainStorage>(name);

    private static ILedgerGrain Ledger(IServiceProvider services) =>
        services.GetRequiredService<IGrainFactory>().GetGrain<ILedgerGrain>("ada");

    private static IGrainDirectory Places(IServiceProvider services) => services.GetRequiredKeyedService<IGrainDirectory>(Directory);

    private static string Digits(long number) => number.ToString(CultureInfo.InvariantCulture);
}
