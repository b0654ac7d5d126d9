using Actors.Bench.Systems;

namespace Actors.Bench.Places;

/// <summary>A system with a server in each place. Its callers are processes there.</summary>
internal sealed class PlacedSystem(IPlacedSystem system, DelayedNetwork network) : IServers
{
    public string Name => system.Name;

    public IReadOnlyList<ServerSpec> Servers(string directory) =>
        [.. system.Servers(directory).Select((server, place) => network[place].Around(server))];
}
