using System.Collections.Concurrent;
using Actors.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>A chain of backups whose increments have something of each kind, and the undo file of a revert to its beginning. It needs
/// 0.6.</summary>
internal static class StoredHistory
{
    /// <summary>The drafts after the revert.</summary>
    public const string Reverted = "ada: first";

    /// <summary>The drafts at the end of the chain, and after an undo.</summary>
    public const string Edited = "ada: second, bo: new";

    public static string ChainIn(string data) => Path.Combine(data, "chain");

    public static string UndoFileIn(string data) => Path.Combine(data, "undo");

    public static async Task WriteAsync(StoredApplication application, string data)
    {
        var (states, events) = (application.Services.GetRequiredService<IGrainStates>(), new ConcurrentQueue<BackupEvent>());
        var etag = await states.WriteAsync<List<string>>(IdOf("ada"), ["first"], etag: null);
        using var enough = new CancellationTokenSource();
        var options = new ContinuousBackupOptions { Every = TimeSpan.FromSeconds(5) };
        var progress = new Progress<BackupEvent>(events.Enqueue);
        var following = application.Operator.BackUpContinuouslyAsync(ChainIn(data), options, progress, enough.Token);
        await Eventually.IsAsync(() => events.Any(each => each.Kind == BackupEventKind.Full));
        var beforeEdits = await NextIncrementAsync();

        await application.WriteAsync();
        await states.WriteAsync<List<string>>(IdOf("ada"), ["second"], etag);
        await states.WriteAsync<List<string>>(IdOf("bo"), ["new"], etag: null);
        await NextIncrementAsync();
        await enough.CancelAsync();
        await following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        var revert = new StateRevert
        {
            States = "draft",
            Backups = ChainIn(data),
            To = beforeEdits,
        };
        await application.Operator.RevertStatesAsync(revert, UndoFileIn(data));
        Assert.Equal(Reverted, await FindDraftsAsync(application));

        async Task<DateTimeOffset> NextIncrementAsync()
        {
            var now = DateTimeOffset.UtcNow;
            await Eventually.IsAsync(() => events.Any(each => each.Kind == BackupEventKind.Increment && each.TakenAt > now));
            return DateTimeOffset.UtcNow;
        }
    }

    public static async Task<string> FindDraftsAsync(StoredApplication application)
    {
        var (states, drafts) = (application.Services.GetRequiredService<IGrainStates>(), new List<string>());
        foreach (var author in new[] { "ada", "bo" })
            if (await states.FindAsync<List<string>>(IdOf(author)) is { } draft)
                drafts.Add($"{author}: {draft.State[0]}");
        return string.Join(", ", drafts);
    }

    private static GrainStateId IdOf(string author) => new(GrainId.Create("draft", author), "state");
}
