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
    public void Map()
    {
        group.AddEndpointFilter(LocalOnly.FilterAsync);
        group.MapGet(PageAddresses.Files + "{file}", DashboardFiles.Find);

        Get(PageAddresses.Cluster, ClusterAsync);
        Get(PageAddresses.Locks, visit => visit.ShowAsync<LocksPage>());
        Get(PageAddresses.Schedules, visit => visit.ShowAsync<SchedulesPage>());
        Get(PageAddresses.Streams, visit => visit.ShowAsync<StreamsPage>());
        Get(PageAddresses.Registers, visit => visit.ShowAsync<RegistersPage>());
        Get(PageAddresses.Logs, visit => visit.ShowAsync<LogsPage>());
        Post(PageAddresses.Schedules, OperationRole.Controller, Steering.SteerAsync);
        Post(PageAddresses.Streams, OperationRole.Controller, Steering.SteerAsync);

        GetData(PageAddresses.Grains, visit => visit["prefix"] is null ? visit.ShowAsync<TypesPage>() : visit.ShowAsync<GrainsPage>());
        GetData(PageAddresses.State, visit => visit.ShowAsync<GrainStatePage>());
        GetData(PageAddresses.History, visit => visit.ShowAsync<HistoryPage>());
        GetData(PageAddresses.Download, ShownState.DownloadAsync);
        GetData(PageAddresses.Reminders, visit => visit.ShowAsync<RemindersPage>());
        GetData(PageAddresses.Map, visit => visit.ShowAsync<MapPage>());
        GetData(PageAddresses.Disk, visit => visit.ShowAsync<DiskPage>());
        Post(PageAddresses.Grains, OperationRole.Operator, Steering.CountAsync);
        Post(PageAddresses.Disk, OperationRole.Operator, Steering.CountAsync);
        Post(PageAddresses.State, OperationRole.Editor, Editing.ChangeStateAsync);
        Post(PageAddresses.Reminders, OperationRole.Editor, Editing.RemoveReminderAsync);
    }

    /// <summary>The history changes each second, so the page is rendered while it is held.</summary>
    private async Task<IResult> ClusterAsync(Visit visit)
    {
        var asked = sources.Feeds.GetAsync();
        var (status, problem) = await sources.Status.GetAsync().WaitAsync(visit.Context.RequestAborted);
        var (feeds, _) = await asked.WaitAsync(visit.Context.RequestAborted);
        return await sources.History.ShowAsync(
            sources.Services.GetRequiredService<IClusterFigures>(),
            history =>
                visit.ShowAsync<ClusterPage>(
                    parameters: new()
                    {
                        [nameof(ClusterPage.History)] = history,
                        [nameof(ClusterPage.Status)] = status,
                        [nameof(ClusterPage.Problem)] = problem,
                        [nameof(ClusterPage.Feeds)] = feeds,
                    }
                ),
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
            if ((WhyForeign(request) ?? WhyNot(visit, role)) is { } refusal)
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
            await answer(new(context, part, sources, await Operators.WhyNotAsync(context, options.OperatorPolicy), options));
    }

    private static string? WhyNot(Visit visit, OperationRole role) =>
        role switch
        {
            OperationRole.Controller => LocalOnly.WhyNotSteer(visit.Context),
            OperationRole.Operator => visit.WhyNoOperator,
            _ => visit.WhyNoEditor,
        };

    private static string? WhyForeign(HttpRequest request) =>
        request.IsOfForeignPage()
            ? $"Cross-origin request refused: another site has sent this request to '{request.Host}'. A proxy in front of the page must "
                + "pass the header Host on."
            : null;
}
