using Actors.Runtime;

namespace Actors.Log.Locks;

/// <summary>Releases the locks that failed attempts have got without learning of it, however late the cluster decides them. Otherwise other
/// owners would wait for the end of a lease that no process holds.</summary>
internal sealed class AbandonedAttempts(LockMachine machine)
{
    /// <summary>Only an outage leaves so many. Its later attempts are never sent, because they wait for the first ones.</summary>
    private const int WaitingMax = 1 << 16;

    private static readonly TimeSpan FinishMax = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private List<(string Lock, string Owner)> _waiting = [];
    private Task? _releasing;

    /// <param name="lockName">The lock.</param>
    /// <param name="owner">An owner that makes no other attempt.</param>
    public void Add(string lockName, string owner)
    {
        lock (_lock)
        {
            if (_waiting.Count < WaitingMax)
                _waiting.Add((lockName, owner));
            _releasing ??= Task.Run(ReleaseAllAsync);
        }
    }

    /// <summary>Waits a moment for the releases, before the machine is disposed. Then the remaining grants end with their leases.</summary>
    public async Task FinishAsync() =>
        await (Volatile.Read(ref _releasing) ?? Task.CompletedTask)
            .WaitAsync(FinishMax)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private async Task ReleaseAllAsync()
    {
        await Detached.FromCaller();
        // Any other failure than an unknown outcome means that this process cannot use the machine.
        while (TakeWaiting() is { } attempts)
            await (
                (Task)RegisterRetry.UntilKnownAsync(token => ReleaseAsync(attempts, token), TimeProvider.System, machine.Ended)
            ).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<LockChange[]> ReleaseAsync(List<(string Lock, string Owner)> attempts, CancellationToken cancellationToken)
    {
        // The failed attempts take effect before this later call, or never.
        await machine.ExecuteAsync(LockCommand.Look(attempts[0].Lock), cancellationToken).ConfigureAwait(false);
        var state = await machine.QueryStaleAsync(cancellationToken).ConfigureAwait(false);
        return await Task.WhenAll(
                from attempt in attempts
                let grant = state.GrantOf(attempt.Lock)
                where grant?.Owner == attempt.Owner
                select machine.ExecuteAsync(new LockCommand(LockAction.Release, attempt.Lock, Token: grant.Token), cancellationToken)
            )
            .ConfigureAwait(false);
    }

    private List<(string Lock, string Owner)>? TakeWaiting()
    {
        lock (_lock)
        {
            (var attempts, _waiting) = (_waiting, []);
            if (attempts.Count > 0)
                return attempts;
            _releasing = null;
            return null;
        }
    }
}
