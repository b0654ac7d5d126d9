using Actors.Infrastructure;
using Actors.Log.GrainStorage;
using Actors.Protocol.Register;
using Actors.Server.Data;
using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Sweeps;

/// <summary>Finds the cleared logs that all running silos can do without. A moving storage marks its own tombstones, but others are older,
/// or were written by a silo that knows of no move. Guests may be of several kinds, so only a silo with the grain's class counts.</summary>
/// <param name="host">The node that runs the sweep.</param>
/// <param name="silos">The nodes and guests that run.</param>
/// <param name="manifests">Their grain classes.</param>
/// <param name="grains">Asks them.</param>
internal sealed class PurgeConsent(RegisterHost host, LiveNodes silos, IClusterManifestProvider manifests, IGrainFactory grains)
{
    /// <summary>How many names that were too long for a key are read at a time.</summary>
    private const int ReadsMax = 64;

    public static PurgeWaitsException WaitForClass(GrainType type) =>
        new(
            $"a silo with the grain class '{type}'",
            "Start such a silo: no other knows whether the storage has MoveFrom. "
                + $"If the class is gone, add an empty one: [GrainType(\"{type}\")] class Gone : Grain, IGrain;"
        );

    /// <returns>The logs that may be purged, and the grain types for which no running silo can answer.</returns>
    /// <exception cref="PurgeWaitsException">A silo allows no purges.</exception>
    public async Task<(List<string> Allowed, List<GrainType> Classless)> AskAsync(
        GrainLogs logs,
        List<string> names,
        CancellationToken cancellationToken
    )
    {
        if (names.Count == 0)
            return (names, []);
        string[] asked = [.. silos.Names];
        var moving = await MovingAsync(asked).WaitAsync(cancellationToken);
        var mayHaveGuests = await MayHaveGuestsAsync(logs);
        if (moving.Count == 0 && !mayHaveGuests)
            return (names, []);
        var (allowed, classless) = (new List<string>(), new List<GrainType>());
        var states = await IdentifyAsync(logs, names, cancellationToken);
        foreach (var type in states.Where(state => !moving.Contains(state.Id.Storage)).GroupBy(state => state.Id.Grain.Type))
            if (!mayHaveGuests || silos.With(type.Key, manifests.Current).Exists(silo => asked.Contains(silo.Name)))
                allowed.AddRange(type.Select(state => state.Log));
            else
                classless.Add(type.Key);
        return (allowed, classless);
    }

    private static async Task<List<(string Log, GrainStateId Id)>> IdentifyAsync(
        GrainLogs logs,
        List<string> names,
        CancellationToken cancellationToken
    )
    {
        var states = new List<(string, GrainStateId)>();
        foreach (var some in names.Chunk(ReadsMax))
        {
            var ids = await Task.WhenAll(some.Select(async name => GrainLogNames.Parse(name) ?? await logs.FindNameAsync(name)))
                .WaitAsync(cancellationToken);
            foreach (var (name, found) in some.Zip(ids))
                if (found is { } id)
                    states.Add((name, id));
        }
        return states;
    }

    /// <summary>The storages that have <c>MoveFrom</c> on any of these silos.</summary>
    private async Task<HashSet<string>> MovingAsync(string[] asked)
    {
        var terms = await Task.WhenAll(asked.Select(silo => grains.GetGrain<IDataGrain>(silo).GetPurgeTermsAsync()));
        if (Array.FindIndex(terms, silo => !silo.Allows) is >= 0 and var wrapped)
            throw new PurgeWaitsException(
                $"the application's wrapper of {nameof(IRegisters)} on {asked[wrapped]}",
                $"Implement {nameof(ILogRegisters)}.{nameof(ILogRegisters.AllowsPurges)} in the wrapper."
            );
        return [.. terms.SelectMany(silo => silo.Moving)];
    }

    /// <summary>The table of a restored cluster lacks the guests of the old one.</summary>
    private async Task<bool> MayHaveGuestsAsync(GrainLogs logs) =>
        silos.Listed.Except(host.Nodes).Any() || await logs.Of(PurgeList.Log).ReadRestoreMarkAsync() is not null;
}
