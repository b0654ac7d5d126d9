using System.Globalization;
using Actors.Dashboard.Visits;
using Microsoft.AspNetCore.Components;

namespace Actors.Dashboard.Pages;

/// <summary>A page loads what it shows, and is then rendered once.</summary>
public abstract class DashboardPage : ComponentBase
{
    /// <summary>The request.</summary>
    [Parameter, EditorRequired]
    public required Visit Visit { get; set; }

    /// <summary>Why there is nothing to show; null if there is.</summary>
    [Parameter]
    public string? Problem { get; set; }

    /// <summary>The change that this request has asked for; null if it has asked for none.</summary>
    [Parameter]
    public Edit? Edit { get; set; }

    private protected PageAddresses Addresses => Visit.Addresses;

    /// <summary>What the keys of a list begin with.</summary>
    private protected string Prefix => Visit["prefix"] ?? "";

    /// <inheritdoc/>
    public override async Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        await LoadAsync();
        await base.SetParametersAsync(ParameterView.Empty);
    }

    private protected virtual Task LoadAsync() => Task.CompletedTask;

    /// <summary>A time as the pages show it, in UTC; empty for null.</summary>
    private protected static string TimeOf(DateTimeOffset? time) =>
        string.Create(CultureInfo.InvariantCulture, $"{time?.UtcDateTime:yyyy-MM-dd HH:mm:ss}");
}
