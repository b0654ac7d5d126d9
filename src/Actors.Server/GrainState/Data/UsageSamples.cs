using System.Text;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.Server.Data;

/// <summary>Takes the samples of one estimate. A page stands for the rows after it, in proportion to their disk space. Rows differ in size,
/// and the files also keep overwritten and deleted rows, so a large range gets a sample in each of several parts.</summary>
internal sealed class UsageSamples(ILogRegisters registers, CancellationToken cancellationToken)
{
    private const int PartsMax = 16;

    // About how many pages all samples so far stand for.
    private double _pages;

    /// <summary>For how many rows each row of a page stands.</summary>
    public static double WeightOf(StorePage sample) => (double)sample.Total / Math.Max(1, sample.Registers.Count);

    public Task<StorePage> ReadAsync(string prefix, RegisterKey? after, RegisterKey? last = null) =>
        registers.ReadRangeAsync(new(RangeKind.Rows, prefix, after, int.MaxValue) { Last = last }, cancellationToken);

    /// <summary>Adds weighted samples of all further rows with a prefix.</summary>
    /// <returns>The key after these rows; null if they fit into a page, or the stores cannot estimate them.</returns>
    public async Task<RegisterKey?> AddAsync(
        string? prefix,
        RegisterKey after,
        Action<IEnumerable<KeyValuePair<RegisterKey, AcceptorState>>, double> add
    )
    {
        if (prefix is null || Encoding.UTF8.GetByteCount(prefix) > SlotKey.LogBytesMax)
            return null;
        var first = await ReadAsync(prefix, after);
        var pages = WeightOf(first);
        if (pages <= 1)
            return null;
        _pages += pages;
        // A small share of the store keeps its single sample, so that the answer is quick with hundreds of groups.
        var splits = pages >= Math.Max(PartsMax, _pages / PartsMax);
        foreach (var sample in splits ? await ReadPartsAsync(prefix, after) : [first])
            add(sample.Registers, Math.Max(1, WeightOf(sample)));
        return RangeRequest.Past(prefix);
    }

    private async Task<StorePage[]> ReadPartsAsync(string prefix, RegisterKey after)
    {
        // Each node contributes its own splits.
        var splits = (await registers.ReadRangeAsync(new(RangeKind.Splits, prefix, after, PartsMax), cancellationToken)).Registers;
        RegisterKey?[] bounds = [after, .. splits.Chunk(1 + splits.Count / PartsMax).Select(some => some[0].Key), null];
        return await Task.WhenAll(bounds.Zip(bounds.Skip(1), (before, last) => ReadAsync(prefix, before, last)));
    }
}
