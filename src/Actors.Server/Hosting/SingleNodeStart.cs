using Actors.Protocol.Node.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Hosting;

/// <summary>Logs at the start of a cluster of one where its data is, and what it does not survive.</summary>
/// <param name="services">The filter of the log depends on this class, so it takes its options and its logger only when needed.</param>
internal sealed partial class SingleNodeStart(IServiceProvider services) : ILifecycleParticipant<ISiloLifecycle>
{
    private volatile bool _hasSilo;

    /// <summary>Whether Orleans is still constructing the silo of a cluster of one.</summary>
    public bool IsConstructing => !_hasSilo && Node is not null;

    /// <summary>The name of the only node; null in a larger cluster, and in a guest.</summary>
    private string? Node =>
        services.GetRequiredService<IOptions<WriteOnceOptions>>().Value is { Votes: true, Acceptors: 1, Nodes: [var node] } ? node : null;

    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<SingleNodeStart>();
        services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(static services => services.GetRequiredService<SingleNodeStart>());
    }

    public void Participate(ISiloLifecycle lifecycle)
    {
        _hasSilo = true;
        if (Node is not { } node)
            return;
        var directory = services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value.DataDirectory;
        lifecycle.Subscribe(nameof(SingleNodeStart), ServiceLifecycleStage.Active, _ =>
        {
            var place = Directory.Exists(directory) ? Path.GetFullPath(directory) : "its store";
            LogSingle(services.GetRequiredService<ILogger<SingleNodeStart>>(), node, place);
            return Task.CompletedTask;
        });
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Node {Node} is a cluster of one, with its data in {Place}. " + SingleNode.Limits
    )]
    private static partial void LogSingle(ILogger logger, string node, string place);
}
