using Actors.Bench.Results;

namespace Actors.Bench.Tls;

/// <summary>Compares our nodes with and without TLS.</summary>
internal static class TlsComparison
{
    public const string WithTls = "with TLS",
        Open = "without";

    public static Comparison Comparison { get; } =
        new(
            "tls",
            WithTls,
            [Open],
            [
                new("decisions/s, 1 caller", "decide", 1, one => one.OpsS, 0),
                new("decisions/s, 64 callers", "decide", 64, one => one.OpsS, 0),
                new("p50 ms, 1 caller", "decide", 1, one => one.P50Ms, 2),
                new("p50 ms, 64 callers", "decide", 64, one => one.P50Ms, 2),
            ]
        )
        {
            ShowsOnlyRatios = true,
        };
}
