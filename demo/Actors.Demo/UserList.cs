using System.Runtime.CompilerServices;
using System.Text.Json;
using Actors.Log;
using Actors.Log.Machines;
using Microsoft.Extensions.Logging;

namespace Actors.Demo;

/// <summary>The list that the user of the day is picked from. All nodes share it, it can change, and it outlives any node.</summary>
/// <inheritdoc cref="ReplicatedStateMachine{TState, TCommand, TResult}" path="/remarks"/>
/// <param name="registers">The cluster.</param>
/// <param name="founders">The first users. The first process that uses the list decides them, and later ones have no effect. At most
/// <see cref="FoundersMax"/>; null for none.</param>
/// <param name="name">Names the list, and the log of its changes.</param>
/// <param name="options">The defaults if null.</param>
/// <param name="time">The clock; the system's if null.</param>
/// <param name="loggers">Where the list writes warnings; nowhere if null.</param>
/// <exception cref="ArgumentException">See <see cref="ProblemOfFounders"/>.</exception>
public sealed class UserList(
    IRegisters registers,
    IReadOnlyList<string>? founders = null,
    string name = UserList.DefaultName,
    StateMachineOptions? options = null,
    TimeProvider? time = null,
    ILoggerFactory? loggers = null
) : IAsyncDisposable
{
    /// <summary>The name of the list that the user of the day is picked from.</summary>
    public const string DefaultName = "users";

    /// <summary>The greatest number of users: 1,000.</summary>
    public const int CountMax = 1_000;

    /// <summary>The greatest number of users at first: 50, which fit into one entry of the log.</summary>
    public const int FoundersMax = 50;

    /// <summary>The greatest length of a name in UTF-16 units: 200.</summary>
    public const int NameMax = 200;

    private readonly IReadOnlyList<string> _founders = ProblemOfFounders(founders ?? []) is { } problem
        ? throw new ArgumentException(problem, nameof(founders))
        : founders ?? [];

    private readonly ReplicatedStateMachine<UserListState, UserListCommand, UserListResult> _machine = new(
        registers,
        name,
        UserListState.Empty,
        static (state, command) => state.Apply(command),
        options,
        time,
        loggers
    );

    /// <summary>What is wrong with a name, null if nothing is.</summary>
    public static string? ProblemOf(string? user) =>
        PlainText.Problem("The name of a user", user, NameMax)
        ?? (user is "." or ".." ? "The name of a user is neither '.' nor '..', which no URL can carry." : null);

    /// <summary>What is wrong with the users at first, null if nothing is.</summary>
    public static string? ProblemOfFounders(IReadOnlyList<string> founders) =>
        founders.Count > FoundersMax
            ? $"At most {FoundersMax} users can be on the list at first; these are {founders.Count}. Add the others afterwards."
            : founders.Select(ProblemOf).FirstOrDefault(problem => problem is not null);

    /// <summary>Completes when this process knows the list. Later calls do not wait for that.</summary>
    public Task CatchUpAsync(CancellationToken cancellationToken = default) => _machine.QueryAsync(cancellationToken);

    /// <summary>The users on the list. Linearizable.</summary>
    public async Task<IReadOnlyList<string>> ReadAsync(CancellationToken cancellationToken = default)
    {
        var now = await _machine.QueryAsync(cancellationToken).ConfigureAwait(false);
        if (now.State.IsFounded || _founders.Count == 0)
            return now.State.Users;
        await _machine.ExecuteAsync(new UserListCommand(UserListAction.Found, _founders), cancellationToken).ConfigureAwait(false);
        return (await _machine.QueryAsync(cancellationToken).ConfigureAwait(false)).State.Users;
    }

    /// <summary>The list now, and again after each change, until it is cancelled.</summary>
    public async IAsyncEnumerable<IReadOnlyList<string>> FollowAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await using var changes = registers.Log<JsonElement>(name);
        var end = await changes.LengthAsync(cancellationToken).ConfigureAwait(false);
        yield return await ReadAsync(cancellationToken).ConfigureAwait(false);
        await foreach (var _ in changes.TailAsync(end, cancellationToken).ConfigureAwait(false))
            yield return await ReadAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Adds a user at the end of the list.</summary>
    /// <exception cref="ArgumentException">See <see cref="ProblemOf"/>.</exception>
    public async Task<UserListResult> AddAsync(string user, CancellationToken cancellationToken = default)
    {
        if (ProblemOf(user) is { } problem)
            throw new ArgumentException(problem, nameof(user));
        return await ChangeAsync(UserListAction.Add, user, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Removes a user from the list. The users of past days stay the same.</summary>
    /// <exception cref="ArgumentException">The name has an unpaired surrogate.</exception>
    public Task<UserListResult> RemoveAsync(string user, CancellationToken cancellationToken = default) =>
        ChangeAsync(UserListAction.Remove, user, cancellationToken);

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private async Task<UserListResult> ChangeAsync(UserListAction action, string user, CancellationToken cancellationToken)
    {
        // The first users come before the first change.
        await ReadAsync(cancellationToken).ConfigureAwait(false);
        return await _machine.ExecuteAsync(new UserListCommand(action, [user]), cancellationToken).ConfigureAwait(false);
    }
}
