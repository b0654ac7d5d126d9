using System.Collections.Concurrent;
using Actors.Operations;
using Actors.Server.Streaming;

namespace Actors.Dashboard.Tests;

/// <summary>Failures of a stream provider that a test sets, and which note what was asked of them.</summary>
internal sealed class MadeUpFailures : IClusterFailures
{
    public IReadOnlyList<StreamFailureStatus> All { get; set; } = [];

    public ConcurrentQueue<string> Asked { get; } = [];

    /// <summary>While it is set, the list throws it.</summary>
    public Exception? Outage { get; set; }

    public Task<FailureListing> ListAsync(string? provider, CancellationToken cancellationToken) =>
        Outage is { } outage ? throw outage : Task.FromResult(new FailureListing(All, HasProviders: true, Gap: null));

    public Task<bool> EndAsync(string provider, long id, bool sendsAgain, CancellationToken cancellationToken)
    {
        Asked.Enqueue($"{(sendsAgain ? "send" : "remove")} {id}");
        return Task.FromResult(All.Any(failure => failure.Provider == provider && failure.Id == id));
    }
}
