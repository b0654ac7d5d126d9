namespace Actors.Operations;

/// <summary>Lists and controls the feeds of state.</summary>
internal static class FeedOperations
{
    public static readonly Operation<Nothing, IReadOnlyList<FeedStatus>> List = new("GET feeds") { Failures = FailureStyle.Feeds };
    public static readonly Operation<Wait, FeedProgress> Await = new("GET feeds/{name}/progress") { Failures = FailureStyle.Feeds };
    public static readonly Change<Named> Pause = Control("pause");
    public static readonly Change<Named> Resume = Control("resume");
    public static readonly Change<Named> Rebuild = Control("rebuild");
    public static readonly Change<Named> Adopt = Control("adopt");
    public static readonly Change<Named> Remove = Control("remove");

    private static Change<Named> Control(string action) =>
        new($"POST feeds/{{name}}/{action}")
        {
            Subject = feed => $"{action} feed '{feed.Name}'",
            IsRetrySafe = true,
            Failures = FailureStyle.Feeds,
        };

    /// <summary>Waits briefly until a feed has passed the writes that were confirmed <paramref name="Waited"/> seconds ago.</summary>
    public sealed record Wait(string Name, uint Waited);
}
