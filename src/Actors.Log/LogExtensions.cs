using System.Text.Json;
using Actors.Values;

namespace Actors.Log;

/// <summary>From registers to logs.</summary>
public static class LogExtensions
{
    /// <summary>The log of a name. Keep one object for each process; disposing it ends its appends.</summary>
    /// <param name="registers">The registers of a node or a client.</param>
    /// <param name="name">1 to 491 bytes of UTF-8. The type of the entries is not part of the name.</param>
    /// <param name="options">The defaults if null.</param>
    /// <param name="json">How to serialize entries. Default: camelCase.</param>
    /// <param name="time">The clock; the system's if null.</param>
    /// <exception cref="ArgumentException">The name or the options are not valid.</exception>
    public static IReplicatedLog<T> Log<T>(
        this IRegisters registers,
        string name,
        LogOptions? options = null,
        JsonSerializerOptions? json = null,
        TimeProvider? time = null
    )
    {
        options ??= new LogOptions();
        options.Validate();
        return new ReplicatedLog<T>(registers, name, options, ValueJson<T>.Of(json), time ?? TimeProvider.System);
    }
}
