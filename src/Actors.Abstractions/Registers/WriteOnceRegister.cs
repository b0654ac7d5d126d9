using System.Text.Json;
using Actors.Protocol.Register;

namespace Actors;

/// <summary>A write-once variable kept in a register.</summary>
internal sealed class WriteOnceRegister<T>(IRegisters registers, RegisterKey key, JsonSerializerOptions? json) : IWriteOnce<T>
{
    public async Task<Decision<T>> TryInitializeAsync(T value, ProposalId proposal, CancellationToken cancellationToken = default)
    {
        var own = new Proposal(proposal, JsonValue.Write(value, json));
        var winner = (await AnswerAsync(registers.ProposeAsync(key, own, cancellationToken)).ConfigureAwait(false)).Winner(key)!;
        // The id was used for two values, so neither user may believe that it won.
        if (winner.Id == proposal && winner != own)
            throw new ArgumentException($"Proposal id {proposal} was used for another value of register '{key}'.", nameof(proposal));
        return new Decision<T>(JsonValue.Read<T>(winner.Value, json), winner.Id, Won: winner.Id == proposal);
    }

    public async Task<DecidedValue<T>?> ReadAsync(CancellationToken cancellationToken = default) =>
        (await AnswerAsync(registers.ReadAsync(key, cancellationToken)).ConfigureAwait(false)).Winner(key) is { } winner
            ? new DecidedValue<T>(JsonValue.Read<T>(winner.Value, json), winner.Id)
            : null;

    public async Task<T> WaitForValueAsync(CancellationToken cancellationToken = default) =>
        JsonValue.Read<T>((await registers.WaitAsync(key, cancellationToken).ConfigureAwait(false)).Value, json);

    /// <summary>Turns a lost call into an unknown outcome: the call may have reached the silo.</summary>
    private async Task<Outcome> AnswerAsync(Task<Outcome> call)
    {
        try
        {
            return await call.ConfigureAwait(false);
        }
        catch (Exception exception) when (exception is TimeoutException or OrleansException)
        {
            throw new UnknownOutcomeException(
                $"Register '{key}': the call ended without an answer. {exception.Message}",
                "The proposal may still win: retry with the same proposal id.",
                exception
            );
        }
    }
}
