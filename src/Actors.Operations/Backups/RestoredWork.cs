using System.Text.Json;
using Actors.GrainState.Listing;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>Finds in the roster of a backup what its application runs without being called.</summary>
internal sealed class RestoredWork
{
    private static readonly string[] Kinds =
    [
        FeatureKinds.Reminders,
        FeatureKinds.Schedule,
        FeatureKinds.Singleton,
        FeatureKinds.DurableJobs,
        FeatureKinds.Streams,
        FeatureKinds.Feed,
    ];

    private readonly Dictionary<string, StateFold> _rosters = [];
    private string _name = "";

    /// <summary>For people, after the last page. Empty if the backup has no roster.</summary>
    public IReadOnlyList<string> Names =>
        _rosters.GetValueOrDefault(_name)?.ToState(default, withBytes: true)?.Bytes is { } json
            ?
            [
                .. JsonSerializer
                    .Deserialize(json.Span, DeclarationJson.Default.Roster)!
                    .Entries.SelectMany(entry => entry.Declaration.Features)
                    .Select(NameOf)
                    .OfType<string>()
                    .Distinct(),
            ]
            : [];

    public void Take(StorePage page)
    {
        foreach (var (key, state) in page.Registers)
        {
            if (!RosterLogs.Have(key) || !SlotKey.TryParse(key, out var slot) || state.Chosen is not { } winner)
                continue;
            // The name that counts sorts last.
            if (slot.Log is RosterLogs.Drawn or RosterLogs.Restored)
                _name = RosterLogs.LogOf(winner.Value);
            else
                (_rosters[slot.Log] = _rosters.GetValueOrDefault(slot.Log) ?? new(slot.Log)).Add(slot.Slot, winner);
        }
    }

    private static string? NameOf(Feature feature) =>
        Kinds.Contains(feature.Kind) ? $"{feature}"
        : feature.ValueOf(SettingNames.MoveFrom) is { } other ? $"MoveFrom copies to storage '{other}'"
        : null;
}
