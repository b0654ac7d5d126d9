namespace Actors.Server.Feeds;

/// <summary>Removes the rows that a list has not written. A failure here delays no change.</summary>
/// <param name="compare">Reads the selections of the running silos.</param>
internal sealed class ListEnd(FeedTarget target, FeedDelivery delivery, Func<Task<SelectionView>> compare)
{
    private RowRemoval? _removal;
    private volatile LeftRows? _left;

    /// <summary>Why the last removal has failed; null if it has not.</summary>
    public string? Failure { get; private set; }

    /// <summary>Whether the next step waits for the feed's next retry.</summary>
    public bool IsWaiting { get; set; }

    private AsideStates Aside => delivery.Aside;

    /// <summary>The grains whose old rows are all that keeps a backfill from ending; null if that is unknown.</summary>
    public IReadOnlySet<string>? GrainsLeftBy(long since) => _left is { } left && left.Since == since ? left.Grains : null;

    /// <returns>Whether the list is over.</returns>
    public async Task<bool> StepAsync(long since, CancellationToken cancellationToken)
    {
        var view = await compare();
        if (view.Silent is { } silo)
            return Wait($"Silo '{silo.Name}' may select other states, and does not answer ({silo.SilentBecause}).");
        if (_removal?.Version != since)
            _removal = new(since, Aside.Existing());
        // A broken handler has renewed no row, so the removal would empty its target.
        _removal.IsPostponed = view.IsDisputed || Aside.HasForgotten || (delivery.Failing is not null && delivery.Taken < since);
        try
        {
            if (!_removal.IsPostponed && !await target.RemoveStepAsync(_removal))
                return false;
        }
        catch (Exception failure) when (failure is not FeedChangedException && !cancellationToken.IsCancellationRequested)
        {
            await target.RequireUpAsync();
            if (failure is StateRefusedException { States: { Count: > 0 } states })
                _left = new(since, states.Select(state => $"{state.Grain}").ToHashSet());
            return Wait(failure.Message);
        }
        (Aside.OwesRemoval, _removal, _left, Failure) = (_removal.IsPostponed, null, null, null);
        return true;
    }

    /// <summary>Whether another list can now do what the last one has left out.</summary>
    public async Task<bool> IsListDueAsync() =>
        Aside.HasForgotten
            ? Aside.Count <= AsideStates.RememberedMax / 2
            : delivery is { Failing: null, Aside: { OwesRemoval: true, Count: <= AsideStates.NamedMax } } && !(await compare()).IsDisputed;

    private bool Wait(string reason)
    {
        (Failure, IsWaiting) = ($"The feed cannot remove the rows of states that are gone. {reason}", true);
        return false;
    }

    private sealed record LeftRows(long Since, IReadOnlySet<string> Grains);
}
