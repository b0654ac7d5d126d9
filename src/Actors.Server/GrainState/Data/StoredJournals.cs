using Actors.Log.KeyValues;
using Actors.Log.Machines;
using Actors.Server.Features;
using Actors.Server.Node;

namespace Actors.Server.Data;

/// <summary>Finds the journals of durable grains, also on a silo without their package. A journal has the id of its grain.</summary>
internal sealed class StoredJournals(SiloRegisters silo, FeatureSilos silos, [OwnClock] TimeProvider time)
{
    /// <summary>Counts the journals whose ids begin with one of some prefixes.</summary>
    public async Task<int> CountAsync(string[] prefixes, CancellationToken cancellationToken)
    {
        var count = 0;
        foreach (var name in await silos.JournalCatalogsAsync(cancellationToken))
        {
            await using var catalog = new KeyValueMachine(silo.Registers, name, Options: null, time, Loggers: null).New(
                MachineRole.Onlooker
            );
            var journals = (await catalog.QueryAsync(cancellationToken)).State;
            count += prefixes.Sum(prefix => journals.List(prefix).Count());
        }
        return count;
    }
}
