using System.Globalization;
using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>The progress of a node that inherits registers from the other nodes.</summary>
public sealed record InheritanceProgress
{
    /// <summary>How many registers it has inherited since it began, or since its last start. The floor of a log counts as one.</summary>
    public long Registers { get; init; }

    /// <summary>About how many there are in all; 0 if that is not known yet.</summary>
    public long Total { get; init; }

    /// <summary>About how many bytes the inherited registers have: those of their keys and values.</summary>
    public long Bytes { get; init; }

    /// <summary>How long it has taken so far.</summary>
    public double Seconds { get; init; }

    /// <summary>What it waits for; null if it makes progress.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>How many registers it inherits in a second; 0 if that is not known yet.</summary>
    [JsonIgnore]
    public double Rate => Seconds > 0 ? Registers / Seconds : 0;

    /// <summary>The progress as a sentence whose subject is the node: registers, bytes, speed, time left, and what it waits for.</summary>
    public override string ToString()
    {
        var waits = WaitsFor is null ? "" : $". Waits: {WaitsFor}";
        if (Total == 0)
            return $"begins to inherit{waits}";
        var size = Amounts.OfBytes(Bytes);
        var left = Rate > 0 ? string.Create(CultureInfo.InvariantCulture, $", {(Total - Registers) / Rate:0} s left") : "";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"has inherited {Registers:N0} of about {Total:N0} registers, {size}, {Rate:N0} registers a second{left}{waits}"
        );
    }
}
