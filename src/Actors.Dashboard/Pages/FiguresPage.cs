using Actors.Dashboard.Cluster;
using Actors.Operations;
using Microsoft.AspNetCore.Components;

namespace Actors.Dashboard.Pages;

/// <summary>A page that shows the status and the live figures.</summary>
public abstract class FiguresPage : DashboardPage
{
    /// <summary>The last minute.</summary>
    [Parameter, EditorRequired]
    public required ClusterHistory History { get; set; }

    /// <summary>The status of the cluster; null if unknown.</summary>
    [Parameter]
    public ClusterStatus? Status { get; set; }

    private protected override Task LoadAsync()
    {
        if (Status is not null)
            foreach (var node in History.Nodes)
                node.Overrule(Status);
        return Task.CompletedTask;
    }
}
