using System.Diagnostics;
using Actors.Protocol.Register;

namespace Actors.Runtime.Tracing;

/// <summary>A call that the observer of the node or a span follows.</summary>
internal sealed class ObservedCall
{
    private readonly INodeObserver? _observer;
    private readonly RegisterKey _key;
    private readonly Activity? _span;
    private bool _mayGuess;

    private ObservedCall(INodeObserver? observer, RegisterKey key, Activity? span) => (_observer, _key, _span) = (observer, key, span);

    /// <summary>Null if there is no observer.</summary>
    public static ObservedCall? Begin(INodeObserver? observer, string node, RegisterKey key, Proposal? own)
    {
        if (observer is not { IsOn: true } && !WriteOnceActivities.Source.HasListeners())
            return null;
        observer?.OnCall(key, own);
        return new ObservedCall(observer, key, StartSpan(node, key, own));
    }

    /// <summary>For a read of the last slot of a log. Null if no span follows it: observers watch single registers.</summary>
    public static ObservedCall? BeginLast(string node, SlotKey log) =>
        WriteOnceActivities.Source.HasListeners()
            ? new ObservedCall(null, log.Key, StartSpan(node, log.Key, null)) { _mayGuess = true }
            : null;

    public async Task<Outcome> EndAsync(Task<Outcome> call)
    {
        try
        {
            var outcome = await call.ConfigureAwait(false);
            End(outcome);
            return outcome;
        }
        catch
        {
            End(null);
            throw;
        }
    }

    private static Activity? StartSpan(string node, RegisterKey key, Proposal? own)
    {
        var before = Activity.Current;
        var span = WriteOnceActivities.Source.StartActivity(own is null ? "write_once read" : "write_once propose");
        span?.SetTag("write_once.node", node).SetTag("write_once.key", key.Value);
        // The call outlives this method. Its caller must not continue inside the span.
        Activity.Current = before;
        return span;
    }

    private void End(Outcome? outcome)
    {
        _observer?.OnEnd(_key, outcome);
        if (_span is null)
            return;
        if (outcome is not null)
            _span.SetTag("write_once.answered", outcome.Answered).SetTag("write_once.rounds", outcome.Rounds);
        _span.SetTag(
            "write_once.outcome",
            outcome?.Kind switch
            {
                OutcomeKind.Decided => "decided",
                OutcomeKind.Undecided => "undecided",
                OutcomeKind.NoQuorum => "no_quorum",
                _ => "unknown",
            }
        );
        if (outcome is not { Kind: OutcomeKind.Decided or OutcomeKind.Undecided } && !(_mayGuess && outcome is not null))
            _span.SetStatus(ActivityStatusCode.Error);
        _span.Dispose();
    }
}
