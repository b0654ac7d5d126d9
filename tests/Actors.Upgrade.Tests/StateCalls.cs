using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Upgrade.Tests;

/// <summary>The part of <see cref="UpgradeNode"/> that writes, finds and clears single states.</summary>
internal static class StateCalls
{
    public static void Map(IEndpointRouteBuilder app)
    {
        var state = app.MapGroup("/states/{storage}/{key}");
        state.MapPut("/{value}", (string storage, string key, string value) =>
            Open(storage).WriteStateAsync("state", IdOf(key), new GrainState<List<string>>([value]))
        );
        state.MapGet("", async (string storage, string key) => (await ReadAsync(storage, key)).RecordExists);
        state.MapDelete("", async (string storage, string key) =>
            await Open(storage).ClearStateAsync("state", IdOf(key), await ReadAsync(storage, key))
        );

        IGrainStorage Open(string storage) => app.ServiceProvider.GetRequiredKeyedService<IGrainStorage>(storage);

        async Task<GrainState<List<string>>> ReadAsync(string storage, string key)
        {
            var found = new GrainState<List<string>>([]);
            await Open(storage).ReadStateAsync("state", IdOf(key), found);
            return found;
        }
    }

    private static GrainId IdOf(string key) => GrainId.Create("session", key);
}
