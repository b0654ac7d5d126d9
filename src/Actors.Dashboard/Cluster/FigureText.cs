using System.Globalization;
using Actors.Operations;

namespace Actors.Dashboard.Cluster;

/// <summary>Formats numbers with few digits.</summary>
internal static class FigureText
{
    /// <summary>One failure in a minute must not look like none.</summary>
    public static string Rate(double number) =>
        number.ToString(
            number < 0.1 ? "0.###"
                : number < 10 ? "0.#"
                : "N0",
            CultureInfo.InvariantCulture
        );

    public static string Number(double number) => number.ToString("0.#", CultureInfo.InvariantCulture);

    public static string Count(long count) => count.ToString("N0", CultureInfo.InvariantCulture);

    public static string Share(double share) => share.ToString("0 %", CultureInfo.InvariantCulture);

    public static string Seconds(double seconds) =>
        seconds switch
        {
            0 => "0",
            < 0.001 => $"{Number(Math.Round(seconds * 1e6))} µs",
            < 0.1 => $"{Number(seconds * 1e3)} ms",
            < 1 => $"{Number(Math.Round(seconds * 1e3))} ms",
            _ => $"{Number(seconds)} s",
        };

    public static string Bytes(double bytes) => Amounts.OfBytes((long)bytes);
}
