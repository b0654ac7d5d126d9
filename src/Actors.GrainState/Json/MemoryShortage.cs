namespace Actors.GrainState.Json;

/// <summary>A lack of memory tells nothing about a class or a state. So no handler may turn it into advice, a refusal, or a member that
/// is left out.</summary>
internal static class MemoryShortage
{
    /// <summary>Json.NET and reflection wrap what is thrown inside them.</summary>
    public static bool Is(Exception exception) => exception.GetBaseException() is OutOfMemoryException;

    /// <summary>The error of a call that has changed nothing.</summary>
    public static UnknownOutcomeException Of(GrainStateId state, Exception? cause = null) =>
        UnknownOutcomeException.ShortOfMemory($"The {state}", cause?.GetBaseException() as OutOfMemoryException);
}
