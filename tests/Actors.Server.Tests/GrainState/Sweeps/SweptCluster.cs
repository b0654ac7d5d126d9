using System.Collections.Concurrent;
using System.Text;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Actors.Server.Sweeps;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>Three nodes with <c>AddWriteOnce</c> alone. Each has a clock of its own.</summary>
public sealed class SweptCluster : IAsyncLifetime
{
    public const string Kept = "kept",
        Expiring = "sessions";

    public static readonly TimeSpan ExpireAfter = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, WrongClock> _clocks = new();

    public SiloCluster Silos { get; private set; } = null!;

    /// <summary>While it is set, it tells the time of each node in place of its clock.</summary>
    internal Func<string, DateTimeOffset>? Told { get; set; }

    /// <summary>The pages of their stores that the nodes have sent to each other.</summary>
    internal ConcurrentQueue<byte[]> Pages { get; } = new();

    /// <summary>While it is set, a node answers a request for a page only when this ends. It gets the node's name.</summary>
    internal Func<string, Task>? BeforePage { get; set; }

    public async ValueTask InitializeAsync() =>
        Silos = await SiloCluster.StartAsync(
            configure: options => options.SweepInterval = TimeSpan.FromDays(1),
            silo: silo =>
                silo.AddWriteOnceGrainStorage(Kept)
                    .AddWriteOnceGrainStorage(Expiring, options => options.ExpireAfter = ExpireAfter)
                    .AddIncomingGrainCallFilter(NotePageAsync)
                    .Services.AddSingleton<TimeOfDay>(services =>
                        () => TimeAt(services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName)
                    )
        );

    public ValueTask DisposeAsync() => Silos.DisposeAsync();

    internal WrongClock Clock(string node) => _clocks.GetOrAdd(node, _ => new(TimeSpan.Zero));

    internal T Get<T>(string node = "n1")
        where T : notnull => Silos.Services(node).GetRequiredService<T>();

    /// <summary>An activation on the first node that has written some versions of a state.</summary>
    internal async Task<Activation> WriteAsync(string storage, string key, params IEnumerable<string> versions)
    {
        var activation = new Activation(Silos.Services("n1").GetRequiredKeyedService<IGrainStorage>(storage), storage, key);
        await activation.ReadAsync();
        foreach (var version in versions)
            await activation.WriteAsync(version);
        return activation;
    }

    /// <summary>Whether a row of a node, or of any, has a text.</summary>
    internal bool Holds(string text, string? node = null) =>
        Silos
            .Disks.Where(disk => disk.Key == (node ?? disk.Key))
            .SelectMany(disk => disk.Value.Durable.Values)
            .Any(row => row.Held?.Value.Bytes.Span.IndexOf(Encoding.UTF8.GetBytes(text)) >= 0);

    /// <summary>The slots of a log that any node holds.</summary>
    internal long[] SlotsOf(string log) =>
        [
            .. Silos
                .Disks.Values.SelectMany(disk => disk.Durable)
                .Select(row => SlotKey.TryParse(row.Key, out var slot) && slot.Log == log && row.Value.Held is not null ? slot.Slot : -1)
                .Where(slot => slot >= 0)
                .Distinct()
                .Order(),
        ];

    private DateTimeOffset TimeAt(string node) => Told?.Invoke(node) ?? Clock(node).GetUtcNow();

    private async Task NotePageAsync(IIncomingGrainCallContext call)
    {
        if (call.MethodName == "ReadRangeAsync" && BeforePage is { } wait)
            await wait($"{call.TargetId.Key}");
        await call.Invoke();
        if (call.Result is (byte[] page, bool _))
            Pages.Enqueue(page);
    }

    /// <summary>Uses a storage as a grain does.</summary>
    internal sealed class Activation(IGrainStorage storage, string name, string key, string type = "swept")
    {
        private readonly GrainState<Wishes> _state = new(new());

        public GrainStateId Id { get; } = new(GrainId.Create(type, key), "state", name);

        public string Log => GrainLogNames.Of(Id);

        /// <summary>What a new activation reads; null if there is no state.</summary>
        public Task<string?> StoredAsync() => new Activation(storage, name, key, type).ReadAsync();

        public async Task<string?> ReadAsync()
        {
            await storage.ReadStateAsync(Id.State, Id.Grain, _state);
            return _state.RecordExists ? _state.State!.Note : null;
        }

        public Task WriteAsync(string note)
        {
            _state.State!.Note = note;
            return storage.WriteStateAsync(Id.State, Id.Grain, _state);
        }

        public Task ClearAsync() => storage.ClearStateAsync(Id.State, Id.Grain, _state);
    }
}

/// <summary>The tests that share the nodes. They leave all of them running, with clocks that agree.</summary>
[CollectionDefinition]
public sealed class OnSweptCluster : ICollectionFixture<SweptCluster>;
