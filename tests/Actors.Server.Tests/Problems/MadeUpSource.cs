using Actors.Infrastructure;

namespace Actors.Server.Tests;

/// <summary>Finds what a test says.</summary>
internal sealed class MadeUpSource(params IReadOnlyList<Finding> findings) : IProblemSource
{
    private int _calls;

    public IReadOnlyList<Finding> Findings { get; set; } = findings;

    /// <summary>What it does before it answers.</summary>
    public Func<Task> Before { get; set; } = () => Task.CompletedTask;

    public int Calls => _calls;

    public static Finding Delayed(string subject, DateTimeOffset? since = null) =>
        new(ProblemNames.StreamDelayed, subject, "It waits.", "Look.", since);

    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _calls);
        await Before();
        return Findings;
    }
}
