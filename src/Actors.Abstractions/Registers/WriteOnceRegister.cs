using System.Text.Json;
using Actors.Protocol.Register;
using Actors.Values;

namespace Actors;

/// <summary>A write-once variable kept in a register.</summary>
internal sealed class WriteOnceRegister<T>(IRegisters registers, RegisterKey key, JsonSerializerOptions? json) : IWriteOnce<T>
{
    private readonly ValueJson<T> _json = ValueJson<T>.Of(json);

    public async Task<Decision<T>> TryInitializeAsync(T value, ProposalId proposal, CancellationToken cancellationToken = default)
    {
        var own = new Proposal(proposal, Write(value));
        var winner = await ProposeAsync(own, cancellationToken).ConfigureAwait(false);
        // The id was used for two values, so neither user may believe that it won.
        if (winner.Id == proposal && winner != own)
            throw new ArgumentException($"Proposal id {proposal} was used for another value of register '{key}'.", nameof(proposal));
        return new Decision<T>(Read(winner.Value), winner.Id, Won: winner.Id == proposal);
    }

    public async Task<DecidedValue<T>?> ReadAsync(CancellationToken cancellationToken = default) =>
        await ReadWinnerAsync(cancellationToken).ConfigureAwait(false) is { } winner
            ? new DecidedValue<T>(Read(winner.Value), winner.Id)
            : null;

    public async Task<T> WaitForValueAsync(CancellationToken cancellationToken = default) =>
        Read((await registers.WaitAsync(key, cancellationToken).ConfigureAwait(false)).Value);

    public Task<Proposal> ProposeAsync(Proposal own, CancellationToken cancellationToken) =>
        WinnerAsync(registers.ProposeAsync(key, own, cancellationToken))!;

    public Task<Proposal?> ReadWinnerAsync(CancellationToken cancellationToken) => WinnerAsync(registers.ReadAsync(key, cancellationToken));

    /// <exception cref="ArgumentException">The value is too large, or see <see cref="ValueJson{T}.Write(T)"/>.</exception>
    public RegisterValue Write(T value) => new(_json.Write(value), "application/json");

    /// <inheritdoc cref="ValueJson{T}.Read"/>
    public T Read(RegisterValue value) => _json.Read(value.Bytes.Span);

    /// <summary>Turns a lost call into an unknown outcome: the call may have reached the silo.</summary>
    private async Task<Proposal?> WinnerAsync(Task<Outcome> call)
    {
        try
        {
            return (await call.ConfigureAwait(false)).Winner(key);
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
