using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>Grain states whose last change had nothing to do, and so has left a seal.</summary>
internal static class StoredSeals
{
    private static readonly GrainId s_grain = GrainId.Create("cart", "sealed");

    public static IEnumerable<StoredThing> Things =>
        [
            new("grain state that is absent and sealed", "absent", ClearAsync, services => FindAsync(services, "absent")) { Since = "0.8" },
            new("grain state before a seal", "kept", WriteTwiceAsync, services => FindAsync(services, "same")) { Since = "0.8" },
        ];

    private static Task ClearAsync(IServiceProvider services) =>
        Storage(services).ClearStateAsync("absent", s_grain, new GrainState<List<string>>());

    private static async Task WriteTwiceAsync(IServiceProvider services)
    {
        var (states, id) = (services.GetRequiredService<IGrainStates>(), new GrainStateId(s_grain, "same"));
        List<string> same = ["kept"];
        await states.WriteAsync(id, same, await states.WriteAsync(id, same, etag: null));
    }

    private static async Task<string?> FindAsync(IServiceProvider services, string name)
    {
        var state = new GrainState<List<string>>();
        await Storage(services).ReadStateAsync(name, s_grain, state);
        return state.RecordExists ? state.State![0] : "absent";
    }

    private static IGrainStorage Storage(IServiceProvider services) => services.GetRequiredKeyedService<IGrainStorage>("Default");
}
