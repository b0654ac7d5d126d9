using System.Collections.Concurrent;

namespace Actors.GrainState.Json;

/// <summary>The application's serializer. If it passes a state on to Orleans' JSON, as a decorator does that compresses or encrypts, it
/// gets the storage's JSON back. Otherwise its work is checked.</summary>
/// <param name="check">The serializer, and its checks.</param>
/// <param name="detour">Leads from Orleans' JSON to the storage's.</param>
/// <param name="json">The storage's JSON.</param>
internal sealed class DecoratedJson(SerializerCheck check, JsonDetour detour, IInspectedSerializer json) : IInspectedSerializer
{
    /// <summary>The classes whose reads take the detour too. Json.NET alone would lose parts of the storage's JSON.</summary>
    private readonly ConcurrentDictionary<Type, bool> _proven = new();

    /// <inheritdoc/>
    public BinaryData Serialize<T>(T? input)
    {
        var (bytes, isTaken) = detour.Run<T, BinaryData>(json, judge: null, () => check.Serializer.Serialize(input));
        if (isTaken && (_proven.ContainsKey(typeof(T)) || Prove<T>(bytes)))
            return bytes;
        if (isTaken)
            bytes = check.Serializer.Serialize(input);
        check.OnWritten(input, Read<T>(bytes).State);
        return bytes;
    }

    /// <inheritdoc/>
    public T? Deserialize<T>(BinaryData input, Action<ReadReport> judge)
    {
        var (state, isTaken) = Read<T>(input, (report, inner) =>
        {
            // The decorator has opened the envelope, whose names are the recorded ones.
            report.HasOtherNames &= inner.Length == input.Length;
            judge(report);
        });
        if (!isTaken)
            judge(check.ReportOf(input, state));
        return state;
    }

    private (T? State, bool IsTaken) Read<T>(BinaryData bytes, Action<ReadReport, BinaryData>? judge = null) =>
        detour.Run<T, T?>(json, judge, () => check.Serializer.Deserialize<T>(bytes));

    private bool Prove<T>(BinaryData bytes)
    {
        try
        {
            return Read<T>(bytes).IsTaken && (_proven[typeof(T)] = true);
        }
        catch (Exception)
        {
            // The decorator needs what only Orleans' JSON has, such as the name of the class.
            return false;
        }
    }
}
