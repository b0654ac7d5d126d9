using System.Globalization;
using Actors.Demo;
using Actors.Pages.Seats;
using Microsoft.AspNetCore.Components;

namespace Actors.Pages.Desk;

/// <summary>Many races in a row, each checked, with a tally.</summary>
public sealed partial class HundredRaces
{
    private const int Races = 100,
        UnansweredMax = 2;

    private readonly List<OrderState?> _ends = [];
    private CancellationTokenSource? _run;
    private RaceTally _tally = RaceTally.None;
    private string? _notice;

    [Inject]
    private INodeChooser Seats { get; set; } = null!;

    [Inject]
    private OrderDesks Desks { get; set; } = null!;

    /// <summary>The person who cancels.</summary>
    [Parameter, EditorRequired]
    public required Person Customer { get; set; }

    /// <summary>The person who ships.</summary>
    [Parameter, EditorRequired]
    public required Person Warehouse { get; set; }

    public void Dispose() => _run?.Cancel();

    private async Task RunAsync()
    {
        if (_run is not null)
            return;
        using var run = _run = new CancellationTokenSource();
        (_tally, _notice) = (RaceTally.None, null);
        _ends.Clear();
        try
        {
            var name = $"race-{OrderDraft.NewId()}";
            for (var i = 1; i <= Races && !run.IsCancellationRequested; i++)
            {
                await RaceAsync($"{name}-{i}", run.Token);
                StateHasChanged();
                if (_tally.Unanswered <= UnansweredMax)
                    continue;
                _notice = "Stopped: too few nodes reach each other to give an answer. Start or heal a node, then race again.";
                break;
            }
        }
        catch (OperationCanceledException) when (run.IsCancellationRequested)
        {
            // Enough seen.
        }
        catch (RegisterException exception)
        {
            _notice = DeskWords.Failure(exception);
        }
        finally
        {
            _run = null;
        }
    }

    private async Task RaceAsync(string id, CancellationToken cancellationToken)
    {
        var order = new Order(id, "Ada", [new OrderItem("book", 1)]);
        await Desks.AnywhereAsync((desk, ended) => desk.PlaceAsync(order, ended), cancellationToken);
        // A person whose node is stopped moves to another one.
        var customer = Seats.Near(Customer.Wanted, Warehouse.Wanted);
        var warehouse = Seats.Near(Warehouse.Wanted, customer);
        var report = await Desks.RaceAsync(id, customer, warehouse, cancellationToken);
        _tally = _tally.With(report);
        _ends.Add(report.Disagrees ? null : report.Outcome?.State ?? OrderState.Pending);
    }

    private static string N(int number) => number.ToString("N0", CultureInfo.InvariantCulture);
}
