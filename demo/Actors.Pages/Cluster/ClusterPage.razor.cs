using Actors.Dashboard.Cluster;
using Actors.Operations;
using Actors.Server.Diagnostics;
using Microsoft.AspNetCore.Components;

namespace Actors.Pages.Cluster;

/// <summary>Shows the work and the state of every node, for as long as the page is open.</summary>
public sealed partial class ClusterPage
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _closed = new();
    private readonly ClusterHistory _history = new();
    private ClusterStatus? _status;

    [Inject]
    private IClusterStatus Cluster { get; set; } = null!;

    [Inject]
    private IClusterFigures Figures { get; set; } = null!;

    [Inject]
    private INodeSwitches Switches { get; set; } = null!;

    [Inject]
    private PageLinks Links { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    private string? Dashboard => Links.Others.Where(link => link.Name == "Dashboard").Select(link => link.Address).FirstOrDefault();

    public void Dispose() => _closed.Cancel();

    protected override Task OnInitializedAsync() => Task.WhenAll(LookAtStatusAsync(), LookAtFiguresAsync());

    protected override void OnAfterRender(bool firstRender)
    {
        // A node that is down delays the status more than the figures.
        if (firstRender)
            _ = Task.WhenAll(WatchAsync(LookAtStatusAsync), WatchAsync(LookAtFiguresAsync));
    }

    private async Task LookAtStatusAsync() => _status = await Cluster.GetAsync(_closed.Token);

    private Task LookAtFiguresAsync() => _history.LookAsync(Figures, _closed.Token);

    private async Task WatchAsync(Func<Task> look)
    {
        using var timer = new PeriodicTimer(Interval, Time);
        try
        {
            while (await timer.WaitForNextTickAsync(_closed.Token))
                await InvokeAsync(async () =>
                {
                    await look();
                    StateHasChanged();
                });
        }
        catch (OperationCanceledException) when (_closed.IsCancellationRequested)
        {
            // The page is closed.
        }
    }

    private bool IsCut(string node) => Switches.Nodes.Any(known => known.Node == node && known.IsCut);
}
