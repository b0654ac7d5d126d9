using Orleans.Storage;

namespace Actors.GrainState.Storage;

/// <summary>What it took to give two storages the same state.</summary>
internal enum Leveled
{
    None,
    NotFound,
    MovedIn,
    Copied,
    Cleared,
    Failed,
}

/// <summary>Watches the changes of one copy, and throws to refuse one.</summary>
internal interface ICopyGuard
{
    /// <param name="etag">The ETag of the copy; empty if there is no copy, and null if the storage has no ETags.</param>
    /// <param name="differs">Whether the change would lose the copy's value, or its absence.</param>
    Task BeforeChangeAsync(string? etag, bool differs);

    /// <param name="etag">The ETag with which the written copy reads back.</param>
    Task OnCopiedAsync(string etag);
}

/// <summary>Keeps copies of states in another storage.</summary>
/// <param name="here">The storage in registers.</param>
/// <param name="other">The storage with the copies.</param>
/// <param name="movesIn">Whether the application comes from the other storage, so that a state moves in if only that has it. Otherwise it
/// leaves for that storage: such a state is cleared there, and each copy must read back equal.</param>
internal sealed class StateCopies(WriteOnceGrainStorage here, IGrainStorage other, bool movesIn)
{
    private const int AttemptsMax = 10;

    /// <summary>Makes both storages have the same state.</summary>
    /// <remarks>It reads the other storage first. If a later version is copied there meanwhile, the ETag that it has read is stale, and it
    /// begins again. So however many callers copy at the same time, the latest version stays. One case is left to the next sweep: the state
    /// was cleared before its first copy, and that copy comes late.</remarks>
    /// <param name="isNew">Whether the caller has just written a version.</param>
    /// <param name="guard">Null if any copy may be replaced.</param>
    public async Task<Leveled> LevelAsync<T>(string stateName, GrainId grainId, bool isNew, ICopyGuard? guard = null)
    {
        for (var attempt = 1; ; attempt++)
            try
            {
                var there = here.Empty<T>();
                await other.ReadStateAsync(stateName, grainId, there).ConfigureAwait(false);
                var latest = await here.FindAsync<T>(stateName, grainId).ConfigureAwait(false);
                if (movesIn && latest is null)
                {
                    if (!there.RecordExists)
                        return Leveled.NotFound;
                    await here.BeginAsync(stateName, grainId, there.State).ConfigureAwait(false);
                    return Leveled.MovedIn;
                }
                latest ??= here.Empty<T>();
                if (!MustCopy(latest, there, isNew))
                    return Leveled.None;
                if (guard is not null)
                    await guard
                        .BeforeChangeAsync(there.RecordExists ? there.ETag : "", MustCopy(latest, there, isNew: false))
                        .ConfigureAwait(false);
                there.State = latest.State;
                await (
                    latest.RecordExists
                        ? other.WriteStateAsync(stateName, grainId, there)
                        : other.ClearStateAsync(stateName, grainId, there)
                ).ConfigureAwait(false);
                if (!movesIn && latest.RecordExists)
                    await RequireEqualAsync(stateName, grainId, latest.State, there.ETag, guard).ConfigureAwait(false);
                return latest.RecordExists ? Leveled.Copied : Leveled.Cleared;
            }
            catch (InconsistentStateException) when (attempt < AttemptsMax)
            {
                // Another caller was first.
            }
    }

    /// <summary>Orleans' JSON refuses some classes only when it reads them, and drops members that the registers keep.</summary>
    private async Task RequireEqualAsync<T>(string stateName, GrainId grainId, T? written, string? etag, ICopyGuard? guard)
    {
        var read = here.Empty<T>();
        await other.ReadStateAsync(stateName, grainId, read).ConfigureAwait(false);
        if (read.RecordExists && read.ETag == etag && etag is not (null or "") && guard is not null)
            await guard.OnCopiedAsync(etag).ConfigureAwait(false);
        if (read.ETag == etag && !here.AreEqual(written, read.State))
            throw new InvalidDataException(
                $"The other storage reads this {typeof(T)} back changed. Orleans' JSON loses private members, and a false, 0 or null "
                    + "whose member has an initializer. Change the class, or the serializer of that storage."
            );
    }

    /// <summary>A new version is copied even if the other storage has an equal state: its new ETag stops a caller that still copies an
    /// earlier version.</summary>
    private bool MustCopy<T>(GrainState<T> latest, GrainState<T> there, bool isNew) =>
        latest.RecordExists ? isNew || !there.RecordExists || !here.AreEqual(latest.State, there.State) : there.RecordExists;
}
