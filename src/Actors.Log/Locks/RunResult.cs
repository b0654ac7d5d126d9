using System.Text;
using Actors.Protocol.Register;
using Actors.Values;

namespace Actors.Log.Locks;

/// <summary>The register that records a finished run: with its result, or with the reason why the result was not stored.</summary>
internal sealed class RunResult<T>
{
    /// <summary>The reason is no JSON, so a caller of 0.9 fails too, and does not repeat the job.</summary>
    private const string UnstoredType = "application/vnd.actors.unstored-result";

    private const int ReasonMax = 2_000;

    private static readonly Lazy<Difference?> Loss = new(() => new LossyTypes(ValueJson<T>.Of(null).Widest.Options).Find(typeof(T)));

    private readonly IRegisters _registers;
    private readonly RegisterKey _key;
    private readonly TimeProvider _time;
    private readonly WriteOnceRegister<T> _register;

    /// <exception cref="ArgumentException">The type has a member that cannot be read back.</exception>
    public RunResult(IRegisters registers, RegisterKey key, TimeProvider time)
    {
        if (Loss.Value is { } loss)
            throw new ArgumentException($"A result of {typeof(T)} would not read back equal, so the job was not begun. {loss}");
        (_registers, _key, _time, _register) = (registers, key, time, new(registers, key, null));
    }

    /// <summary>The result; null if no run has finished. Outlasts outages.</summary>
    public async Task<DecidedValue<T>?> ReadAsync(CancellationToken cancellationToken) =>
        await RegisterRetry.UntilKnownAsync(_register.ReadWinnerAsync, _time, cancellationToken).ConfigureAwait(false) is { } winner
            ? new(Read(winner.Value), winner.Id)
            : null;

    /// <summary>Completes once a run has finished.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _registers.WaitAsync(_key, cancellationToken);

    /// <summary>Records a finished run, and returns the result of the first one. Outlasts outages.</summary>
    public async Task<T> DecideAsync(T value, CancellationToken cancellationToken)
    {
        var own = new Proposal(ProposalId.New(), Write(value));
        var winner = await RegisterRetry
            .UntilKnownAsync(token => _register.ProposeAsync(own, token), _time, cancellationToken)
            .ConfigureAwait(false);
        return Read(winner.Value);
    }

    private RegisterValue Write(T value)
    {
        try
        {
            return _register.Write(value);
        }
        catch (Exception exception)
        {
            var reason = exception.Message[..Math.Min(exception.Message.Length, ReasonMax)];
            return new(Encoding.UTF8.GetBytes($"The job has finished, and is not repeated, but it has no result. {reason}"), UnstoredType);
        }
    }

    private T Read(RegisterValue value) =>
        value.ContentType is UnstoredType
            ? throw new ArgumentException($"Run '{_key}': {Encoding.UTF8.GetString(value.Bytes.Span)}")
            : _register.Read(value);
}
