namespace Actors.Operations;

/// <summary>Shows an operator what an application has stored: in a cluster, or in a backup (<see cref="BackupData"/>).</summary>
/// <remarks>In a silo, calls throw what <see cref="IGrainStates"/> throws. Through an <see cref="OperatorClient"/>, they throw
/// <see cref="UnreachableException"/> or a <see cref="RegisterException"/> if a retry may help, and else a
/// <see cref="RefusedException"/>.</remarks>
internal interface IStoredData
{
    /// <summary>See <see cref="IGrainStates.ListPageAsync"/>. All states of one grain are the query with
    /// <see cref="StateQuery.IsExact"/>.</summary>
    /// <param name="query">Which states.</param>
    /// <param name="after">The token of the page before; null for the first page.</param>
    /// <param name="limit">The most states, 1 to 10,000.</param>
    /// <param name="withBytes">Whether to fill <see cref="StoredState.Bytes"/>.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    Task<StatePage> ListStatesAsync(StateQuery query, string? after, int limit, bool withBytes, CancellationToken cancellationToken);

    /// <summary>What fills the stores. A cluster answers at once.</summary>
    /// <param name="recount">Whether to begin a new count, unless one runs. Ask again without it until <see cref="Usage.Counting"/> is
    /// null.</param>
    /// <param name="cancellationToken">Ends the call, but no count.</param>
    Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken);
}

/// <summary>Also shows what only a running cluster can show, and changes it.</summary>
internal interface ILiveData : IStoredData
{
    /// <inheritdoc cref="IRegisters.ListPageAsync"/>
    Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken);

    /// <summary>The grain classes of the silos that answer and run the node's release.</summary>
    Task<GrainClass[]> ListClassesAsync(CancellationToken cancellationToken);

    /// <summary>Lists reminders in the ordinal order of their grains and names.</summary>
    /// <param name="prefix">What the ids of their grains begin with.</param>
    /// <param name="after">The token of the page before; null for the first page.</param>
    /// <param name="limit">The most reminders, 1 to 10,000.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="NotSupportedException">The application does not keep its reminders in the registers.</exception>
    Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken);

    /// <summary>Removes a reminder, and stops its timer.</summary>
    /// <returns>False if the grain has no such reminder.</returns>
    Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken cancellationToken);

    /// <summary>Writes a new version of a state or clears it, at a silo that has the class of the grain if there is one.</summary>
    /// <exception cref="RegisterException">The outcome is unknown. The same change again gives
    /// <see cref="StateChangeOutcome.Unchanged"/> if it was made.</exception>
    Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken cancellationToken);

    /// <summary>Makes or checks some changes of a revert side by side, each by itself. It refuses transactional states.</summary>
    /// <inheritdoc cref="ChangeStateAsync" path="/exception"/>
    Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun, CancellationToken cancellationToken);

    /// <summary>Does the same as <see cref="ChangeStateAsync"/> for some states of an import, side by side.</summary>
    /// <param name="changes">All are dry runs, or none is. All have <see cref="StateChange.MayHaveMore"/>.</param>
    /// <inheritdoc cref="ChangeStateAsync" path="/exception"/>
    Task<StateChangeResult[]> ImportAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken);

    /// <summary>Makes one step of a rename. Any step may be repeated.</summary>
    /// <param name="rename">What to move.</param>
    /// <param name="after">The token of the step before; null for the first step.</param>
    /// <param name="isDryRun">Whether to check and count only.</param>
    /// <param name="cancellationToken">Ends the call, but not the step.</param>
    /// <exception cref="RefusedException">A silo has the old class, or a storage has <c>MoveFrom</c>.</exception>
    Task<RenameStep> RenameAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken cancellationToken);
}

/// <summary>A part of a list of reminders.</summary>
/// <param name="Reminders">The reminders.</param>
/// <param name="Next">The token for the next page; null if this is the last one.</param>
/// <param name="Total">How many reminders have the prefix.</param>
internal sealed record ReminderPage(IReadOnlyList<ReminderStatus> Reminders, string? Next, int Total);

/// <summary>A reminder.</summary>
/// <param name="Grain">The id of its grain.</param>
/// <param name="Name">Its name.</param>
/// <param name="StartAt">When its first tick is due.</param>
/// <param name="Period">The time between two ticks.</param>
/// <param name="Next">When its next tick is due. It is in the past if the first tick is late.</param>
internal sealed record ReminderStatus(string Grain, string Name, DateTimeOffset StartAt, TimeSpan Period, DateTimeOffset Next);
