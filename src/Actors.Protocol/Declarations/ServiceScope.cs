using Actors.Protocol.Log;

namespace Actors.Protocol.Declarations;

/// <summary>Data that is stored under Orleans' ServiceId, so that a silo with another one does not find it. Applications that share a
/// cluster may each have their own, as long as they share no scope.</summary>
/// <param name="Name">For people, and in the <see cref="Roster"/>.</param>
/// <param name="Prefix">What the names of its logs begin with, before the ServiceId.</param>
/// <param name="Provider">What follows the ServiceId in these names; null if anything may.</param>
internal sealed record ServiceScope(string Name, string Prefix, string? Provider)
{
    private const string EventsOf = "events of '";

    /// <summary>The stream providers among the names of some scopes.</summary>
    public static IEnumerable<string> ProvidersIn(IEnumerable<string> scopes) =>
        scopes.Where(name => name.StartsWith(EventsOf, StringComparison.Ordinal)).Select(name => name[EventsOf.Length..^1]);

    /// <summary>The scopes that a silo uses.</summary>
    public static List<ServiceScope> Of(SiloDeclaration silo) => [.. silo.Features.Select(Of).OfType<ServiceScope>().Distinct()];

    /// <summary>The ServiceId in the name of a log; null if the log is not of this scope.</summary>
    /// <param name="log">The name.</param>
    /// <param name="likely">Is tried first, because only streams escape a '/' in it.</param>
    public string? ServiceIdIn(string log, string likely)
    {
        if (!log.StartsWith(Prefix, StringComparison.Ordinal))
            return null;
        var (rest, isEscaped) = (log[Prefix.Length..] + '/', Prefix == RestoreHistory.Queues);
        if (rest.StartsWith(Written(likely) + Tail(), StringComparison.Ordinal))
            return likely;
        var length = rest.IndexOf(Tail(), StringComparison.Ordinal);
        return length <= 0 || (isEscaped && length != rest.IndexOf('/')) ? null
            : isEscaped ? Uri.UnescapeDataString(rest[..length])
            : rest[..length];

        string Tail() => Provider is null ? "/" : $"/{Written(Provider)}/";

        string Written(string name) => isEscaped ? Uri.EscapeDataString(name) : name;
    }

    /// <summary>Null if the data of the feature does not depend on the ServiceId.</summary>
    public static ServiceScope? Of(Feature feature) =>
        !feature.IsOurs()
            ? null
            : feature.Kind switch
            {
                FeatureKinds.Reminders => new("reminders", "reminders/", null),
                FeatureKinds.Schedule => new("schedules", "schedules/", null),
                FeatureKinds.Streams => new($"{EventsOf}{feature.Name}'", RestoreHistory.Queues, feature.Name),
                FeatureKinds.Journals => new($"journals of '{feature.Name}'", "journals/", feature.Name),
                _ => null,
            };
}
