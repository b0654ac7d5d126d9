namespace Actors.Log;

/// <summary>Nothing can be purged at present.</summary>
/// <remarks>A type with an alias stays in its assembly. The upgrade tests run earlier releases beside the assemblies that these lack, and
/// Orleans refuses two types with one alias.</remarks>
/// <param name="what">For what it waits.</param>
/// <param name="remedy">What an operator can do.</param>
[GenerateSerializer, Alias("actors.purge-waits-exception")]
internal sealed class PurgeWaitsException(string what, string remedy)
    : Exception($"The ids of cleared states stay on all nodes, because purges wait for {what}.")
{
    /// <summary>Some nodes are down, inherit, or have a store that cannot purge.</summary>
    public static PurgeWaitsException For(IEnumerable<string> nodes) =>
        new(string.Join(", ", nodes), "Start the node. If it is lost, replace or remove it. A store of your own cannot purge.");

    [Id(0)]
    public string Remedy { get; } = remedy;
}
