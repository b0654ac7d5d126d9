using System.Reflection;
using Actors.ClusterClient.Orleans10;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Placement;

namespace Actors.Streaming.Orleans10;

/// <summary>Keeps the grains of streams off silos that lack their provider. There, a subscriber refuses its events, or Orleans drops
/// them.</summary>
/// <param name="services">Those of the silo. The balancers need the call filters, so they are looked up later.</param>
internal sealed class SubscriberPlacement(IServiceProvider services, TimeProvider time)
{
    private const int MovesMax = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private static readonly Type Locator = typeof(Silo).Assembly.GetType(
        "Orleans.Runtime.GrainDirectory.GrainLocator",
        throwOnError: true
    )!;

    private static readonly MethodInfo Lookup = Internals.MethodOf(Locator, "Lookup", typeof(GrainId));

    /// <summary>Makes a call. If it activates its grain, it does so on a silo that has the provider.</summary>
    /// <param name="provider">The stream provider.</param>
    /// <param name="mayMove">Whether to move an activation that another caller has made on the wrong silo.</param>
    public Task InvokeAsync(IOutgoingGrainCallContext context, string provider, bool mayMove) =>
        services.GetKeyedService<QueueBalancer>(provider) is { } silos && silos.FindSiloFor(context.TargetId) is { } silo
            ? InvokeAtAsync(context, silo, mayMove ? silos : null)
            : context.Invoke();

    private async Task InvokeAtAsync(IOutgoingGrainCallContext context, SiloAddress silo, QueueBalancer? silos)
    {
        RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
        if (silos is not null)
            await MoveAsync(context.TargetId, silo, silos).ConfigureAwait(true);
        await context.Invoke().ConfigureAwait(false);
    }

    private async Task MoveAsync(GrainId grain, SiloAddress target, QueueBalancer silos)
    {
        for (var moves = 0; await FindAsync(grain).ConfigureAwait(true) is { SiloAddress: { } silo } && silos.Lacks(silo); moves++)
        {
            if (moves == MovesMax)
                throw new InvalidOperationException(
                    $"Subscriber {grain} runs on silo {silo}, which lacks the stream provider, and does not move. Add the provider there."
                );
            await GrainMoves.MoveAsync(services.GetRequiredService<IGrainFactory>().GetGrain(grain), target).ConfigureAwait(true);
            await Task.Delay(Pause, time).ConfigureAwait(true);
        }
    }

    private ValueTask<GrainAddress?> FindAsync(GrainId grain) =>
        Lookup.Call<ValueTask<GrainAddress?>>(services.GetRequiredService(Locator), grain);
}
