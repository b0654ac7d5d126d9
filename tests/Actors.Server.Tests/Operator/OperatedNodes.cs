using Actors.ClusterClient.Direct;
using Actors.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests;

/// <summary>An application of three nodes and a guest, with a leader and a schedule.</summary>
public sealed class OperatedNodes : IAsyncLifetime
{
    internal NodeSet Nodes { get; } = new();

    internal LogLines Log { get; } = new();

    public async ValueTask InitializeAsync()
    {
        await Nodes.StartAsync(node =>
            NodeSet.Build(builder =>
            {
                builder.Logging.AddProvider(Log);
                builder.UseOrleans(silo => silo.UseWriteOnce(o => Nodes.Fill(o, node)).WithLongTimeouts());
                builder.Services.AddClusterSingleton<Work>("jobs");
                builder.Services.AddSchedule<Report>("report", "0 0 29 2 *");
            })
        );
        await Nodes.StartGuestAsync("guest", silo => silo.WithLongTimeouts());
    }

    public ValueTask DisposeAsync() => Nodes.DisposeAsync();

    /// <summary>A caller of the operators' endpoints of a node.</summary>
    /// <param name="address">The node's, as it is configured.</param>
    /// <param name="isNamed">Whether it says who it is: ada@laptop.</param>
    internal static HttpClient CallerOf(string address, bool isNamed = true)
    {
        var node = NodeAddress.Parse(address);
        var caller = OperatorClient.At($"{node with { Port = node.Port + 2 }}", new SocketsHttpHandler(), hasTls: false, "ada@laptop").Http;
        if (!isNamed)
            caller.DefaultRequestHeaders.Remove(OperatorClient.Header);
        return caller;
    }

    private sealed class Report : IScheduledJob
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Task.CompletedTask;
    }

    internal sealed class Work : IClusterSingleton
    {
        public Task ExecuteAsync(Leadership term, CancellationToken lost) => Task.Delay(Timeout.Infinite, lost);
    }
}
