using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>A grain state with a value that System.Text.Json writes.</summary>
internal static class StoredDocument
{
    private const string Name = "documents",
        Json = """{"price":19.90,"tags":["tea",null]}""";

    private static readonly GrainId s_grain = GrainId.Create("document", "ada");

    public static StoredThing Thing { get; } = new("grain state of another library", Json, WriteAsync, FindAsync) { Since = "0.7" };

    public static void Configure(ISiloBuilder silo) =>
        silo.AddWriteOnceGrainStorage(Name, options => options.SystemTextJsonTypes.Add(typeof(JsonElement)));

    private static Task WriteAsync(IServiceProvider services) =>
        Storage(services).WriteStateAsync("state", s_grain, new GrainState<List<JsonElement>>([JsonElement.Parse(Json)]));

    private static async Task<string?> FindAsync(IServiceProvider services)
    {
        var state = new GrainState<List<JsonElement>>([]);
        await Storage(services).ReadStateAsync("state", s_grain, state);
        return string.Concat(state.State!);
    }

    private static IGrainStorage Storage(IServiceProvider services) => services.GetRequiredKeyedService<IGrainStorage>(Name);
}
