using Actors.Dashboard.Changes;
using Actors.Dashboard.Pages;
using Actors.Dashboard.Visits;
using Actors.Operations;
using Actors.Server.Diagnostics;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace Actors.Dashboard;

/// <summary>What answers at which address, and for whom.</summary>
internal sealed class DashboardRoutes(RouteGroupBuilder group, Sources sources, WriteOnceDashboardOptions options)
{
    private readonly Visitors _visitors = new(sources.Services, options);

    public void Map()
    {
        group.AddEndpointFilter(_visitors.FilterAsync);
        group.MapGet(PageAddresses.Files + "{file}", DashboardFiles.Find);

        Get(PageAddresses.Cluster, ClusterAsync);
        Get(PageAddresses.Rounds, visit => ShowFiguresAsync<RoundsPage>(visit, sources.Status.GetAsync(), []));

        GetData(PageAddresses.Locks, visit => visit.ShowAsync<LocksPage>());
        GetData(PageAddresses.Schedules, visit => visit.ShowAsync<SchedulesPage>());
        GetData(PageAddresses.Streams, visit => visit.ShowAsync<StreamsPage>());
        GetData(PageAddresses.Registers, visit => visit.ShowAsync<RegistersPage>());
        GetData(PageAddresses.Logs, visit => visit.ShowAsync<LogsPage>());
        GetData(PageAddresses.Grains, visit => visit["prefix"] is null ? visit.ShowAsync<TypesPage>() : visit.ShowAsync<GrainsPage>());
        GetData(PageAddresses.State, visit => visit.ShowAsync<GrainStatePage>());
        GetData(PageAddresses.History, visit => visit.ShowAsync<HistoryPage>());
        GetData(PageAddresses.Download, ShownState.DownloadAsync);
        GetData(PageAddresses.Reminders, visit => visit.ShowAsync<RemindersPage>());
        GetData(PageAddresses.Map, visit => visit.ShowAsync<MapPage>());
        GetData(PageAddresses.Disk, visit => visit.ShowAsync<DiskPage>());

        Post(PageAddresses.Schedules, OperationRole.Operator, Steering.SteerAsync);
        Post(PageAddresses.Streams, OperationRole.Operator, Steering.SteerAsync);
        Post(PageAddresses.Grains, OperationRole.Operator, Steering.CountAsync);
        Post(PageAddresses.Disk, OperationRole.Operator, Steering.CountAsync);
        Post(PageAddresses.State, OperationRole.Editor, Editing.ChangeStateAsync);
        Post(PageAddresses.Reminders, OperationRole.Editor, Editing.RemoveReminderAsync);
    }

    private async Task<IResult> ClusterAsync(Visit visit)
    {
        var status = sources.Status.GetAsync();
        var (feeds, _) = await sources.Feeds.GetAsync().WaitAsync(visit.Context.RequestAborted);
        if (visit.WhyNoOperator is not null)
            feeds = feeds?.Select(feed => feed with { States = "", Detail = null }).ToList();
        return await ShowFiguresAsync<ClusterPage>(visit, status, new() { [nameof(ClusterPage.Feeds)] = feeds });
    }

    /// <summary>The history changes each second, so the page is rendered while it is held.</summary>
    private async Task<IResult> ShowFiguresAsync<TPage>(
        Visit visit,
        Task<(ClusterStatus?, string?)> asked,
        Dictionary<string, object?> parameters
    )
        where TPage : FiguresPage
    {
        var (status, problem) = await asked.WaitAsync(visit.Context.RequestAborted);
        if (status is not null && visit.WhyNoOperator is { } why)
            status = status.WithoutData(why);
        (parameters[nameof(FiguresPage.Status)], parameters[nameof(FiguresPage.Problem)]) = (status, problem);
        return await sources.History.ShowAsync(
            sources.Services.GetRequiredService<IClusterFigures>(),
            sources.Services.GetRequiredService<ISiloFigures>(),
            history => visit.ShowAsync<TPage>(parameters: new(parameters) { [nameof(FiguresPage.History)] = history }),
            visit.Context.RequestAborted
        );
    }

    private void Get(string part, Func<Visit, Task<IResult>> show) =>
        Map(HttpMethods.Get, part, visit => sources.HasStarted ? show(visit) : visit.ShowAsync<StartingPage>());

    private void GetData(string part, Func<Visit, Task<IResult>> show) =>
        Get(part, visit => visit.WhyNoOperator is null ? show(visit) : visit.ShowAsync<ClosedPage>(Status403Forbidden));

    /// <summary>Takes a form of a page from visitors that have a role.</summary>
    private void Post(string part, OperationRole role, Func<Visit, IFormCollection, OperationTarget, Task<IResult>> change)
    {
        Map(HttpMethods.Post, part, async visit =>
        {
            var request = visit.Context.Request;
            if ((WhyForeign(request) ?? (role is OperationRole.Editor ? visit.WhyNoEditor : visit.WhyNoOperator)) is { } refusal)
                return TypedResults.Text(refusal, statusCode: Status403Forbidden);
            if (!sources.HasStarted)
                return TypedResults.Text("The silo has not started yet. Try again.", statusCode: Status503ServiceUnavailable);
            if (!request.HasFormContentType)
                return TypedResults.BadRequest();
            IFormCollection form;
            try
            {
                form = await request.ReadFormAsync(visit.Context.RequestAborted);
            }
            catch (InvalidDataException exception)
            {
                return TypedResults.Text($"Nothing was changed: {exception.Message}", statusCode: Status400BadRequest);
            }
            return await change(
                visit,
                form,
                sources.Pipeline.For(OperationCaller.Of(visit.Context, role), new SiloTarget(sources.Services))
            );
        });
    }

    private void Map(string method, string part, Func<Visit, Task<IResult>> answer)
    {
        group.MapMethods(part, [method], (Delegate)AnswerAsync);

        async Task<IResult> AnswerAsync(HttpContext context) =>
            await answer(new(context, part, sources, await _visitors.WhyNoOperatorAsync(context), options));
    }

    private static string? WhyForeign(HttpRequest request) =>
        request.IsOfForeignPage()
            ? $"Cross-origin request refused: another site has sent this request to '{request.Host}'. A proxy in front of the page must "
                + "pass the header Host on."
            : null;
}
