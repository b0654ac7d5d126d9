using Actors.Operations;
using Actors.Server.Node;

namespace Actors.Server.Data;

/// <summary>Also shows what only the dashboard asks for, in the process of a silo.</summary>
internal interface ISiloData : ILiveData
{
    /// <summary>Lists the names of logs, without those that belong to one grain or journal.</summary>
    /// <param name="prefix">What the names begin with.</param>
    /// <param name="after">The token of the page before; null for the first page.</param>
    /// <param name="limit">The most names, 1 to 10,000.</param>
    Task<LogPage> ListLogsAsync(string prefix, string? after, int limit, CancellationToken cancellationToken);
}
