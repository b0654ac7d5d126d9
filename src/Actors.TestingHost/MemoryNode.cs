namespace Actors.Testing;

/// <summary>A node of a <see cref="MemoryCluster"/>. It keeps its name, ports, disk and fault when its silo ends.</summary>
public sealed class MemoryNode
{
    private volatile RegisterFault? _fault;

    internal MemoryNode(string name) => Name = name;

    /// <summary>The name of the node, which is also the <c>SiloOptions.SiloName</c> of its silo.</summary>
    public string Name { get; }

    /// <summary>The disk of the application's registers. If it fails, the node does not vote, and stays a member of the cluster.</summary>
    public MemoryDisk Disk { get; } = new();

    /// <summary>The fault between the registers and their callers in this node's silo. Default: null, which is
    /// <see cref="MemoryCluster.Fault"/>.</summary>
    public RegisterFault? Fault
    {
        get => _fault;
        set => _fault = value;
    }

    internal MemoryDisk MembershipDisk { get; } = new();

    internal ReservedPorts Ports { get; } = new();
}
