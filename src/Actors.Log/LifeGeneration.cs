using Actors.Protocol.Register;

namespace Actors.Log;

/// <summary>The generation that names one life of a log: see <see cref="PurgeList"/>. The first answer to a read tells which one it is.
/// What was read in two generations may be of two lives, and must not be put together.</summary>
/// <param name="generation">Null until there is an answer.</param>
internal sealed class LifeGeneration(long? generation = null)
{
    private const long Unknown = -1;

    private long _generation = generation ?? Unknown;

    /// <summary>Null if nothing was read yet.</summary>
    public long? Value => Volatile.Read(ref _generation) is not Unknown and var known ? known : null;

    /// <summary>A read has ended.</summary>
    /// <exception cref="OtherGenerationException">It was answered in another generation than the first one.</exception>
    public void OnRead(Outcome outcome)
    {
        if (
            outcome.Kind is OutcomeKind.Decided or OutcomeKind.Undecided
            && Interlocked.CompareExchange(ref _generation, outcome.Generation, Unknown) is not Unknown and var first
            && first != outcome.Generation
        )
            throw new OtherGenerationException();
    }
}

/// <summary>A log may have been purged since it was read. Its reader or writer must read it again.</summary>
/// <param name="wentOn">Whether a proposal may have won unseen.</param>
[GenerateSerializer, Alias("actors.other-generation-exception")]
internal sealed class OtherGenerationException(bool wentOn = false) : Exception("The log may have been purged since it was read.")
{
    /// <inheritdoc cref="OtherGenerationException" path="/param[@name='wentOn']"/>
    [Id(0)]
    public bool WentOn { get; } = wentOn;
}
