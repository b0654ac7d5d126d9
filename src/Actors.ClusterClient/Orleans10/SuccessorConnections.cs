using System.Collections;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Keeps Orleans from closing the connection to a silo that has restarted at the address of a crashed one.</summary>
/// <remarks>A message for the crashed silo opens a connection to its successor. Orleans lists that under both silos, and sends the calls of
/// the successor over it too. It closes all that it lists under a silo 10 s after that is declared dead. The calls in flight then get no
/// answer until they time out.</remarks>
internal sealed class SuccessorConnections(IServiceProvider services) : ILifecycleParticipant<ISiloLifecycle>, ISiloStatusListener
{
    /// <summary>Orleans does not connect to a dead silo, but an earlier attempt may take this long: 5 s, and so half the time until
    /// Orleans closes the connections.</summary>
    private static readonly TimeSpan Connecting = ConnectionOptions.DEFAULT_OPENCONNECTION_TIMEOUT;

    private static readonly Type? Manager = typeof(IClusterClient).Assembly.GetType("Orleans.Runtime.Messaging.ConnectionManager");
    private static readonly FieldInfo? Entries = Manager?.GetField("connections", BindingFlags.Instance | BindingFlags.NonPublic);
    private static readonly PropertyInfo? Listed = Manager
        ?.GetNestedType("ConnectionEntry", BindingFlags.NonPublic)
        ?.GetProperty("Connections");
    private static readonly MethodInfo? Unlist = Manager?.GetMethod("OnConnectionTerminated");
    private static readonly PropertyInfo? Remote = typeof(Silo)
        .Assembly.GetType("Orleans.Runtime.Messaging.SiloConnection")
        ?.GetProperty("RemoteSiloAddress");

    /// <summary>Adds it to a silo once.</summary>
    public static void Add(IServiceCollection services) =>
        services.TryAddEnumerable(ServiceDescriptor.Singleton<ILifecycleParticipant<ISiloLifecycle>, SuccessorConnections>());

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe<SuccessorConnections>(ServiceLifecycleStage.RuntimeInitialize, _ =>
            Task.FromResult(services.GetRequiredService<ISiloStatusOracle>().SubscribeToSiloStatusEvents(this))
        );

    public void SiloStatusChangeNotification(SiloAddress updatedSilo, SiloStatus status)
    {
        if (status == SiloStatus.Dead)
            SpareAsync(updatedSilo).Ignore();
    }

    private async Task SpareAsync(SiloAddress dead)
    {
        // The check at the start has warned of one that is missing.
        if (Entries is null || Listed is null || Unlist is null || Remote is null)
            return;
        var manager = services.GetRequiredService(Manager!);
        await Task.Delay(Connecting).ConfigureAwait(false);
        if (((IDictionary)Entries.GetValue(manager)!)[dead] is not { } entry)
            return;
        foreach (var connection in (IEnumerable)Listed.GetValue(entry)!)
            if (!dead.Equals(Remote.GetValue(connection)))
                Unlist.Invoke(manager, [dead, connection, null]);
    }
}
