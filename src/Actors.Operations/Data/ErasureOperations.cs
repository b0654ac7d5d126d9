namespace Actors.Operations;

/// <summary>What <c>actors erase</c> needs beside the <see cref="DataOperations"/>.</summary>
internal static class ErasureOperations
{
    /// <summary>The features of running silos that keep data of grains, and that no operation erases, as sentences.</summary>
    public static readonly Operation<Nothing, string[]> ListOthers = new("GET grains/other-data") { Failures = FailureStyle.Data };

    public static readonly Operation<Page, StreamListPage> ListSubscriptions = new("GET grains/subscriptions")
    {
        Failures = FailureStyle.Data,
    };

    /// <summary>The names of the locks of the default lock service that are held, or are still in its log.</summary>
    public static readonly Operation<Nothing, string[]> ListLocks = new("GET grains/locks") { Failures = FailureStyle.Data };

    /// <summary>The names of the logs, without those that belong to one grain or journal.</summary>
    public static readonly Operation<Page, LogNamePage> ListLogs = new("GET grains/logs") { Failures = FailureStyle.Data };

    /// <summary>The result is whether the stream's list is gone.</summary>
    public static readonly Operation<Subscriber, bool> Unsubscribe = new("POST grains/unsubscribe")
    {
        Role = OperationRole.Editor,
        Subject = asked => asked.Grain is null ? $"release stream {asked.Stream}" : $"unsubscribe {asked.Grain} from stream {asked.Stream}",
        IsRetrySafe = true,
        Failures = FailureStyle.Data,
    };

    /// <summary>Also waits some seconds for the end of the activations. The result is whether there was one, so only false
    /// tells that they have ended.</summary>
    public static readonly Operation<Activation, bool> Deactivate = new("POST grains/deactivate")
    {
        Role = OperationRole.Editor,
        Subject = asked => $"deactivate {asked.Grain}",
        IsRetrySafe = true,
        Failures = FailureStyle.Data,
    };

    public sealed record Page(string? After = null);

    /// <param name="Stream">See <see cref="StreamList.Stream"/>.</param>
    /// <param name="Storage">That of the stream's list.</param>
    /// <param name="Grain">Null only removes a list without subscriptions.</param>
    public sealed record Subscriber(string Stream, string Storage, string? Grain = null);

    public sealed record Activation(string Grain);
}

/// <summary>A part of the names of logs.</summary>
/// <param name="Next">The token for the next page; null if this is the last one.</param>
internal sealed record LogNamePage(IReadOnlyList<string> Names, string? Next);

/// <summary>A part of the stored lists of subscriptions.</summary>
/// <param name="Lists">There may be none, although more follow.</param>
/// <param name="Next">The token for the next page; null if this is the last one.</param>
/// <param name="Unread">The storages with lists that no running silo can read.</param>
internal sealed record StreamListPage(IReadOnlyList<StreamList> Lists, string? Next, IReadOnlyList<string> Unread);

/// <summary>What Orleans stores for a stream that has explicit subscriptions, or recent events.</summary>
/// <param name="Stream">As <c>provider/namespace/key</c>.</param>
/// <param name="Storage">The grain storage that has the list.</param>
/// <param name="Subscribers">The grain or client of each subscription.</param>
internal sealed record StreamList(string Stream, string Storage, IReadOnlyList<string> Subscribers);
