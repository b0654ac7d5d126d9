using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Keeps a client connected to all gateways that it knows.</summary>
/// <remarks>Silos reach a client only over connections that it has opened. Orleans opens them at the start and when it sends, so a client
/// that only listens has none left after a rolling restart. The silos then remove its subscriptions. Orleans has no public way to
/// connect.</remarks>
internal sealed class GatewayConnections(IServiceProvider services) : ClientLoop(services.GetRequiredService<ILogger<GatewayConnections>>())
{
    /// <summary>Orleans logs each attempt that fails. So they become rarer, down to one in this many rounds.</summary>
    private const int RoundsBetweenMax = 32;

    private static readonly TimeSpan Round = TimeSpan.FromSeconds(1);

    protected override async Task RunAsync(CancellationToken stopping)
    {
        var orleans = typeof(IClusterClient).Assembly;
        if (
            orleans.GetType("Orleans.Messaging.GatewayManager")?.GetField("knownGateways", BindingFlags.Instance | BindingFlags.NonPublic)
                is not { } known
            || orleans.GetType("Orleans.Runtime.Messaging.ConnectionManager")?.GetMethod("GetConnection", [typeof(SiloAddress)])
                is not { } connect
            || connect.ReturnType.GetMethod(nameof(ValueTask.AsTask)) is not { } asTask
        )
            // The check at the start has warned of it.
            return;
        var (gateways, connections) = (
            services.GetRequiredService(known.DeclaringType!),
            services.GetRequiredService(connect.DeclaringType!)
        );
        var attempts = new Dictionary<SiloAddress, Attempt>();
        while (true)
        {
            await Task.Delay(Round, services.OwnClock(), stopping).ConfigureAwait(false);
            // Without any connection, the client is deaf: then it tries in each round.
            var isDeaf = !attempts.Values.Any(static attempt => attempt.Connecting.IsCompletedSuccessfully);
            attempts = ((IEnumerable<SiloAddress>)known.GetValue(gateways)!)
                .Select(static gateway => SiloAddress.New(gateway.Endpoint, 0))
                .Distinct()
                .ToDictionary(gateway => gateway, gateway => Next(attempts.GetValueOrDefault(gateway), isDeaf, () => Connect(gateway)));
        }

        Task Connect(SiloAddress gateway) => (Task)asTask.Invoke(connect.Invoke(connections, [gateway]), null)!;
    }

    private static Attempt Next(Attempt? last, bool isDeaf, Func<Task> connect)
    {
        if (last is { Connecting.IsCompleted: false })
            return last;
        var failing = last is { Connecting.IsCompletedSuccessfully: false } ? last.FailingRounds + 1 : 0;
        if (failing > 0 && !isDeaf && !int.IsPow2(failing) && failing % RoundsBetweenMax != 0)
            return last! with { FailingRounds = failing };
        var connecting = connect();
        connecting.Ignore();
        return new(connecting, failing);
    }

    private sealed record Attempt(Task Connecting, int FailingRounds);
}

internal static class GatewayConnectionsExtensions
{
    /// <summary>Adds <see cref="GatewayConnections"/> to a client once.</summary>
    public static void StayConnected(this IClientBuilder client)
    {
        client.Services.TryAddEnumerable(ServiceDescriptor.Singleton<ILifecycleParticipant<IClusterClientLifecycle>, GatewayConnections>());
        OrleansCheck.Add(client.Services, Reliances.OfClient);
    }
}
