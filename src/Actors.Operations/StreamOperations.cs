namespace Actors.Operations;

/// <summary>Lists, resends and removes the events that subscriptions did not take.</summary>
internal static class StreamOperations
{
    /// <summary>Names the providers that a list lacks, escaped as in a URL.</summary>
    public const string GapHeader = "actors-gap";

    public static readonly Operation<Selection, IReadOnlyList<StreamFailureStatus>> List = new("GET streams/failures");
    public static readonly Change<Failure> Resend = End("send", isRetrySafe: false);
    public static readonly Change<Failure> Remove = End("remove", isRetrySafe: true);

    private static Change<Failure> End(string action, bool isRetrySafe) =>
        new($"POST streams/{{provider}}/failures/{{id}}/{action}")
        {
            Subject = failure => $"{action} failed events {failure.Id} of stream provider '{failure.Provider}'",
            IsRetrySafe = isRetrySafe,
        };

    public sealed record Selection(string? Provider = null);

    public sealed record Failure(string Provider, long Id);
}
