using Actors.Log;

namespace Actors.GrainState.Versions;

/// <summary>The logs that belong to grains: see <see cref="GrainLogNames"/>.</summary>
/// <param name="registers">Returns the registers of this silo. Called when they are needed.</param>
/// <param name="timeout">How long a call asks before its outcome is unknown.</param>
internal sealed class GrainLogs(Func<IRegisters> registers, TimeSpan timeout, TimeProvider time, StateAdmission? admission = null)
{
    private readonly WaitingTrims _waiting = new();

    /// <inheritdoc cref="Infrastructure.ClusterRoom.RequireAsync"/>
    public ValueTask RequireRoomAsync() => Infrastructure.ClusterRoom.RequireAsync(registers());

    /// <summary>The clock of the library, which the application's tests do not stop.</summary>
    public TimeProvider Time => time;

    /// <summary>By default, each call is admitted at once.</summary>
    public StateAdmission Admission { get; } = admission ?? new(static () => null, default);

    /// <summary>The log of a grain's state.</summary>
    /// <exception cref="ArgumentException">A name is not well-formed Unicode.</exception>
    public StateLog StateOf(GrainStateId id, bool keepsName = false) => new(id, Of(GrainLogNames.Of(id)), keepsName);

    /// <summary>The log of a state by its own name, which may be a hash.</summary>
    public StateLog StateOf(string log) => new(null, Of(log), keepsName: false);

    /// <summary>The log of a grain's fencing tokens.</summary>
    /// <inheritdoc cref="StateOf(GrainStateId, bool)" path="/exception"/>
    public LogLife FenceOf(GrainId grain) => Of(GrainLogNames.FenceOf(grain));

    /// <summary>The log with a name.</summary>
    public LogLife Of(string name) => new(new LogSlots(registers(), name, new LifeGeneration()), new(timeout), time, _waiting);

    /// <summary>The state in a hashed log; null if its name is not stored.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<GrainStateId?> FindNameAsync(string log) =>
        GrainLogNames.NameLogOf(log) is { } names
        && GrainLogNames.Parse(await Of(names).ReadAsync(0).ConfigureAwait(false)) is { } id
        && GrainLogNames.Of(id) == log
            ? id
            : null;
}
