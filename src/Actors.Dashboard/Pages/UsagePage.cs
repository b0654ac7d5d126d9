using Actors.Dashboard.Cluster;
using Actors.Dashboard.Visits;
using Actors.Operations;

namespace Actors.Dashboard.Pages;

/// <summary>A page with figures of what fills the stores. It refreshes itself while a count runs.</summary>
public abstract class UsagePage : DashboardPage
{
    private protected Usage? Usage { get; private set; }

    private protected bool IsCounting => Usage?.Counting is not null;

    /// <summary>How the figures were found.</summary>
    private protected string Basis =>
        Usage!.Basis switch
        {
            UsageBasis.Estimate => "An estimate from samples.",
            UsageBasis.EarlierCount => $"Last counted at {TimeOf(Usage.At)} UTC, {Amounts.OfTime(Age)} ago.",
            _ => $"Counted at {TimeOf(Usage.At)} UTC.",
        };

    private TimeSpan Age => Visit.Sources.Time.GetUtcNow() - Usage!.At is { Ticks: > 0 } age ? age : TimeSpan.Zero;

    private string About => Usage!.Basis == UsageBasis.Estimate ? "≈ " : "";

    private protected override async Task LoadAsync() =>
        (Usage, Problem) = await Visit.ReadAsync(ended => Visit.Data.GetUsageAsync(recount: false, ended));

    private protected string Count(long count) => About + FigureText.Count(count);

    private protected string Size(long bytes) => About + FigureText.Bytes(bytes);

    /// <summary>The page that lists a group; null if there is none.</summary>
    private protected string? AddressOf(UsageGroup group) =>
        group.Kind switch
        {
            _ when group.Name.StartsWith('(') => null,
            UsageKind.States => Addresses.States($"{group.Name}/", group.State, group.Storage),
            UsageKind.Log or UsageKind.Queue when !UsageKey.Families.Contains(group.Name) => Addresses.Log(group.Name),
            UsageKind.Registers => Addresses.Of(PageAddresses.Registers, ("prefix", group.Name)),
            _ => null,
        };
}
