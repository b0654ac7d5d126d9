using Actors.GrainState.Storage;

namespace Actors.Server.Leaving;

/// <summary>Keeps the index in step with one change of a copy, and refuses the change if another writer has the copy by now: the
/// application has switched to the other storage, and the feed is left over.</summary>
/// <remarks>The id enters the index before the change, so no crash hides a copy. The ETag leaves the index for that time, so no crash
/// makes the feed's own write look foreign.</remarks>
/// <param name="head">The head of the index.</param>
/// <param name="page">The page of the state.</param>
internal sealed class CopyGuard(CopyIndex index, CopyPage head, GrainState<CopyPage> page, GrainStateId id) : ICopyGuard
{
    private readonly string _entry = CopyIndex.EntryOf(id);
    private readonly string? _expected = page.State!.ETagOf(CopyIndex.EntryOf(id), head);

    public async Task BeforeChangeAsync(string? etag, bool differs)
    {
        var isNew = !page.State!.States.Contains(_entry);
        if (isNew)
            await index.RequireOwnRowAsync(id, page.State);
        if (differs && _expected is not null && etag is not null && etag != _expected)
        {
            // An attempt that has lost against the other writer has removed the ETag.
            await RecordAsync(_expected);
            throw new StateRefusedException(
                "another writer has changed the copy. If the application has switched to that storage, remove the feed. "
                    + "To overwrite all copies, run 'actors feed adopt'"
            )
            {
                States = [id],
            };
        }
        if (isNew)
            page.State.States.Add(_entry);
        await RecordAsync(null);
    }

    public Task OnCopiedAsync(string etag) => RecordAsync(etag);

    /// <summary>The write fails if another leader has changed the page.</summary>
    /// <param name="etag">Empty if the feed has no copy; null if the ETag is unknown.</param>
    public Task RecordAsync(string? etag)
    {
        var stored = page.State!;
        if (stored.Series != head.Series || stored.ETags is null)
            (stored.Series, stored.ETags) = (head.Series, []);
        if (etag is "")
            stored.States.Remove(_entry);
        if (etag is null or "")
            stored.ETags.Remove(_entry);
        else
            stored.ETags[_entry] = etag;
        return index.WriteAsync(CopyIndex.PageOf(id), page);
    }
}
