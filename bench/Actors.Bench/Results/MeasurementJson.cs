using System.Text.Json;
using System.Text.Json.Serialization;

namespace Actors.Bench.Results;

/// <summary>Measurements as JSON, one object a line.</summary>
[JsonSourceGenerationOptions(DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(Measurement))]
internal sealed partial class MeasurementJson : JsonSerializerContext
{
    /// <summary>Numbers with six significant digits: more of them mean nothing.</summary>
    public static string Line(Measurement measurement) =>
        JsonSerializer.Serialize(
            measurement with
            {
                OpsS = Short(measurement.OpsS),
                P50Ms = Short(measurement.P50Ms),
                P99Ms = Short(measurement.P99Ms),
                CpuSPer1000 = Short(measurement.CpuSPer1000),
                GapMs = Short(measurement.GapMs),
                ReadyS = Short(measurement.ReadyS),
                CorePercent = Short(measurement.CorePercent),
                FailedPercent = Short(measurement.FailedPercent),
                Syncs = Short(measurement.Syncs),
                Bytes = Short(measurement.Bytes),
                RowWrites = Short(measurement.RowWrites),
                Gets = Short(measurement.Gets),
                Allocated = Short(measurement.Allocated),
                WorkItems = Short(measurement.WorkItems),
                CompileS = Short(measurement.CompileS),
            },
            Default.Measurement
        );

    /// <summary>What <see cref="Line"/> has written.</summary>
    public static Measurement Read(string line) => JsonSerializer.Deserialize(line, Default.Measurement)!;

    private static double? Short(double? number)
    {
        const int Digits = 6;
        if (number is null or 0)
            return number;
        var decimals = Digits - 1 - (int)Math.Floor(Math.Log10(Math.Abs(number.Value)));
        return Math.Round(number.Value, Math.Clamp(decimals, 0, 15));
    }
}
