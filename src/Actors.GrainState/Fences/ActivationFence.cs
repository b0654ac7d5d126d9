using Actors.Infrastructure;
using Orleans.Storage;

namespace Actors.GrainState.Fences;

/// <summary>The fence of one activation. Starts before the activation reads its states.</summary>
internal sealed class ActivationFence(FenceLog log, AdmissionLane? lane = null) : IActivationFence, ILifecycleObserver
{
    private (long Slot, long Token)? _taken;

    public long Token => Taken.Token;

    private (long Slot, long Token) Taken =>
        _taken ?? throw new InvalidOperationException("The activation has no token yet. It gets one before OnActivateAsync.");

    public async Task OnStart(CancellationToken cancellationToken = default) =>
        _taken = await (lane?.RunAsync(0, TakeAsync, cancellationToken) ?? TakeAsync(cancellationToken)).ConfigureAwait(false);

    public Task OnStop(CancellationToken cancellationToken = default) => Task.CompletedTask;

    public async ValueTask<bool> IsCurrentAsync(CancellationToken cancellationToken = default) =>
        await log.IsLastAsync(Taken.Slot).WaitAsync(cancellationToken).ConfigureAwait(false);

    /// <exception cref="InconsistentStateException">A later activation has a token. Orleans ends this one.</exception>
    public async Task RequireCurrentAsync()
    {
        if (!await IsCurrentAsync().ConfigureAwait(false))
            throw new InconsistentStateException(
                $"A later activation of the grain has taken the fence from this one, which has token {Token}."
            );
    }

    private Task<(long Slot, long Token)> TakeAsync(CancellationToken cancellationToken) => log.TakeAsync().WaitAsync(cancellationToken);
}
