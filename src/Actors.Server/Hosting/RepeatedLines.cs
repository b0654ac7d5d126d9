using Actors.ClusterClient.Orleans10;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Hosting;

/// <summary>
/// Keeps the log short while nodes are away: Orleans tells of each attempt to reach a silo, several times a second, and the node says once
/// that it suspects another and once that the other is back. While a silo starts, Orleans also warns of what is no fault:
/// <see cref="StartWarnings"/>. An application that wants those lines sets a level for the category itself.
/// </summary>
internal static class RepeatedLines
{
    private static readonly (string Category, LogLevel Least)[] Rules =
    [
        ("Polly", LogLevel.Warning),
        // ClusterCertificates says why a certificate is refused, now and then.
        (OrleansConnections.TlsCategory, LogLevel.Error),
        ("Orleans.Runtime.Messaging.ConnectionManager", LogLevel.Error),
        ("Orleans.Runtime.MembershipService.SiloHealthMonitor", LogLevel.Error),
        // The same failed probes, when a silo probes on behalf of another silo.
        ("Orleans.Runtime.MembershipService.MembershipSystemTarget", LogLevel.Error),
    ];

    private static readonly string[] StartWarnings =
    [
        // Orleans 10.4 starts one thread of the watchdog before it has set the time from which that thread counts.
        "Orleans.Runtime.Watchdog",
        // Each start of a node but its first: "Silo n1 restarted". If a silo ends because of what it read there, that is an error.
        "Orleans.Runtime.MembershipService.MembershipTableManager",
    ];

    private static readonly TimeSpan Start = TimeSpan.FromMinutes(1);

    /// <summary>Of two rules for a category the later one counts, so these come first.</summary>
    public static void LeaveOut(LoggerFilterOptions options, TimeProvider time)
    {
        var began = time.GetTimestamp();
        foreach (var category in StartWarnings)
            LeaveOutWarnings(options, category, () => time.GetElapsedTime(began) <= Start);
        foreach (var (category, least) in Rules)
            options.Rules.Insert(0, new LoggerFilterRule(null, category, least, null));
    }

    /// <summary>Orleans warns of each part of a silo that takes more than a second to stop. To wait for other silos that stop is no
    /// fault.</summary>
    public static void LeaveOutGoodbye(LoggerFilterOptions options, Goodbye goodbye) =>
        LeaveOutWarnings(options, "Orleans.Runtime.SiloLifecycleSubject", () => goodbye.HasBegun);

    /// <summary>Orleans warns each new silo that does not use the server's garbage collector. A developer's silo needs none.</summary>
    public static void LeaveOutAdvice(LoggerFilterOptions options, SingleNodeStart start) =>
        LeaveOutWarnings(options, "Orleans.Runtime.Silo", () => start.IsConstructing);

    private static void LeaveOutWarnings(LoggerFilterOptions options, string category, Func<bool> now) =>
        options.Rules.Insert(
            0,
            new LoggerFilterRule(null, category, LevelOf(options, category), (_, _, level) => level != LogLevel.Warning || !now())
        );

    /// <summary>The level that the application has set for a category, which a rule for the category alone would hide.</summary>
    private static LogLevel LevelOf(LoggerFilterOptions options, string category) =>
        options
            .Rules.Where(rule =>
                rule.ProviderName is null && category.StartsWith(rule.CategoryName ?? "", StringComparison.OrdinalIgnoreCase)
            )
            .OrderBy(rule => rule.CategoryName?.Length ?? 0)
            .LastOrDefault()
            ?.LogLevel
        ?? options.MinLevel;
}
