namespace Actors.Bench.Systems;

/// <summary>Three server processes on this machine.</summary>
internal interface IServers
{
    /// <summary>What results and messages call them.</summary>
    string Name { get; }

    /// <summary>How to start them, with their data and logs below a directory.</summary>
    IReadOnlyList<ServerSpec> Servers(string directory);
}
