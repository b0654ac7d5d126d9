using System.Globalization;

namespace Actors.Journaling;

/// <summary>
/// Orleans notes with each shard of durable jobs its owner, and the version of the membership that the owner knew. A silo that finds a
/// later version than its own waits for it, and runs no other shard meanwhile. A restored cluster counts its versions from the beginning,
/// so it would wait permanently. Therefore a shard has no owner if its version is one that this cluster has not had.
/// </summary>
/// <param name="membership">What this silo knows of the membership.</param>
/// <param name="table">Has the latest version.</param>
internal sealed class ShardOwners(IClusterMembershipService membership, IMembershipTable table)
{
    /// <summary>The property of a shard's journal that names its owner.</summary>
    public const string Owner = "DurableJobsOwner";

    private const string Version = "DurableJobsMembershipVersion";

    /// <summary>The entry of a journal without what another cluster has noted of its owner.</summary>
    public async Task<JournalEntry> InThisClusterAsync(JournalEntry entry, CancellationToken cancellationToken)
    {
        var isForeign =
            long.TryParse(entry.Properties.GetValueOrDefault(Version), CultureInfo.InvariantCulture, out var version)
            && version > membership.CurrentSnapshot.Version.Value
            // This silo may only be behind, and would take the shard from a silo that has just joined.
            && version > (await table.ReadAllAsync(cancellationToken).ConfigureAwait(false)).Version.Version;
        return isForeign
            ? entry with
            {
                Properties = entry.Properties.Where(each => each.Key is not (Owner or Version)).ToDictionary(),
            }
            : entry;
    }
}
