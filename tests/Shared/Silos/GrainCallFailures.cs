namespace Actors.Testing;

/// <summary>How Orleans fails a call while silos die or start.</summary>
internal static class GrainCallFailures
{
    /// <summary>Orleans reports a timeout as a cancellation if the call is still waiting for the placement of its grain.</summary>
    public static bool IsTransient(Exception failure) =>
        failure is OrleansException or TimeoutException
        || (failure is OperationCanceledException && failure.Message.StartsWith("Message expired before", StringComparison.Ordinal));
}
