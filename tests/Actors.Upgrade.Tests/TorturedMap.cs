using Actors.Torture.Maps;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;

namespace Actors.Upgrade.Tests;

/// <summary>Runs the load of <c>client torture-map</c> in a silo, for <c>tests/chaos/map</c>.</summary>
internal static class TorturedMap
{
    public static void Map(IEndpointRouteBuilder app) => app.MapPost("/map/torture", RunAsync);

    private static async Task RunAsync(string history, int seconds, IRegisters registers)
    {
        using var over = new CancellationTokenSource(TimeSpan.FromSeconds(seconds));
        await new MapTorture(registers, Path.GetFileNameWithoutExtension(history), history, TimeProvider.System).RunAsync(over.Token);
    }
}
