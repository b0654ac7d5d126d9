using System.Collections.Concurrent;
using Actors.Operations;
using Actors.Server.Features;

namespace Actors.Dashboard.Tests;

/// <summary>Schedules whose state a test sets, and which note what was asked of them.</summary>
internal sealed class MadeUpSchedules : IClusterSchedules
{
    /// <summary>The name of a schedule that the cluster does not know.</summary>
    public const string Unknown = "unknown";

    public IReadOnlyList<ScheduleStatus> All { get; set; } = [];

    public ConcurrentQueue<string> Asked { get; } = [];

    public Task<IReadOnlyList<ScheduleStatus>> ListAsync(CancellationToken cancellationToken = default) => Task.FromResult(All);

    public Task<bool> RunAsync(string name, CancellationToken cancellationToken = default) => AskAsync($"run {name}");

    public Task<bool> CancelAsync(string name, DateTimeOffset? planned = null, CancellationToken cancellationToken = default) =>
        AskAsync($"cancel {planned:O} {name}");

    public Task<bool> PauseAsync(string name, CancellationToken cancellationToken = default) => AskAsync($"pause {name}");

    public Task<bool> ResumeAsync(string name, CancellationToken cancellationToken = default) => AskAsync($"resume {name}");

    public Task<bool> RemoveAsync(string name, CancellationToken cancellationToken = default) => AskAsync($"remove {name}");

    private Task<bool> AskAsync(string action)
    {
        Asked.Enqueue(action);
        return Task.FromResult(!action.EndsWith(Unknown, StringComparison.Ordinal));
    }
}
