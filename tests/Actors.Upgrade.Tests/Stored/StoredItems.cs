using Actors.Log.KeyValues;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>Items of a map that expire: one has, one is about to, and one has years left.</summary>
internal static class StoredItems
{
    public static StoredThing Thing { get; } = new("items that expire", "late 3650.00:00:00", WriteAsync, FindAsync) { Since = "0.4" };

    private static async Task WriteAsync(IServiceProvider services)
    {
        await using var map = Open(services);
        await map.SetAsync("gone", [1], expiresAfter: TimeSpan.FromSeconds(1));
        await ExpiresAsync(map, "gone");
        await map.TransactAsync(both =>
            both.Set("late", [2], expiresAfter: TimeSpan.FromDays(3650)).Set("soon", [3], expiresAfter: TimeSpan.FromSeconds(1))
        );
    }

    private static async Task<string?> FindAsync(IServiceProvider services)
    {
        await using var map = Open(services);
        await ExpiresAsync(map, "soon");
        return string.Join(", ", (await map.ListPageAsync()).Items.Select(each => $"{each.Key} {each.Item.ExpiresAfter}"));
    }

    private static Task ExpiresAsync(KeyValueMap map, string key) =>
        Eventually.IsAsync($"'{key}' has expired", async () => await map.GetAsync(key) is null);

    private static KeyValueMap Open(IServiceProvider services) => new(services.GetRequiredService<IRegisters>(), "expiring");
}
