using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Declarations;
using Actors.Protocol.Register;
using Actors.Server.Census;
using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Sweeps;

/// <summary>Finds the cleared logs that all silos can do without. A moving storage marks its own tombstones, but others are older, or were
/// written by a silo that knows of no move.</summary>
/// <param name="host">The node that runs the sweep.</param>
/// <param name="members">The rows of the membership.</param>
/// <param name="census">The silos that count.</param>
/// <param name="store">Their roster.</param>
internal sealed class PurgeConsent(RegisterHost host, LiveNodes members, SiloCensus census, RosterStore store)
{
    /// <summary>How many names that were too long for a key are read at a time.</summary>
    private const int ReadsMax = 64;

    public static PurgeWaitsException WaitForClass(string type) =>
        new(
            $"a silo with the grain class '{type}'",
            "Start such a silo: no other knows whether the storage has MoveFrom. "
                + $"If the class is gone, add an empty one: [GrainType(\"{type}\")] class Gone : Grain, IGrain;"
        );

    public static PurgeWaitsException WaitForConversion(ReminderLogNames table) =>
        new(
            $"the conversion of '{table.Table}' to rows",
            "Let a silo with UseWriteOnceReminders run until it has logged the conversion's end."
        );

    /// <summary>Whether the rows of removed reminders may be purged.</summary>
    /// <exception cref="PurgeWaitsException">A silo allows no purges, or has not said so.</exception>
    public async Task<bool> AllowsAsync(GrainLogs logs, ReminderLogNames table, CancellationToken cancellationToken)
    {
        RequireConsent(await census.TakeAsync(cancellationToken));
        return await logs.Of(table.Stages).ReadAsync(ReminderStages.Erased).WaitAsync(cancellationToken) is not null;
    }

    /// <returns>The logs that may be purged, and the grain types for which no silo has ever answered.</returns>
    /// <exception cref="PurgeWaitsException">A silo allows no purges, or has not said so.</exception>
    public async Task<(List<string> Allowed, List<string> Classless)> AskAsync(
        GrainLogs logs,
        List<string> names,
        CancellationToken cancellationToken
    )
    {
        if (names.Count == 0)
            return (names, []);
        var silos = await census.TakeAsync(cancellationToken);
        RequireConsent(silos);
        var moving = silos.Running.SelectMany(silo => silo.Declaration?.MovingStorages() ?? []).ToHashSet();
        var mayHaveGuests = await MayHaveGuestsAsync(logs);
        if (moving.Count == 0 && silos.Roster.Moves.Count == 0 && !mayHaveGuests)
            return (names, []);
        var states = (await IdentifyAsync(logs, names, cancellationToken))
            .Where(state => !moving.Contains(state.Id.Storage))
            .Select(state => (state.Log, state.Id, Types: silos.TypesOf(state.Id.Grain)))
            .ToLookup(state => state.Types.Count > 0 || !mayHaveGuests);
        var byType = states[true]
            .SelectMany(state => state.Types.DefaultIfEmpty(Roster.Unknown).Select(type => (state.Id.Storage, Type: type, state.Log)))
            .ToLookup(state => (state.Storage, state.Type), state => state.Log);
        var types = byType.Select(type => type.Key).ToList();
        // In one step with the look at the moves: a silo with MoveFrom is on this roster, or will be refused.
        var roster = await store.ChangeAsync(roster => Task.FromResult(roster.Purging(types)), cancellationToken);
        var needed = types.Where(type => roster.IsMoving(type.Storage, type.Type)).SelectMany(type => byType[type]);
        return (
            [.. states[true].Select(state => state.Log).Except(needed)],
            [.. states[false].Select(state => SiloDeclaration.ClassOf($"{state.Id.Grain.Type}")).Distinct()]
        );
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

    private static void RequireConsent(CountedSilos silos)
    {
        if (silos.Unknown is [_, ..] unknown)
            throw PurgeWaitsException.For([.. unknown]);
        if (silos.Running.FirstOrDefault(silo => silo.Declaration?.AllowsPurges() == false) is { } wrapped)
            throw new PurgeWaitsException(
                $"the application's wrapper of {nameof(IRegisters)} on {wrapped.Name}",
                $"Implement {nameof(ILogRegisters)}.{nameof(ILogRegisters.AllowsPurges)} in the wrapper."
            );
    }

    /// <summary>The table of a restored cluster lacks the guests of the old one.</summary>
    private async Task<bool> MayHaveGuestsAsync(GrainLogs logs) =>
        members.Listed.Except(host.Nodes).Any() || await logs.Of(PurgeList.Log).ReadRestoreMarkAsync() is not null;
}
