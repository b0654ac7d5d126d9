using Actors.Log.KeyValues;
using Actors.Operations;
using Microsoft.Extensions.Configuration;

namespace Actors.Server.Settings;

/// <summary>The members of an item that is a JSON object or array.</summary>
/// <param name="Version">The version of the item that had them.</param>
/// <param name="Members">By names below that of the item.</param>
internal sealed record SettingsSection(long Version, IReadOnlyDictionary<string, string?> Members);

/// <summary>The settings that items of a map stand for.</summary>
/// <param name="prefix">What all keys begin with.</param>
internal sealed class MapSettings(string prefix)
{
    private const string Orleans = "Orleans";

    private readonly Dictionary<string, Item> _items = [];

    /// <summary>The last good members of the items, by key.</summary>
    public Dictionary<string, SettingsSection> Sections =>
        _items.Where(item => item.Value.Section is not null).ToDictionary(item => item.Key, item => item.Value.Section!);

    /// <summary>By name, as in <c>Mail:Sender</c>. If two items have the same setting, the later change counts.</summary>
    public Dictionary<string, string?> Values
    {
        get
        {
            var values = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
            foreach (var (name, value) in All().Where(setting => !IsOfOrleans(setting.Name)))
                values[name] = value;
            return values;
        }
    }

    /// <summary>Names of settings that cannot come from a map, because Orleans reads them before there is one.</summary>
    public IEnumerable<string> Refused => All().Select(setting => setting.Name).Where(IsOfOrleans);

    /// <summary>The items that were sections or are meant as such, and do not parse.</summary>
    public IEnumerable<(string Key, long Version, string Problem, bool HasMembers)> Broken =>
        from item in _items
        let hasMembers = item.Value.Section is not null
        where item.Value.Value.Problem is not null && (hasMembers || item.Value.Value.IsBrokenJson)
        select (item.Key, item.Value.Version, item.Value.Value.Problem!, hasMembers);

    /// <summary>The keys in which the prefix ends within a word, as <c>shop</c> does in <c>shopping/Url</c>.</summary>
    public IEnumerable<string> Strays =>
        prefix is [.., var last] && char.IsLetterOrDigit(last)
            ? _items.Keys.Where(key => key[prefix.Length..] is [not ('/' or ':'), ..])
            : [];

    /// <summary>The settings of these items.</summary>
    /// <param name="prefix">What all keys begin with.</param>
    /// <param name="items">By key.</param>
    /// <param name="earlier">What the process knew before. An item that does not parse gets its members from there.</param>
    public static MapSettings Of(string prefix, IReadOnlyDictionary<string, KeyValueItem> items, KeptSettings? earlier = null)
    {
        var settings = new MapSettings(prefix);
        foreach (var (key, item) in items)
            settings.Set(key, item, value => earlier?.Sections is { } sections ? sections.GetValueOrDefault(key)
                : earlier is not null && value.IsBrokenJson ? SectionIn(earlier.Settings, settings.NameOf(key))
                : null);
        return settings;
    }

    public void Apply(KeyValueChange change)
    {
        if (change.Item is { } item)
            Set(change.Key, item, _ => _items.GetValueOrDefault(change.Key)?.Section);
        else
            _items.Remove(change.Key);
    }

    /// <summary>The name of the setting or section of a key.</summary>
    public string NameOf(string key)
    {
        var name = key[prefix.Length..].Replace('/', ':');
        return name.StartsWith(':') ? name[1..] : name;
    }

    private void Set(string key, KeyValueItem item, Func<SettingValue, SettingsSection?> lastGood)
    {
        var value = SettingValue.Of(item.Value);
        var section =
            value.Members is { Count: > 0 } members ? new SettingsSection(item.Version, members)
            : value.Problem is null ? null
            : lastGood(value);
        _items[key] = new Item(NameOf(key), item.Version, value, section);
    }

    /// <summary>In the order of their changes.</summary>
    private IEnumerable<(string Name, string? Value)> All()
    {
        var all = new List<(long Version, string Name, string? Value)>();
        foreach (var (name, version, value, section) in _items.Values)
        {
            if (value.Text is { } text)
                all.Add((version, name, text));
            if (section is not null)
                all.AddRange(section.Members.Select(member => (section.Version, Combine(name, member.Key), member.Value)));
        }
        return all.OrderBy(setting => setting.Version).Select(setting => (setting.Name, setting.Value));
    }

    /// <summary>A copy of 0.4 has only names and values. Any other item counts more than what is found there.</summary>
    private static SettingsSection? SectionIn(IReadOnlyDictionary<string, string?> settings, string name)
    {
        var below = name.Length == 0 ? "" : $"{name}:";
        var members = settings
            .Where(setting => setting.Key.StartsWith(below, StringComparison.OrdinalIgnoreCase))
            .ToDictionary(setting => setting.Key[below.Length..], setting => setting.Value);
        return members.Count > 0 ? new SettingsSection(0, members) : null;
    }

    private static string Combine(string name, string member) =>
        member.Length == 0 ? name
        : name.Length == 0 ? member
        : ConfigurationPath.Combine(name, member);

    private static bool IsOfOrleans(string name) => name.Split(':')[0].Equals(Orleans, StringComparison.OrdinalIgnoreCase);

    private sealed record Item(string Name, long Version, SettingValue Value, SettingsSection? Section);
}
