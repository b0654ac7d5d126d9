using Aspire.Hosting.ApplicationModel;

namespace Aspire.Hosting;

/// <summary>The silos of one cluster of write-once registers: an application as <see cref="Nodes"/>, or as <see cref="Guests"/> beside
/// <see cref="Servers"/>.</summary>
public sealed class WriteOnceCluster
{
    internal WriteOnceCluster(string name, IReadOnlyDictionary<string, string> addresses) => (Name, Addresses) = (name, addresses);

    /// <summary>The name of the cluster, which is its <c>ClusterId</c> and <c>ServiceId</c> too.</summary>
    public string Name { get; }

    /// <summary>The nodes that run the application; empty if the cluster has <see cref="Servers"/>. Configure them as any project:
    /// <c>foreach (var node in shop.Nodes) node.WithReference(mail);</c></summary>
    public IReadOnlyList<IResourceBuilder<ProjectResource>> Nodes { get; internal set; } = [];

    /// <summary>The nodes that run <c>actors-node</c>; empty if the application runs on the <see cref="Nodes"/>.</summary>
    public IReadOnlyList<IResourceBuilder<ExecutableResource>> Servers { get; internal set; } = [];

    /// <summary>The silos that run the application beside the <see cref="Servers"/>; empty without these. Configure them as any
    /// project.</summary>
    public IReadOnlyList<IResourceBuilder<ProjectResource>> Guests { get; internal set; } = [];

    /// <summary>The host and port of each node, by its name in the cluster.</summary>
    internal IReadOnlyDictionary<string, string> Addresses { get; }
}
