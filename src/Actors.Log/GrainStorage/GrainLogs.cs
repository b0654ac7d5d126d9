using Actors.Protocol.Register;

namespace Actors.Log.GrainStorage;

/// <summary>The logs that belong to grains: see <see cref="GrainLogNames"/>.</summary>
/// <param name="registers">Returns the registers of this silo. Called when they are needed.</param>
/// <param name="timeout">How long a call asks before its outcome is unknown.</param>
/// <param name="time">The clock.</param>
internal sealed class GrainLogs(Func<IRegisters> registers, TimeSpan timeout, TimeProvider time)
{
    /// <summary>The log of a grain's state.</summary>
    /// <exception cref="ArgumentException">A name is not well-formed Unicode.</exception>
    public GrainLog StateOf(string storage, string state, GrainId grain) => Of(GrainLogNames.Of(new(grain, state, storage)));

    /// <summary>The log of a grain's fencing tokens.</summary>
    /// <inheritdoc cref="StateOf" path="/exception"/>
    public GrainLog FenceOf(GrainId grain) => Of(GrainLogNames.FenceOf(grain));

    /// <summary>The log with a name.</summary>
    public GrainLog Of(string name) => new(new LogSlots(registers(), name), timeout, time);

    /// <summary>Stores the name of a state if its log has only a hash of it, so that lists can place it.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public Task NameAsync(StateLog log, GrainStateId id) =>
        GrainLogNames.NameLogOf(log.Name) is { } names && GrainLogNames.NameRecordOf(id) is { } name
            ? Of(names).DecideAsync(0, new Proposal(ProposalId.New(), name))
            : Task.CompletedTask;

    /// <summary>The state in a hashed log; null if its name is not stored.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<GrainStateId?> FindNameAsync(string log) =>
        GrainLogNames.NameLogOf(log) is { } names
        && GrainLogNames.Parse(await Of(names).ReadAsync(0).ConfigureAwait(false)) is { } id
        && GrainLogNames.Of(id) == log
            ? id
            : null;
}
