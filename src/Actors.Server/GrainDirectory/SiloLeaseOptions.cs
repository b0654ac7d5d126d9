namespace Actors;

/// <summary>Options for the lease of a silo. See <see cref="Orleans.Hosting.SiloLeaseSiloBuilderExtensions"/>.</summary>
public sealed class SiloLeaseOptions
{
    private static readonly TimeSpan LengthMin = TimeSpan.FromSeconds(1),
        LengthMax = TimeSpan.FromSeconds(20);

    /// <summary>How long a silo may begin calls after its last membership check, 1 to 20 s. Default: 10 s.</summary>
    /// <remarks>It asks three times in that time. After a silo is declared dead, its grains wait for that time, plus the drift, before they
    /// move. Orleans gives up an activation after 30 s.</remarks>
    public TimeSpan Length { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How much faster one clock may run than another, 0.001 to 1. The value must cover the real clock drift between all silos.
    /// Default: 0.05, which is 5 %.</summary>
    public double Drift { get; set; } = 0.05;

    /// <summary>Whether to end the process if it wakes from a pause with calls still running and an expired lease. Default:
    /// false.</summary>
    /// <remarks>Only calls on grains that demand the lease count. There is no orderly stop, and something must start the process
    /// again.</remarks>
    public bool EndsAfterPause { get; set; }

    /// <summary>How long other silos wait.</summary>
    internal TimeSpan Hold => Length * (1 + Drift);

    internal string? Problem() =>
        Length < LengthMin || Length > LengthMax ? $"{nameof(Length)} must be between {LengthMin} and {LengthMax}; it is {Length}."
        : Drift is not (>= 0.001 and <= 1) ? $"{nameof(Drift)} must be between 0.001 and 1; it is {Drift}."
        : null;
}
