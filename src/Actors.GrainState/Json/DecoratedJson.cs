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
    public BinaryData Serialize<T>(T? input, CarriedWrite? carried = null)
    {
        var (bytes, isTaken) = Run<T, BinaryData>(() => check.Serializer.Serialize(input), carried: carried);
        if (isTaken && (_proven.ContainsKey(typeof(T)) || Prove<T>(bytes)))
            return bytes;
        if (isTaken)
            bytes = check.Serializer.Serialize(input);
        check.OnWritten(input, Read<T>(bytes).State);
        return carried?.AddTo(bytes) ?? bytes;
    }

    /// <inheritdoc/>
    public T? Deserialize<T>(BinaryData input, Action<ReadReport> judge, bool isSameForm = false)
    {
        var (state, isTaken) = Read<T>(input, Judge, isSameForm);
        if (!isTaken)
            judge(check.ReportOf(input, state));
        return state;

        void Judge(ReadReport report, BinaryData inner)
        {
            // The decorator has opened the envelope, whose names are the recorded ones.
            report.HasOtherNames &= inner.Length == input.Length;
            judge(report);
        }
    }

    private (T? State, bool IsTaken) Read<T>(BinaryData bytes, Action<ReadReport, BinaryData>? judge = null, bool isSameForm = false) =>
        Run<T, T?>(() => check.Serializer.Deserialize<T>(bytes), judge, isSameForm);

    private (TResult, bool IsTaken) Run<T, TResult>(
        Func<TResult> work,
        Action<ReadReport, BinaryData>? judge = null,
        bool isSameForm = false,
        CarriedWrite? carried = null
    ) =>
        detour.Run(
            state => json.Serialize(state, carried),
            bytes => json.Deserialize<T>(bytes, report => judge?.Invoke(report, bytes), isSameForm),
            work
        );

    private bool Prove<T>(BinaryData bytes)
    {
        try
        {
            return Read<T>(bytes).IsTaken && (_proven[typeof(T)] = true);
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            // The decorator needs what only Orleans' JSON has, such as the name of the class.
            return false;
        }
    }
}
