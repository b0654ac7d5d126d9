using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Declarations;
using Actors.Server.Node;

namespace Actors.Server.Compaction;

/// <summary>Finds the grains whose ids no purge removes, although their states are cleared. A fence must go on above its last token, and a
/// moved state would move in again.</summary>
internal sealed class KeptIds(SiloRegisters silo, GrainLogs logs, DeclaredSilos silos)
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    /// <exception cref="RegisterException">Too few nodes answer.</exception>
    public async Task<KeptGrains> FindAsync(CancellationToken cancellationToken)
    {
        var storages = (await silos.AllAsync(AnswerTimeout, cancellationToken)).SelectMany(each => each.Declaration?.Storages() ?? []);
        var moving = storages.Where(storage => storage.ValueOf(SettingNames.MoveFrom) is not null).Select(storage => storage.Name).ToList();
        var (fenced, kept) = (new HashSet<string>(), new HashSet<string>());
        await foreach (var (key, _) in HeadsAsync(GrainLogNames.Fences, cancellationToken))
            if (GrainLogNames.GrainOfFence(key) is { } grain)
                fenced.Add(grain);
        await foreach (var (key, row) in HeadsAsync(GrainLogNames.States, cancellationToken))
        {
            var (last, isState) = (row.Held, StateRecord.IsState(row.Held));
            if (!StateRecord.IsRecord(last) || (isState && fenced.Count == 0) || !SlotKey.TryParse(key, out var slot))
                continue;
            if ((GrainLogNames.Parse(slot.Log) ?? (isState ? null : await logs.FindNameAsync(slot.Log))) is not { } id)
                continue;
            if (isState)
                fenced.Remove(id.Grain.ToString());
            else if (!StateRecord.MayBePurged(last) || moving.Contains(id.Storage))
                kept.Add(id.Grain.ToString());
        }
        kept.UnionWith(fenced);
        return new(kept.Count, [.. kept.Order(StringComparer.Ordinal).Take(KeptGrains.NamedMax)]);
    }

    /// <summary>The state machines of running silos that have the ids of grains. No command makes them take a snapshot.</summary>
    public async Task<IEnumerable<KeptData>> FindMachinesAsync(CancellationToken cancellationToken) =>
        from feature in (await silos.AllAsync(AnswerTimeout, cancellationToken))
            .SelectMany(each => each.Declaration?.Features ?? [])
            .Where(feature => feature.IsOurs())
            .DistinctBy(feature => (feature.Kind, feature.Name))
        where feature.Kind == FeatureKinds.Directory
        select new KeptData
        {
            Subject = $"ids of deactivated grains in grain directory '{feature.Name}'",
            Reason = "They stay for two more snapshots of the directory.",
        };

    private IAsyncEnumerable<KeyValuePair<RegisterKey, AcceptorState>> HeadsAsync(string family, CancellationToken cancellationToken) =>
        silo.PagesAsync(RangeKind.Heads, KeySpace.Log + family, cancellationToken).SelectMany(page => page.Registers);
}
