using System.Globalization;

namespace Actors.Protocol.Declarations;

/// <summary>What a silo is, as far as it concerns other silos and their shared data. It does not change while the silo runs.</summary>
/// <param name="Release">The version of its packages.</param>
/// <param name="Format">The latest format that it reads.</param>
/// <param name="ServiceId">Orleans' <c>ClusterOptions.ServiceId</c>.</param>
/// <param name="Classes">The grain types of the application's classes, each with the name of its grain directory.</param>
/// <param name="Features">What it has, in the order of kinds and names.</param>
internal sealed record SiloDeclaration(
    string Release,
    int Format,
    string ServiceId,
    IReadOnlyDictionary<string, string> Classes,
    IReadOnlyList<Feature> Features
)
{
    /// <summary>Whether it runs no application: it has no grain class, and no feature beyond those of <c>UseWriteOnce</c>.</summary>
    public bool IsServer() =>
        Classes.Count == 0
        && Features.All(feature =>
            feature is { Kind: FeatureKinds.Clustering or FeatureKinds.Registers } or { Kind: FeatureKinds.Storage, Name: "Default" }
        );

    /// <summary>Null if the silo lacks it.</summary>
    public Feature? Find(string kind, string name = "") => Features.FirstOrDefault(feature => feature.Kind == kind && feature.Name == name);

    /// <summary>Its storages that keep states in the registers.</summary>
    public IEnumerable<Feature> Storages() => Features.Where(feature => feature.Kind == FeatureKinds.Storage && feature.IsOurs());

    /// <summary>One of its <see cref="Storages"/>; null if it lacks it.</summary>
    public Feature? FindStorage(string name) => Storages().FirstOrDefault(storage => storage.Name == name);

    /// <summary>Whether its registers allow purges.</summary>
    public bool AllowsPurges() => Find(FeatureKinds.Registers)?.ValueOf(SettingNames.AllowsPurges) != bool.FalseString;

    /// <summary>The names of its storages that have <c>MoveFrom</c>.</summary>
    public IEnumerable<string> MovingStorages() => Storages().Where(storage => StateRule.Of(storage).Moves).Select(storage => storage.Name);

    /// <summary>Whether it has the class of a grain type, which may have type arguments.</summary>
    public bool HasClass(string type) => Classes.ContainsKey(ClassOf(type));

    /// <summary>A grain type without its type arguments, which Orleans writes in brackets after their number.</summary>
    public static string ClassOf(string type) =>
        type.IndexOf('`') is >= 0 and var arity && type.IndexOf('[', arity) is >= 0 and var arguments ? type[..arguments] : type;
}

/// <summary>A part that a silo has.</summary>
/// <param name="Kind">One of <see cref="FeatureKinds"/>. Later releases may add some.</param>
/// <param name="Name">Empty for a kind of which a silo has only one.</param>
/// <param name="Settings">The settings that all silos with this feature should have in common, by the names of their options. Operators
/// see the values, so none is a secret.</param>
internal sealed record Feature(string Kind, string Name, IReadOnlyDictionary<string, string> Settings)
{
    /// <summary>The value of a setting that is null.</summary>
    public const string None = "none";

    /// <summary>A feature whose settings are written in the invariant culture.</summary>
    public static Feature Of(string kind, string name = "", params (string Name, object? Value)[] settings) =>
        new(
            kind,
            name,
            new SortedDictionary<string, string>(
                settings.ToDictionary(each => each.Name, each => each.Value is null ? None : FormattableString.Invariant($"{each.Value}")),
                StringComparer.Ordinal
            )
        );

    /// <summary>Null if it is not set.</summary>
    public string? ValueOf(string setting) => Settings.GetValueOrDefault(setting) is { } value and not None ? value : null;

    /// <summary>Null if it is not set, or is no time.</summary>
    public TimeSpan? TimeOf(string setting) =>
        TimeSpan.TryParse(ValueOf(setting), CultureInfo.InvariantCulture, out var time) ? time : null;

    /// <summary>Whether it keeps its data in the registers.</summary>
    public bool IsOurs() => ValueOf(SettingNames.Provider) is null or SettingNames.OurProvider;

    /// <summary>For people, as in <c>storage 'Default'</c>.</summary>
    public override string ToString() => Name.Length == 0 ? Kind : $"{Kind} '{Name}'";
}

/// <summary>The features that one part of a silo adds, from the silo's services. It is a service itself.</summary>
internal delegate IEnumerable<Feature> FeatureSource(IServiceProvider services);

/// <summary>The kinds of features. They are stored, so they never change.</summary>
internal static class FeatureKinds
{
    public const string Clustering = "clustering",
        Registers = "registers",
        Storage = "storage",
        Reminders = "reminders",
        Streams = "streams",
        Schedule = "schedule",
        Singleton = "singleton",
        Feed = "feed",
        Journals = "journals",
        Transactions = "transactions",
        DurableJobs = "durable jobs",
        Lease = "lease",
        Directory = "directory";
}

/// <summary>The settings that rules read. They are stored, so they never change.</summary>
internal static class SettingNames
{
    public const string Provider = "Provider",
        ExpireAfter = "ExpireAfter",
        MoveFrom = "MoveFrom",
        DeploymentTime = "DeploymentTime",
        AllowsPurges = "AllowsPurges";

    /// <summary>The <see cref="Provider"/> of a feature that keeps its data in the registers.</summary>
    public const string OurProvider = "WriteOnce";
}
