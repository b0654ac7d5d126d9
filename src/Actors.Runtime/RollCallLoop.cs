using Actors.Protocol.Node.Accepting;

namespace Actors.Runtime;

/// <summary>Asks every other node repeatedly what it has seen of this node's store, until the roll call is over.</summary>
/// <param name="rollCall">Records the answers.</param>
/// <param name="ask">Asks one node. Any exception is no answer.</param>
/// <param name="time">The clock.</param>
internal sealed class RollCallLoop(RollCall rollCall, Func<string, CancellationToken, Task> ask, TimeProvider time)
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(50);

    private readonly Lock _lock = new();

    /// <summary>Ends when the roll call is over or it is cancelled. Never throws.</summary>
    public Task RunAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(rollCall.Missing.Select(node => AskAsync(node, cancellationToken)));

    private async Task AskAsync(string node, CancellationToken cancellationToken)
    {
        while (!IsOver && !cancellationToken.IsCancellationRequested)
        {
            try
            {
                await ask(node, cancellationToken).ConfigureAwait(false);
                Note(call => call.OnAnswer(node));
                return;
            }
            catch (Exception exception)
            {
                if (!cancellationToken.IsCancellationRequested)
                    Note(call => call.OnSilence(node, exception.Message));
                await Task.Delay(AskInterval, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private bool IsOver
    {
        get
        {
            lock (_lock)
                return rollCall.IsOver;
        }
    }

    private void Note(Action<RollCall> whatHappened)
    {
        lock (_lock)
        {
            if (!rollCall.IsOver)
                whatHappened(rollCall);
        }
    }
}
