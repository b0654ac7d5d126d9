namespace Actors.GrainState.Versions;

/// <summary>Counts the writers of a process that wait for a pause to trim. A separate trim rewrites the row on each acceptor, and the next
/// write would trim at no cost. So the more writers wait, the longer each of them waits.</summary>
internal sealed class WaitingTrims
{
    /// <summary>The greatest <see cref="Pause"/>.</summary>
    public static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(30);

    /// <summary>Below <see cref="PauseMax"/>, the waiting writers send about 100 trims a second at most.</summary>
    private static readonly TimeSpan PauseForEach = TimeSpan.FromMilliseconds(10);

    /// <summary>Fewer writers cause no load that a later trim would relieve.</summary>
    private const int ManyMin = 256;

    /// <summary>Bounds the memory of the activations that have ended.</summary>
    private const int EndedMax = 16 * 1024;

    private int _count,
        _ended;

    /// <summary>The least time without a write after which a writer trims.</summary>
    public TimeSpan Pause => new(Math.Min(PauseMax.Ticks, PauseForEach.Ticks * Volatile.Read(ref _count)));

    public void Enter() => Interlocked.Increment(ref _count);

    public void Leave() => Interlocked.Decrement(ref _count);

    /// <summary>While many writers wait, gives the next activation of a grain a <see cref="Pause"/> to write. Does not lengthen that pause:
    /// where each grain is written only once, a later trim would only find a colder row.</summary>
    public async Task AwaitNextActivationAsync(TimeProvider time)
    {
        if (Volatile.Read(ref _count) < ManyMin)
            return;
        try
        {
            if (Interlocked.Increment(ref _ended) <= EndedMax)
                await Task.Delay(Pause, time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }
        finally
        {
            Interlocked.Decrement(ref _ended);
        }
    }
}
