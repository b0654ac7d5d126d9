using System.Reflection;
using Actors.GrainState.Json;
using Actors.GrainState.Listing;
using Actors.GrainState.Storage;

namespace Actors.Server.Leaving;

/// <summary>A feed's handler for any grain storage. That has no transactions to fence off a former leader. So a batch only names
/// the states, and <see cref="StateCopies"/> reads their latest versions.</summary>
internal sealed class StorageTarget(StateCopies copies, CopyIndex index, CopiedClasses classes, StateListing originals) : IStateFeedHandler
{
    private const int PagesAtOnce = 16;

    private static readonly MethodInfo LevelAs = typeof(StateCopies).GetMethod(nameof(StateCopies.LevelAsync))!;

    private bool _isFilled;

    public TargetMark Mark { get; private set; } = new(0, null);

    public async Task<long?> GetVersionAsync(CancellationToken cancellationToken)
    {
        var head = (await index.ReadAsync(CopyIndex.Head).WaitAsync(cancellationToken)).State!;
        return (Mark = new(head.Version, head.Owner)).Version;
    }

    // A grain storage takes no token. A call that is left behind does as little harm as one of a former leader.
    public async Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        var head = await index.ReadAsync(CopyIndex.Head).WaitAsync(cancellationToken);
        if (head.State!.Version >= batch.Version || (head.State.Owner ?? Mark.Owner) != Mark.Owner)
            throw new InvalidOperationException("The other storage has a later batch, from another silo or cluster.");
        if (head.State.Version < Mark.Version)
            throw new InvalidOperationException("The other storage was emptied or restored. The feed fills it again.");
        if (head.State.Series is null || batch.Adopts)
            (head.State.Series, head.State.IsFilled, _isFilled) = ($"{Guid.NewGuid():N}", false, false);
        head.State.IsFilled |= _isFilled;
        await Parallel
            .ForEachAsync(batch.States.GroupBy(state => CopyIndex.PageOf(state.Id)), AtOnce(cancellationToken), async (states, token) =>
            {
                var page = await index.ReadAsync(states.Key);
                foreach (var state in states)
                {
                    token.ThrowIfCancellationRequested();
                    await (state.IsDeleted ? RemoveIfGoneAsync(state.Id, head.State, page) : CopyAsync(state.Id, head.State, page));
                }
            })
            .WaitAsync(cancellationToken);
        (head.State.Version, head.State.Owner) = (batch.Version, batch.Owner);
        await index.WriteAsync(CopyIndex.Head, head).WaitAsync(cancellationToken);
        Mark = new(batch.Version, batch.Owner);
    }

    /// <summary>Copies have no version, so it asks the cluster for the original of each.</summary>
    public async Task RemoveOlderAsync(long version, CancellationToken cancellationToken)
    {
        var head = (await index.ReadAsync(CopyIndex.Head).WaitAsync(cancellationToken)).State!;
        Exception? failure = null;
        await Parallel
            .ForAsync(0, CopyIndex.Pages, AtOnce(cancellationToken), async (number, token) =>
            {
                var page = await index.ReadAsync(number);
                foreach (var id in page.State!.States.ConvertAll(index.IdOf))
                    try
                    {
                        token.ThrowIfCancellationRequested();
                        await RemoveIfGoneAsync(id, head, page);
                    }
                    catch (Exception cause) when (cause is not (OperationCanceledException or RegisterException))
                    {
                        // One copy that cannot be read must not keep the others.
                        failure = new InvalidOperationException($"The copy of the {id} cannot be cleared. {cause.Message}", cause);
                    }
            })
            .WaitAsync(cancellationToken);
        if (failure is not null)
            throw failure;
        _isFilled = true;
    }

    private static ParallelOptions AtOnce(CancellationToken cancellationToken) =>
        new() { MaxDegreeOfParallelism = PagesAtOnce, CancellationToken = cancellationToken };

    private async Task CopyAsync(GrainStateId id, CopyPage head, GrainState<CopyPage> page) =>
        await LevelAsync(id, await classes.OfAsync(id), new(index, head, page, id));

    private async Task RemoveIfGoneAsync(GrainStateId id, CopyPage head, GrainState<CopyPage> page)
    {
        var entry = CopyIndex.EntryOf(id);
        if (!page.State!.States.Contains(entry) || await originals.FindAsync(id, withBytes: false) is not null)
            return;
        var guard = new CopyGuard(index, head, page, id);
        // A state that was written again meanwhile has a copy again.
        if (await ClearAsync(id, guard) is not Leveled.Copied)
            await guard.RecordAsync("");
    }

    /// <summary>A clear needs the copy's ETag, and so a class that reads the copy.</summary>
    private async Task<Leveled> ClearAsync(GrainStateId id, CopyGuard guard)
    {
        for (var types = new Queue<Type>(await classes.ReadersOfAsync(id)); ; )
            try
            {
                return await LevelAsync(id, types.Dequeue(), guard);
            }
            catch (Exception failure) when (types.Count > 0 && failure is not StateRefusedException && !MemoryShortage.Is(failure))
            {
                // The next class may fit.
            }
    }

    private Task<Leveled> LevelAsync(GrainStateId id, Type type, CopyGuard guard) =>
        (Task<Leveled>)LevelAs.MakeGenericMethod(type).Invoke(copies, [id.State, id.Grain, true, guard])!;
}
