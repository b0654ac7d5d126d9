using System.Runtime.CompilerServices;
using Actors.GrainState.Listing;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Declarations;
using Actors.Server.Node;

namespace Actors.Server.Data;

/// <summary>Counts the stored states of the grain types that have no class. Of any other type, it reads one row for each of its
/// states' names.</summary>
internal sealed class ClasslessStates(SiloRegisters silo, StateListing states, [OwnClock] TimeProvider time)
{
    /// <summary>How long it counts one type, and how long it looks among the hashed names.</summary>
    private static readonly TimeSpan SearchMax = TimeSpan.FromSeconds(5);

    /// <summary>Sorts after all characters of a percent-encoded name.</summary>
    private const char Last = '\x7f';

    /// <param name="classes">The grain types that have one.</param>
    /// <returns>By type: the count, and whether there may be more.</returns>
    public async Task<Dictionary<string, (long States, bool HasMore)>> CountAsync(
        HashSet<string> classes,
        CancellationToken cancellationToken
    )
    {
        var prefixes = new HashSet<string>();
        await foreach (var grain in OneOfEachTypeAsync(classes, cancellationToken).Concat(HashedAsync(cancellationToken)))
            if (GrainTypes.MissingClassOf(grain, classes) is { } type)
                prefixes.Add(grain[..(type.Length + 1)]);
        var counts = new Dictionary<string, (long, bool)>();
        foreach (var prefix in prefixes)
        {
            var (count, after, began) = (0L, (string?)null, time.GetTimestamp());
            do
            {
                var page = await states.ReadAsync(new() { Prefix = prefix }, after, Paging.LimitMax, withBytes: false, cancellationToken);
                count += page.States.Count(state => GrainTypes.MissingClassOf(state.Id.Grain.ToString(), classes) is not null);
                after = page.Next;
            } while (after is not null && time.GetElapsedTime(began) < SearchMax);
            if (count > 0)
                counts[prefix[..^1]] = (count, after is not null);
        }
        return counts;
    }

    private async IAsyncEnumerable<string> OneOfEachTypeAsync(
        HashSet<string> classes,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        RegisterKey? after = null;
        do
        {
            var request = new RangeRequest(RangeKind.Heads, KeySpace.Log + GrainLogNames.States, after, RowsMax: 1);
            var page = await silo.Registers.ReadRangeAsync(request, cancellationToken);
            if (page.Registers is not [var (key, _), ..] || !SlotKey.TryParse(key, out var slot))
            {
                after = page.Upto;
                continue;
            }
            var run = GrainLogNames.NameLogOf(slot.Log) is null ? ReminderLogNames.Around(slot.Log)?.Rows : GrainLogNames.HashedStates;
            if (GrainLogNames.Parse(slot.Log) is { } id && id.Grain.ToString() is var grain)
            {
                yield return grain;
                var type = GrainTypes.MissingClassOf(grain, classes) ?? GrainTypes.ClassesOf(grain).First(classes.Contains);
                run = GrainLogNames.SectionOf(id.Storage, id.State) + GrainLogNames.Escape(grain[..(type.Length + 1)]);
            }
            // An application's own log may have a name like that of a state.
            after =
                run is not null
                && slot.Log.StartsWith(run, StringComparison.Ordinal)
                && new RegisterKey(KeySpace.Log + run + Last) is var past
                && past.CompareTo(key) > 0
                    ? past
                    : new SlotKey(slot.Log, SlotKey.SlotMax).Key;
        } while (after is not null);
    }

    /// <summary>Hashes have no order, so a part of them is a fair sample.</summary>
    private async IAsyncEnumerable<string> HashedAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        await foreach (var page in silo.PagesAsync(RangeKind.Rows, KeySpace.Log + GrainLogNames.Names, cancellationToken))
        {
            foreach (var (_, row) in page.Registers)
                if (GrainLogNames.Parse(row.Held) is { } id)
                    yield return id.Grain.ToString();
            if (time.GetElapsedTime(began) >= SearchMax)
                yield break;
        }
    }
}
