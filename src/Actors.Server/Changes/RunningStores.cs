using System.Collections.Concurrent;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Changes;

/// <summary>The stores that a node runs, by their names: see <see cref="StoreIds"/>.</summary>
internal sealed class RunningStores(TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<string, PaxosNode> _stores = new();

    /// <summary>All of them.</summary>
    public IEnumerable<(string Name, PaxosNode Store)> All => _stores.Select(store => (store.Key, store.Value));

    /// <summary>How many acceptors the registers in each kind of store have that this node runs.</summary>
    public IReadOnlyDictionary<string, int> Acceptors =>
        new SortedDictionary<string, int>(
            _stores.ToDictionary(store => store.Key, store => store.Value.Layout.Quorums.Acceptors),
            StringComparer.Ordinal
        );

    public void Add(string name, PaxosNode store) => _stores[name] = store;

    public void Remove(string name) => _stores.TryRemove(name, out _);

    /// <summary>The running store of a name; null if there is none.</summary>
    public PaxosNode? Find(string name) => _stores.GetValueOrDefault(name);

    /// <summary>The running store of a name.</summary>
    /// <exception cref="BadHttpRequestException">There is none.</exception>
    public PaxosNode Require(string name) =>
        Find(name)
        ?? throw new BadHttpRequestException(
            $"The node is starting or stopping: its store '{name}' is not open. Try again in a few seconds.",
            StatusCodes.Status503ServiceUnavailable
        );

    /// <summary>The running store of a name, as soon as there is one.</summary>
    public async Task<PaxosNode> GetAsync(string name, CancellationToken cancellationToken)
    {
        PaxosNode? store;
        while (!_stores.TryGetValue(name, out store))
            await Task.Delay(Pause, time, cancellationToken);
        return store;
    }

    /// <summary>A part of a store, for a node whose stores are new in the present epoch.</summary>
    /// <param name="asked">The heir's request.</param>
    /// <param name="isVouchedFor">See <see cref="StartEngine.MayBeSource"/>.</param>
    /// <exception cref="BadHttpRequestException">The store is not in that epoch, or does not vote: the caller must not rely on
    /// it.</exception>
    public async Task<StorePage> ReadPageAsync(PageRequest asked, bool isVouchedFor = false)
    {
        var store = Require(asked.Store);
        await store.Epochs.ReachAsync(asked.Epoch);
        // In an earlier epoch it could still vote: what it holds would not be all that counts.
        if (store.Layout.Epoch != asked.Epoch)
            throw new BadHttpRequestException($"Store '{asked.Store}' is in epoch {store.Layout.Epoch}.", StatusCodes.Status409Conflict);
        // A store whose last write failed is read back with the next request, and an idle one gets no other.
        if (store.NotVotingReason is not null)
            await store.HearAsync([]);
        if ((isVouchedFor ? store.ProblemBesideStart : store.NotVotingReason) is { } refusal)
            throw new BadHttpRequestException($"Store '{asked.Store}' does not vote: {refusal}", StatusCodes.Status503ServiceUnavailable);
        var page = store.ReadPage(asked.After is { } after ? new RegisterKey(after) : null, Wire.PageBytesMax);
        if (StoreCleanup.HasDeleted(store.Inspect, asked.Epoch))
            throw new BadHttpRequestException(
                $"All heirs of epoch {asked.Epoch} had finished, so store '{asked.Store}' has deleted what they inherited. The store that "
                    + "asks is an older copy: put the newest one back, or empty its data directory and replace the node.",
                StatusCodes.Status503ServiceUnavailable
            );
        return page with { Registers = [.. page.Registers.Where(register => !NodeKeys.IsOwn(register.Key))] };
    }
}
