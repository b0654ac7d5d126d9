using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>A target in memory, for the carts whose keys begin with the name of its feed.</summary>
internal sealed class Mirror(string name) : IStateFeedHandler
{
    private readonly ConcurrentDictionary<string, (int Items, long Version)> _rows = new();

    public string Name => name;

    /// <summary>Its fence; null for a plain target.</summary>
    public long? Version { get; set; }

    public int Lists { get; private set; }

    public Func<StateBatch, Task> Before { get; set; } = _ => Task.CompletedTask;

    /// <summary>That of the last batch.</summary>
    public CancellationToken Token { get; private set; }

    public string Rows => string.Join(' ', _rows.Select(row => $"{row.Key}={row.Value.Items}").Order(StringComparer.Ordinal));

    private static CancellationToken End => TestContext.Current.CancellationToken;

    public void AddTo(ISiloBuilder silo, string keys = "") => silo.Services.AddStateFeed(name, $"cart/{name}-{keys}", _ => this);

    public GrainStateId IdOf(string key) => new(GrainId.Parse($"cart/{name}-{key}"), "state");

    public void Plant(string key) => _rows[key] = (0, 0);

    /// <summary>Writes a cart, or clears it for null.</summary>
    public async Task SetAsync(IServiceProvider silo, string key, int? items, int padding = 0)
    {
        var states = silo.GetRequiredService<IGrainStates>();
        var etag = (await states.FindAsync<CartState>(IdOf(key), End))?.ETag;
        await (
            items is null
                ? states.ClearAsync(IdOf(key), etag!, End)
                : states.WriteAsync(IdOf(key), new Padded(items.Value, new('x', padding)), etag, End)
        );
    }

    public async Task HasAsync(IServiceProvider silo, string rows)
    {
        await silo.GetRequiredService<IStateFeeds>().WaitAsync(name, End).WaitAsync(Hang.OfWait, End);
        Assert.Equal(rows, Rows);
    }

    public async Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        Token = cancellationToken;
        await Before(batch);
        if (Version is not null)
            Version = batch.Version > Version ? batch.Version : throw new InvalidOperationException("The batch is late.");
        foreach (var state in batch.States)
        {
            var key = state.Id.Grain.Key.ToString()[(name.Length + 1)..];
            if (state.IsDeleted)
                _rows.TryRemove(key, out _);
            else
                _rows[key] = (state.Read<CartState>().Items, batch.Version);
        }
    }

    public Task RemoveOlderAsync(long version, CancellationToken cancellationToken)
    {
        foreach (var row in _rows.Where(row => row.Value.Version < version))
            _rows.TryRemove(row);
        Lists++;
        return Task.CompletedTask;
    }

    public Task<long?> GetVersionAsync(CancellationToken cancellationToken) => Task.FromResult(Version);

    internal sealed record Padded(int Items, string Padding);
}
