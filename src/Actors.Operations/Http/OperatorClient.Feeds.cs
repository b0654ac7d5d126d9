namespace Actors.Operations;

/// <content>Its part in feeds of state.</content>
internal sealed partial class OperatorClient
{
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<IReadOnlyList<FeedStatus>> GetFeedsAsync(CancellationToken cancellationToken) =>
        GetAsync("feeds", OperatorJson.Default.IReadOnlyListFeedStatus, cancellationToken);

    /// <summary>Waits for some seconds until a feed has passed the writes that were confirmed some time ago.</summary>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<FeedProgress> AwaitFeedAsync(string name, TimeSpan waited, CancellationToken cancellationToken) =>
        GetAsync(
            $"feeds/{Uri.EscapeDataString(name)}/progress?waited={(long)waited.TotalSeconds}",
            OperatorJson.Default.FeedProgress,
            cancellationToken
        );

    /// <summary>Pauses, resumes, rebuilds or removes a feed. Returns why that is refused; null if it is done.</summary>
    public Task<string?> SteerFeedAsync(string name, string action, CancellationToken cancellationToken) =>
        PostAsync($"feeds/{Uri.EscapeDataString(name)}/{action}", cancellationToken);
}
