using Actors.Operations;

namespace Actors.Server.Data;

/// <summary>Also shows what only the dashboard asks for, in the process of a silo.</summary>
internal interface ISiloData : ILiveData
{
    /// <summary>Lists the names of logs, without those that belong to one grain or journal.</summary>
    /// <param name="prefix">What the names begin with.</param>
    /// <param name="after">The token of the page before; null for the first page.</param>
    /// <param name="limit">The most names, 1 to 10,000.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    Task<LogPage> ListLogsAsync(string prefix, string? after, int limit, CancellationToken cancellationToken);
}

/// <summary>A part of a list of logs.</summary>
/// <param name="Names">Their names.</param>
/// <param name="Next">The token for the next page; null if this is the last one.</param>
internal sealed record LogPage(IReadOnlyList<string> Names, string? Next);
