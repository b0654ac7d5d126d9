using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Actors.Log.GrainStorage.Json;

/// <summary>Says what a class loses in a storage: each member once, and those of a class in one line.</summary>
/// <param name="storage">The name of the storage.</param>
/// <param name="logger">Takes the warnings.</param>
internal sealed class StateWarnings(string storage, ILogger logger)
{
    private static readonly Action<ILogger, string, string, Type, Exception?> NotStored = LoggerMessage.Define<string, string, Type>(
        LogLevel.Warning,
        new EventId(1, nameof(NotStored)),
        "Grain storage '{Storage}' does not store {Fields} of {Class}, so the next activation does not have this data. Mark such a field "
            + "with [Id(n)] to store it, or with [NonSerialized] if it need not last."
    );

    private static readonly Action<ILogger, string, string, Type, Exception?> NoMember = LoggerMessage.Define<string, string, Type>(
        LogLevel.Warning,
        new EventId(2, nameof(NoMember)),
        "A state in grain storage '{Storage}' has {Members}, which {Class} does not have. The grain's next write drops this data. To keep "
            + "it, declare the class and the names with which it was written."
    );

    private static readonly Action<ILogger, string, string, Type, Exception?> NotRead = LoggerMessage.Define<string, string, Type>(
        LogLevel.Warning,
        new EventId(3, nameof(NotRead)),
        "Grain storage '{Storage}' cannot read {Member} of {Class} from a state of release 0.3 or 0.4. It keeps its initializer, as in "
            + "these releases."
    );

    private static readonly Action<ILogger, string, string, Type, Exception?> NoComparer = LoggerMessage.Define<string, string, Type>(
        LogLevel.Warning,
        new EventId(4, nameof(NoComparer)),
        "Grain storage '{Storage}' does not store comparers. {Member}, a {Class}, comes back with the comparer of its initializer, which "
            + "is another one. Give the initializer this comparer."
    );

    private readonly ConcurrentDictionary<(Type Class, string Member), bool> _named = new();

    public bool HasNamed(Type type, string member) => _named.ContainsKey((type, member));

    /// <summary>Fields have data that is not stored.</summary>
    public void Unstored(Type type, IEnumerable<string> fields) => Say(NotStored, type, fields);

    /// <summary>A stored object has members that its class lacks.</summary>
    public void Unknown(Type type, IEnumerable<string> members) => Say(NoMember, type, members);

    /// <summary>A member of an earlier release's state is skipped.</summary>
    public void Unreadable(Type type, string member, Exception cause) => Say(NotRead, type, [member], cause);

    /// <summary>A collection comes back with another comparer.</summary>
    public void Comparer(Type type, string path)
    {
        if (_named.TryAdd((type, ""), true))
            NoComparer(logger, storage, path, type, null);
    }

    private void Say(Action<ILogger, string, string, Type, Exception?> say, Type type, IEnumerable<string> members, Exception? cause = null)
    {
        // A dictionary that became a class has any number of names.
        var names = members.Where(member => _named.Count < 10_000 && _named.TryAdd((type, member), true)).ToList();
        if (names.Count > 0)
            say(logger, storage, string.Join(", ", names.Select(name => $"'{name}'")), type, cause);
    }
}
