using System.Buffers.Binary;
using System.Collections;
using System.Security.Cryptography;
using System.Text;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Versions;

/// <summary>
/// Proves that a state was never purged, without keeping the ids of purged states. Each grain type has a Bloom filter with one hash
/// function, stored like a grain's state. So the purges of one type leave no doubt about another.
/// </summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
/// <param name="any">Any log of the cluster.</param>
internal sealed class PurgeFilter(LogLife any)
{
    private const string Prefix = "system/purged/";
    private const int Bits = 1 << 16;

    /// <summary>Its only slot has 1 if the filters have all purges of the cluster, and 0 if the cluster keeps no filters.</summary>
    private LogLife Coverage => any.Of(Prefix + "complete");

    /// <summary>Adds logs of states. Call it before each purge, also with no logs.</summary>
    /// <param name="logs">Their names.</param>
    /// <param name="canBegin">Whether the cluster has purged nothing yet, and no release without filters can purge in it any more. The
    /// cluster's first call decides permanently.</param>
    public async Task AddAsync(IReadOnlyCollection<string> logs, bool canBegin)
    {
        if (await IsRestoredAsync().ConfigureAwait(false))
            return;
        var coverage = new Proposal(ProposalId.New(), new(new[] { Convert.ToByte(canBegin) }, "application/octet-stream"));
        if (!IsComplete(await Coverage.DecideAsync(0, coverage).ConfigureAwait(false)))
            return;
        foreach (var type in logs.Where(log => ReminderLogNames.Around(log) is null).GroupBy(FilterOf, BitOf))
            await SetAsync(type.Key, [.. type]).ConfigureAwait(false);
    }

    /// <summary>Whether it is certain that a log had no life before the one that the caller has read.</summary>
    public async Task<bool> IsFirstAsync(LogLife life)
    {
        if (await IsRestoredAsync().ConfigureAwait(false))
            return false;
        return life.Generation == 0
            || (
                IsComplete(await Coverage.ReadAsync(0).ConfigureAwait(false))
                && !(await ReadAsync(FilterOf(life.Name)).ConfigureAwait(false)).Filter[BitOf(life.Name)]
            );
    }

    private static bool IsComplete(Proposal? coverage) => coverage is { Value.Bytes.Span: [1] };

    /// <summary>Hashed names show no type, and share one filter.</summary>
    private static string FilterOf(string log) => Prefix + Convert.ToHexStringLower(HashOf($"{GrainLogNames.Parse(log)?.Grain.Type}")[..4]);

    private static int BitOf(string log) => BinaryPrimitives.ReadUInt16BigEndian(HashOf(log));

    private static byte[] HashOf(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));

    /// <summary>The filters of a backup lack what the old cluster has erased afterwards.</summary>
    private async Task<bool> IsRestoredAsync() => await Coverage.ReadRestoreMarkAsync().ConfigureAwait(false) is not null;

    private async Task<(StatePosition Position, BitArray Filter)> ReadAsync(string name)
    {
        var log = new StateLog(null, any.Of(name), keepsName: false);
        var (version, bytes) = await log.LoadAsync(await log.FindAsync(0).ConfigureAwait(false)).ConfigureAwait(false);
        return (log.PositionAt(version, version.ETag), bytes is { } stored ? new(stored.ToArray()) : new(Bits));
    }

    private async Task SetAsync(string name, List<int> bits)
    {
        while (await ReadAsync(name).ConfigureAwait(false) is var (position, filter) && !bits.TrueForAll(filter.Get))
        {
            bits.ForEach(bit => filter[bit] = true);
            var bytes = new byte[Bits / 8];
            filter.CopyTo(bytes, 0);
            try
            {
                await position.Log.WriteAsync(position, bytes).ConfigureAwait(false);
                return;
            }
            catch (InconsistentStateException)
            {
                // Another node purges too.
            }
        }
    }
}
