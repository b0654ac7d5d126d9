using Actors.Log.Locks;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Scheduling;

/// <summary>The nodes of the cluster, whose clocks say what is due.</summary>
internal interface IClockNodes
{
    /// <summary>The name of this silo or client.</summary>
    string Own { get; }

    /// <summary>All nodes. None if this is no node, or does not run: then its clock does not count.</summary>
    IReadOnlyList<string> All { get; }

    /// <summary>Those that are up, as far as this one knows.</summary>
    IReadOnlyList<string> Up { get; }
}

/// <summary>The nodes as a silo knows them. A client has no part in them.</summary>
internal sealed class ClockNodes(IServiceProvider services) : IClockNodes
{
    private readonly RegisterHost? _silo = services.GetService<RegisterHost>();

    public string Own => field ??= _silo?.Name ?? new LockOptions().Owner;

    public IReadOnlyList<string> All => _silo?.Nodes ?? [];

    public IReadOnlyList<string> Up => [.. services.GetService<LiveNodes>()?.Names ?? []];
}
