using Actors.Protocol.Register;

namespace Actors;

/// <summary>
/// A variable that starts empty and takes exactly one value, permanently. Every caller that proposes a value learns which value won:
/// <code>
/// var state = registers.WriteOnce&lt;OrderState&gt;("orders/17/outcome");
/// var decision = await state.TryInitializeAsync(OrderState.Shipped);
/// if (!decision.Won) Console.WriteLine($"Too late: {decision.Value}.");
/// </code>
/// </summary>
/// <typeparam name="T">Written as JSON, with its public properties and fields. Null, 0 and empty are values like any
/// other.</typeparam>
public interface IWriteOnce<T>
{
    /// <summary>Proposes a value, and returns the value that the variable has permanently.</summary>
    /// <param name="value">The value to propose.</param>
    /// <param name="cancellationToken">Stops waiting. The proposal may win all the same.</param>
    /// <exception cref="ArgumentException">The value is too large, would not read back equal, or has text with an unpaired surrogate.
    /// Nothing was proposed.</exception>
    /// <exception cref="NoQuorumException">Too few nodes answer. The proposal may yet win.</exception>
    /// <exception cref="UnknownOutcomeException">No answer before the deadline. The proposal may yet win.</exception>
    Task<Decision<T>> TryInitializeAsync(T value, CancellationToken cancellationToken = default) =>
        TryInitializeAsync(value, ProposalId.New(), cancellationToken);

    /// <summary>The same under a given id: after an unknown outcome, a retry with this id is still the same proposal.</summary>
    /// <inheritdoc cref="TryInitializeAsync(T, CancellationToken)"/>
    /// <param name="value">The value to propose; the same in every retry.</param>
    /// <param name="proposal">Names this proposal. Never use one id for two values.</param>
    /// <param name="cancellationToken">Stops waiting. The proposal may win all the same.</param>
    Task<Decision<T>> TryInitializeAsync(T value, ProposalId proposal, CancellationToken cancellationToken = default);

    /// <summary>Returns the value, or null if the variable was undecided at some moment during the call. Linearizable: once a caller has
    /// learned the value, every read that starts afterwards returns it.</summary>
    /// <inheritdoc cref="TryInitializeAsync(T, CancellationToken)" path="/exception"/>
    Task<DecidedValue<T>?> ReadAsync(CancellationToken cancellationToken = default);

    /// <summary>Waits until a proposal has won, and returns its value. The wait has no limit, and outlasts failures.</summary>
    /// <exception cref="OperationCanceledException">Only the token ends the wait early.</exception>
    Task<T> WaitForValueAsync(CancellationToken cancellationToken = default);
}

/// <summary>The answer to a proposal: the value that the variable has permanently.</summary>
/// <param name="Value">The value that won.</param>
/// <param name="WinningId">The id of the proposal that won.</param>
/// <param name="Won">Whether the proposal of this call won. At most one proposal ever wins.</param>
public sealed record Decision<T>(T Value, ProposalId WinningId, bool Won);

/// <summary>The value of a decided variable, as a reader sees it.</summary>
/// <param name="Value">The value that won.</param>
/// <param name="WinningId">The id of the proposal that won.</param>
public sealed record DecidedValue<T>(T Value, ProposalId WinningId);
