using Microsoft.AspNetCore.Components;

namespace Actors.Dashboard.Pages;

/// <summary>What every page knows.</summary>
public abstract class DashboardPage : ComponentBase
{
    /// <summary>Where the pages are.</summary>
    [Parameter, EditorRequired]
    public required PageAddresses Addresses { get; set; }

    /// <summary>The silo that serves them.</summary>
    [Parameter, EditorRequired]
    public required string Silo { get; set; }

    /// <summary>Why there is nothing to show; null if there is.</summary>
    [Parameter]
    public string? Problem { get; set; }

    /// <summary>A time as the pages show it, in UTC; empty for null.</summary>
    private protected static string TimeOf(DateTimeOffset? time) => $"{time?.UtcDateTime:yyyy-MM-dd HH:mm:ss}";
}
