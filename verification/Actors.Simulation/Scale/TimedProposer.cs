using Actors.Protocol.Node.Proposing;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Scale;

/// <summary>Runs a proposer that never fails on the time of a world.</summary>
internal sealed class TimedProposer(ProposerEngine engine, EventQueue events, Action<Batch> send)
{
    private TimeSpan? _timer;

    /// <summary>Calls the engine, and does what it asks for.</summary>
    public void Run(Action<ProposerEngine> call)
    {
        call(engine);
        while (engine.TakeEffects() is { } effects)
        {
            foreach (var (caller, outcome) in effects.Completions)
                caller.Complete(outcome);
            foreach (var batch in effects.Batches)
                send(batch);
        }
        if (engine.NextTimer is not { } due || due >= _timer)
            return;
        _timer = due;
        events.At(due, () =>
        {
            if (_timer != due)
                return;
            _timer = null;
            Run(proposer => proposer.OnTimer(events.Now));
        });
    }
}
