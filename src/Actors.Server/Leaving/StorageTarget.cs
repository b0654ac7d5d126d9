using System.Reflection;
using Actors.GrainState.Listing;
using Actors.GrainState.Storage;

namespace Actors.Server.Leaving;

/// <summary>A feed's handler for any grain storage. That has no transactions to fence off a former leader. So a batch only names
/// the states, and <see cref="StateCopies"/> reads their latest versions.</summary>
internal sealed class StorageTarget(StateCopies copies, CopyIndex index, CopiedClasses classes, StateListing originals) : IStateFeedHandler
{
    private const int PagesAtOnce = 16;

    private static readonly MethodInfo LevelAs = typeof(StateCopies).GetMethod(nameof(StateCopies.LevelAsync))!;

    private long _seen;

    public async Task<long?> GetVersionAsync(CancellationToken cancellationToken) =>
        _seen = (await index.ReadAsync(CopyIndex.Head)).State!.Version;

    public async Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        var head = await index.ReadAsync(CopyIndex.Head);
        if (head.State!.Version >= batch.Version)
            throw new InvalidOperationException("The other storage has a later batch, from another silo or cluster.");
        if (head.State.Version < _seen)
            throw new InvalidOperationException("The other storage was emptied or restored. The feed fills it again.");
        await Parallel.ForEachAsync(
            batch.States.GroupBy(state => CopyIndex.PageOf(state.Id)),
            AtOnce(cancellationToken),
            async (states, token) =>
            {
                var page = await index.ReadAsync(states.Key);
                foreach (var state in states)
                {
                    token.ThrowIfCancellationRequested();
                    await (state.IsDeleted ? RemoveIfGoneAsync(state.Id, page) : CopyAsync(state.Id, page));
                }
            }
        );
        head.State.Version = batch.Version;
        await index.WriteAsync(CopyIndex.Head, head);
        _seen = batch.Version;
    }

    /// <summary>Copies have no version, so it asks the cluster for the original of each.</summary>
    public async Task RemoveOlderAsync(long version, CancellationToken cancellationToken)
    {
        Exception? failure = null;
        await Parallel.ForAsync(0, CopyIndex.Pages, AtOnce(cancellationToken), async (number, token) =>
        {
            var page = await index.ReadAsync(number);
            foreach (var id in page.State!.States.ConvertAll(index.IdOf))
                try
                {
                    token.ThrowIfCancellationRequested();
                    await RemoveIfGoneAsync(id, page);
                }
                catch (Exception cause) when (cause is not (OperationCanceledException or RegisterException))
                {
                    // One copy that cannot be read must not keep the others.
                    failure = new InvalidOperationException($"The copy of the {id} cannot be cleared. {cause.Message}", cause);
                }
        });
        if (failure is not null)
            throw failure;
    }

    private static ParallelOptions AtOnce(CancellationToken cancellationToken) =>
        new() { MaxDegreeOfParallelism = PagesAtOnce, CancellationToken = cancellationToken };

    /// <summary>An id enters the index before its copy is written, and leaves it after that is cleared: no crash hides a copy.</summary>
    private async Task CopyAsync(GrainStateId id, GrainState<CopyPage> page)
    {
        var (type, entry) = (await classes.OfAsync(id), CopyIndex.EntryOf(id));
        if (!page.State!.States.Contains(entry))
        {
            await index.RequireOwnRowAsync(id, page.State);
            page.State.States.Add(entry);
            await index.WriteAsync(CopyIndex.PageOf(id), page);
        }
        await LevelAsync(id, type);
    }

    private async Task RemoveIfGoneAsync(GrainStateId id, GrainState<CopyPage> page)
    {
        var entry = CopyIndex.EntryOf(id);
        if (!page.State!.States.Contains(entry) || await originals.FindAsync(id, withBytes: false) is not null)
            return;
        // A state that was written again meanwhile has a copy again.
        if (await LevelAsync(id, await classes.OfAsync(id)) is Leveled.Copied)
            return;
        page.State.States.Remove(entry);
        await index.WriteAsync(CopyIndex.PageOf(id), page);
    }

    private Task<Leveled> LevelAsync(GrainStateId id, Type type) =>
        (Task<Leveled>)LevelAs.MakeGenericMethod(type).Invoke(copies, [id.State, id.Grain, true])!;
}
