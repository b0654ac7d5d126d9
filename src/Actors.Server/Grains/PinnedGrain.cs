using Actors.Server.Node;

namespace Actors.Server.Grains;

/// <summary>A grain that represents the node it is named after. The state is in the node, so a second activation does no harm.</summary>
internal abstract class PinnedGrain(RegisterHost node) : Grain
{
    /// <summary>The node.</summary>
    protected RegisterHost RegisterHost { get; } = node;

    /// <summary>Placement follows the membership, which may be wrong. A grain that answered in another node's name would
    /// vote twice.</summary>
    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (this.GetPrimaryKeyString() != RegisterHost.Name)
            throw new InvalidOperationException(
                $"{GetType().Name} '{this.GetPrimaryKeyString()}' cannot run on node '{RegisterHost.Name}'."
            );
        return Task.CompletedTask;
    }
}
