using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;

namespace Actors.Runtime;

/// <summary>Waits until a node has moved to a later epoch. All nodes learn of a change at about the same moment, so one that is behind lets
/// what others send wait a little: a refusal would cost their callers another round.</summary>
/// <param name="settings">What the node is made of.</param>
/// <param name="rules">Those of the node.</param>
/// <param name="stopping">Cancelled when the node stops.</param>
internal sealed class EpochWait(PaxosNodeSettings settings, NodeRules rules, CancellationToken stopping)
{
    private TaskCompletionSource _moved = NewSignal();

    /// <summary>The node has moved.</summary>
    public void OnMoved() => Interlocked.Exchange(ref _moved, NewSignal()).SetResult();

    /// <summary>Reads a request from its wire format. If the sender is in a later epoch than this node, waits until this node has moved
    /// too.</summary>
    /// <exception cref="OtherConfigurationException">The sender is in an earlier epoch, or this node does not move in time.</exception>
    /// <exception cref="InvalidDataException">See <see cref="BatchCodec.DecodeRequest"/>.</exception>
    public async Task<AcceptorRequest> DecodeAsync(ReadOnlyMemory<byte> batch)
    {
        while (true)
        {
            // The signal first: the node may move at any moment.
            var moved = Volatile.Read(ref _moved).Task;
            try
            {
                return BatchCodec.DecodeRequest(batch.Span, rules.Layout);
            }
            catch (OtherConfigurationException) when (!rules.HasLeft(BatchCodec.FingerprintOf(batch.Span)))
            {
                if (!await IsOverInTimeAsync(moved).ConfigureAwait(false))
                    throw;
            }
        }
    }

    /// <summary>Completes when the node is in an epoch or a later one, or when there is no time left for a message that needs
    /// that.</summary>
    public async Task ReachAsync(long epoch)
    {
        while (Volatile.Read(ref _moved).Task is var moved && rules.Layout.Epoch < epoch)
            if (!await IsOverInTimeAsync(moved).ConfigureAwait(false))
                return;
    }

    private async Task<bool> IsOverInTimeAsync(Task moved)
    {
        try
        {
            // The sender began to wait earlier, and for no longer than the timeout: a refusal must reach it before that.
            await moved.WaitAsync(settings.MessageTimeout / 2, settings.Time, stopping).ConfigureAwait(false);
            return true;
        }
        catch (Exception exception) when (exception is TimeoutException or OperationCanceledException)
        {
            return false;
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
