using System.Collections.Concurrent;
using Actors.Infrastructure;

namespace Actors.GrainState.Json;

/// <summary>Lists a notice for each class whose states have lately lost a value in a read or a write that was accepted.</summary>
internal sealed class StateLosses([OwnClock] TimeProvider time) : IProblemSource
{
    private static readonly TimeSpan KeptFor = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<(string Storage, Loss Loss), long> _seenAt = new();

    public void Note(string storage, Loss loss)
    {
        // An unknown name may be content, such as the key of a dictionary that became a class.
        if (loss.Kind is LossKind.NoMember or LossKind.Converted or LossKind.BySerializer)
            _seenAt[(storage, loss.Kind is LossKind.NoMember ? loss with { Member = "" } : loss)] = time.GetTimestamp();
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>([
            .. from seen in _seenAt
            where time.GetElapsedTime(seen.Value) < KeptFor
            group TextOf(seen.Key.Loss) by $"{seen.Key.Loss.Class} in '{seen.Key.Storage}'" into losses
            select new Finding(
                ProblemNames.StateLossy,
                losses.Key,
                string.Join(' ', losses.Order(StringComparer.Ordinal)),
                "If the loss is not intended, correct the class or the serializer before the grains write again. The log of the silo "
                    + "names each member."
            ),
        ]);

    private static string TextOf(Loss loss) =>
        loss.Kind switch
        {
            LossKind.NoMember => "A stored state has a member that the class lacks.",
            LossKind.Converted => $"A stored value was changed to fit the type of {loss.Subject}.",
            _ => $"The serializer drops or changes {loss.Subject}.",
        };
}
