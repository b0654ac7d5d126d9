namespace Actors;

/// <summary>The options of a feed, under its name: <c>services.Configure&lt;StateFeedOptions&gt;("search", o => ...)</c>.</summary>
public sealed class StateFeedOptions
{
    /// <summary>Cancels a call of the handler after this time, and counts the call as failed. Above zero, and up to a day. Default: null,
    /// no timeout.</summary>
    public TimeSpan? HandlerTimeout { get; set; }

    /// <summary>Whether the feed takes over a target that another cluster has written, and deletes that cluster's rows. For environments
    /// whose cluster is often recreated. Default: false, which leaves that to <c>actors feed adopt</c>.</summary>
    public bool AdoptsTarget { get; set; }
}
