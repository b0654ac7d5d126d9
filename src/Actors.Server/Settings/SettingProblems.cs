using Actors.Infrastructure;

namespace Actors.Server.Settings;

/// <summary>Reports the settings of one prefix that this process cannot use. It tells names and places, never a value or the message of an
/// exception: they may have passwords.</summary>
internal sealed class SettingProblems(MapSettingsProvider provider, OptionsCheck options, TimeProvider time)
{
    private const int NamesMax = 20;

    private readonly DateTimeOffset _started = time.GetUtcNow();
    private readonly Lock _lock = new();
    private IReadOnlyList<Finding> _items = [];
    private Finding? _unusable;
    private bool _fallsBack;

    // The options are made only if the list is shown, and once for each change.
    private Lazy<IReadOnlyList<Finding>>? _rejected;
    private IReadOnlyList<Finding> _rejectedBefore = [];

    private string Prefix => provider.Start.Copy.Prefix;

    /// <summary>The host starts with the settings of its copy.</summary>
    public void OnStarting() => _fallsBack = provider.Start.FallsBackBecause is not null;

    /// <summary>The process has got these settings.</summary>
    /// <param name="settings">As they are in the map.</param>
    /// <param name="kept">Their values.</param>
    /// <param name="thrown">What a part of the application has thrown at their last change; null if none has.</param>
    public void OnShown(MapSettings settings, KeptSettings kept, Exception? thrown)
    {
        var now = time.GetUtcNow();
        lock (_lock)
        {
            _items = Dated([.. Broken(settings), .. LeftOut(settings)], _items, now);
            _fallsBack = _fallsBack && kept.Hash() == provider.Start.Newest.Hash();
            _unusable = thrown is null ? null : Unusable(thrown) with { Since = _unusable?.Since ?? now };
            _rejected = new(() =>
                _rejectedBefore = Dated(options.Run(provider).Select(Rejected), _rejectedBefore, _unusable?.Since ?? now)
            );
        }
    }

    public IEnumerable<Finding> Find()
    {
        var rejected = _rejected?.Value ?? [];
        lock (_lock)
        {
            // Options that reject a setting say more about the same exception.
            Finding?[] all = [.. _items, .. rejected, rejected.Count == 0 ? _unusable : null, _fallsBack ? Fallback() : null];
            return all.OfType<Finding>();
        }
    }

    private static List<Finding> Dated(IEnumerable<Finding> found, IReadOnlyList<Finding> before, DateTimeOffset now)
    {
        var since = before.ToLookup(finding => finding.Subject, finding => finding.Since);
        return [.. found.Select(finding => finding with { Since = since[finding.Subject].FirstOrDefault() ?? now })];
    }

    private static IEnumerable<Finding> Broken(MapSettings settings) =>
        from item in settings.Broken
        let place = item.Problem.StartsWith("line ", StringComparison.Ordinal) ? $" at {item.Problem.Split(':')[0]}" : ""
        select Of(
            item.Key,
            $"This item of the map is not valid JSON{place}. "
                + (
                    item.HasMembers ? "The item's last valid settings stay in effect." : "The item is read as plain text, not as a section."
                ),
            "Correct the item with 'actors kv set', or delete it."
        );

    private IEnumerable<Finding> LeftOut(MapSettings settings) =>
        from name in settings.Refused.Distinct()
        select Of(
            $"{name} of '{Prefix}'",
            "The setting has no effect, because Orleans reads its own settings before it can ask the map.",
            "Delete the setting from the map, and put it into appsettings.json or the environment."
        );

    private Finding Rejected(RejectingOptions rejecting) =>
        Of(
            $"{rejecting.Options} of '{Prefix}'",
            $"These options throw {rejecting.Exception}. From the map, they have read {Some(rejecting.Settings)}.",
            "Correct the value with 'actors kv set', or delete the item."
        );

    private Finding Unusable(Exception thrown) =>
        Of(
            Prefix,
            $"A part of the application has thrown {thrown.GetBaseException().GetType().Name} at the last change of these settings.",
            "Correct the settings in the map. The log of the silo has the message."
        );

    private Finding Fallback() =>
        Of(
            $"start with '{Prefix}'",
            $"A start with the present settings has failed, so the process began with earlier ones. They differ in "
                + $"{Some(provider.Start.Differences)}.",
            "Correct the settings in the map. The log of the silo tells how the start has failed."
        ) with
        {
            Since = _started,
        };

    private static Finding Of(string subject, string detail, string remedy) => new(ProblemNames.SettingRejected, subject, detail, remedy);

    /// <summary>Some names of settings, for a message.</summary>
    public static string Some(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(NamesMax)) + (names.Count > NamesMax ? ", …" : "");
}
