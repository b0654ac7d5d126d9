using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.Testing;

/// <summary>Passes calls on registers through the fault that a test has set.</summary>
/// <param name="present">The fault at this moment; null if there is none.</param>
internal sealed class FaultyCalls(Func<RegisterFault?> present)
{
    /// <summary>The time between the attempts of a wait that a fault holds back.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);

    public bool HasFault => present() is not null;

    public async Task<Outcome> CallAsync(RegisterCall call, Func<Task<Outcome>> next, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        // As in a cluster, no call completes synchronously.
        await Task.Yield();
        var answer = present() is { } fault ? fault(call, next) : next();
        return await answer.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Waits until the answer of <paramref name="decided"/> gets through.</summary>
    public async Task<Proposal> WaitAsync(RegisterKey key, Func<Task<Outcome>> decided, CancellationToken cancellationToken)
    {
        var call = new RegisterCall(RegisterCallKind.Wait, key);
        while (true)
        {
            var fault = present();
            var outcome = await CallAsync(call, decided, cancellationToken).ConfigureAwait(false);
            // A fault that was set while the register was undecided also holds back the answer.
            if (outcome.Proposal is { } winner && fault == present())
                return winner;
            await Task.Delay(Pause, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>To a fault, a page of a list is a read of its prefix; of <c>*</c> if it has none.</summary>
    public async Task<StorePage> ReadRangeAsync(RangeRequest request, Func<Task<StorePage>> read, CancellationToken cancellationToken)
    {
        var call = new RegisterCall(RegisterCallKind.Read, new RegisterKey(request.Prefix is "" ? "*" : request.Prefix));
        var passed = Task.FromResult(new Outcome(OutcomeKind.Undecided, null, 0, 0));
        (await CallAsync(call, () => passed, cancellationToken).ConfigureAwait(false)).Winner(call.Key);
        return await read().ConfigureAwait(false);
    }

    /// <summary>How many nodes the caller knows to have trimmed.</summary>
    public async Task<int> TrimAsync(SlotKey below, Func<Task<Outcome>> trim, CancellationToken cancellationToken)
    {
        var outcome = await CallAsync(new RegisterCall(RegisterCallKind.Trim, below.Key), trim, cancellationToken).ConfigureAwait(false);
        return outcome.Kind is OutcomeKind.Decided or OutcomeKind.Undecided ? outcome.Answered : 0;
    }
}
