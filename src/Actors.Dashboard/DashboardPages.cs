using System.Globalization;
using System.Text.Json;
using Actors.Dashboard.Cluster;
using Actors.Dashboard.Logs;
using Actors.Dashboard.Pages;
using Actors.Log.Locks;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Diagnostics;
using Actors.Server.Singletons;
using Actors.Server.Streaming;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Dashboard;

/// <summary>Answers requests with pages. It asks the services of the application when a visitor comes.</summary>
internal sealed class DashboardPages
{
    private const string Locks = "locks";

    /// <summary>Everything comes from this server, and no other site may show it in a frame.</summary>
    private const string ContentPolicy =
        "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
        + "frame-ancestors 'self'";

    /// <summary>The pages need nothing of the application's own Blazor, if it has any.</summary>
    private static readonly ServiceProvider None = new ServiceCollection().BuildServiceProvider();

    private const string Advice = "This silo may have no quorum: see the cluster page.";

    private const string SteerAdvice = "The action may still take effect: check the page before you retry.";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly IServiceProvider _services;
    private readonly IHostApplicationLifetime _application;
    private readonly TimeProvider _time;
    private readonly SharedHistory _history;
    private readonly SharedStatus _status;
    private readonly Watched<LogWatch> _logs;
    private readonly Watched<LockService> _locks;

    /// <param name="services">Those of a silo.</param>
    public DashboardPages(IServiceProvider services)
    {
        (_services, _application) = (services, services.GetRequiredService<IHostApplicationLifetime>());
        _time = services.GetService<TimeProvider>() ?? TimeProvider.System;
        _history = new SharedHistory(_time);
        _status = new SharedStatus(
            () => AskAsync(ended => services.GetRequiredService<IClusterOperator>().GetStatusAsync(ended), CancellationToken.None),
            _time
        );
        _logs = new(name => new LogWatch(services.GetRequiredService<IRegisters>(), name, _time), _time);
        _locks = new(name => new LockService(services.GetRequiredService<IRegisters>(), name, LockOptions.OnlyShown, _time), _time);
        _application.ApplicationStopping.Register(() =>
        {
            _logs.CloseAfter(TimeSpan.Zero);
            _locks.CloseAfter(TimeSpan.Zero);
        });
    }

    public Task<IResult> ClusterAsync(HttpContext context, string? node) => ShowAsync(context, "", async page =>
        {
            var (status, problem) = await _status.LookAsync().WaitAsync(context.RequestAborted);
            return await _history.ShowAsync(
                _services.GetRequiredService<IClusterFigures>(),
                history =>
                    page.RenderAsync<ClusterPage>(
                        new()
                        {
                            [nameof(ClusterPage.History)] = history,
                            [nameof(ClusterPage.Status)] = status,
                            [nameof(ClusterPage.Problem)] = problem,
                            [nameof(ClusterPage.Node)] = node,
                        }
                    ),
                context.RequestAborted
            );
        });

    public Task<IResult> RegisterAsync(HttpContext context, string? key) => ShowAsync(context, PageAddresses.RegistersPart, async page =>
        {
            var (views, problem) = string.IsNullOrEmpty(key)
                ? (null, null)
                : await AskAsync(
                    ended => _services.GetRequiredService<IClusterInspector>().GetAcceptorsAsync(new RegisterKey(key), ended),
                    context.RequestAborted
                );
            return await page.RenderAsync<Pages.RegisterPage>(
                new()
                {
                    [nameof(Pages.RegisterPage.Key)] = string.IsNullOrEmpty(key) ? null : key,
                    [nameof(Pages.RegisterPage.Views)] = views,
                    [nameof(Pages.RegisterPage.Problem)] = problem,
                }
            );
        });

    public Task<IResult> LogAsync(HttpContext context, string? name) => ShowAsync(context, PageAddresses.LogsPart, async page =>
        {
            var (tail, problem) = string.IsNullOrEmpty(name)
                ? (null, null)
                : await AskAsync(_ => FollowAsync(name), context.RequestAborted);
            return await page.RenderAsync<LogPage>(
                new()
                {
                    [nameof(LogPage.Name)] = string.IsNullOrEmpty(name) ? null : name,
                    [nameof(LogPage.Tail)] = tail,
                    [nameof(LogPage.Problem)] = problem,
                }
            );
        });

    public Task<IResult> LocksAsync(HttpContext context, string? service) => ShowAsync(context, PageAddresses.LocksPart, async page =>
        {
            var name = string.IsNullOrEmpty(service) ? Locks : service;
            var held = AskAsync(ended => _locks.Look(name).Leases.FindAllAsync(ended), context.RequestAborted);
            var leaders = await LeadersAsync(context.RequestAborted);
            var (locks, problem) = await held;
            return await page.RenderAsync<LocksPage>(
                new()
                {
                    [nameof(LocksPage.Leaders)] = leaders,
                    [nameof(LocksPage.Service)] = name,
                    [nameof(LocksPage.Locks)] = locks,
                    [nameof(LocksPage.Problem)] = problem,
                }
            );
        });

    public Task<IResult> SchedulesAsync(HttpContext context, CancellationToken aborted)
    {
        return ShowAsync(context, PageAddresses.SchedulesPart, async page =>
        {
            var (schedules, problem) = _services.GetService<ISchedules>() is { } known
                ? await AskAsync(known.ListAsync, aborted)
                : ([], null);
            return await page.RenderAsync<SchedulesPage>(
                new()
                {
                    [nameof(SchedulesPage.Schedules)] = schedules,
                    [nameof(SchedulesPage.MaySteer)] = LocalOnly.MaySteer(context),
                    [nameof(SchedulesPage.Problem)] = problem,
                }
            );
        });
    }

    public Task<IResult> StreamsAsync(HttpContext context, CancellationToken aborted)
    {
        return ShowAsync(context, PageAddresses.StreamsPart, async page =>
        {
            var lists = _services.GetServices<IFailedDeliveries>().ToList();
            var (failures, problem) =
                lists.Count == 0
                    ? (null, null)
                    : await AskAsync(ended => Task.WhenAll(lists.Select(list => list.ListAsync(ended))), aborted);
            return await page.RenderAsync<StreamsPage>(
                new()
                {
                    [nameof(StreamsPage.Failures)] = failures?.SelectMany(list => list).OrderBy(failure => failure.At).ToList(),
                    [nameof(StreamsPage.MaySteer)] = LocalOnly.MaySteer(context),
                    [nameof(StreamsPage.Problem)] = problem,
                }
            );
        });
    }

    /// <summary>Runs, pauses, resumes or removes a schedule, or cancels an occurrence.</summary>
    public Task<IResult> SteerScheduleAsync(HttpContext context, CancellationToken aborted) =>
        SteerAsync(
            context,
            form =>
            {
                var (schedules, name) = (_services.GetService<ISchedules>(), $"{form["name"]}");
                return $"{form["action"]}" switch
                {
                    "run" when schedules is not null => ended => schedules.RunAsync(name, ended),
                    "cancel"
                        when schedules is not null
                            && DateTimeOffset.TryParse(form["planned"], CultureInfo.InvariantCulture, out var planned) => ended =>
                        schedules.CancelAsync(name, planned, ended),
                    "pause" when schedules is not null => ended => schedules.PauseAsync(name, ended),
                    "resume" when schedules is not null => ended => schedules.ResumeAsync(name, ended),
                    "remove" when schedules is not null => ended => schedules.RemoveAsync(name, ended),
                    _ => null,
                };
            },
            form =>
                $"{form["action"]}" switch
                {
                    "remove" => $"the application of this silo has schedule '{form["name"]}', or it was removed before.",
                    "cancel" => "the occurrence has its result already.",
                    _ => $"the cluster does not know schedule '{form["name"]}' yet, or too many of its occurrences wait.",
                },
            aborted
        );

    /// <summary>Sends events again that a subscription did not take, or removes them.</summary>
    public Task<IResult> SteerFailureAsync(HttpContext context, CancellationToken aborted) =>
        SteerAsync(
            context,
            form => _services.GetServices<IFailedDeliveries>().Of($"{form["provider"]}")?.Find($"{form["id"]}", $"{form["action"]}"),
            _ => "these events were already resent or removed.",
            aborted
        );

    /// <summary>Does what a form of a page asks, and leads back to the page.</summary>
    /// <param name="context">The request.</param>
    /// <param name="find">Finds what to do; null if the form makes no sense.</param>
    /// <param name="why">Why nothing was changed.</param>
    /// <param name="aborted">The visitor has gone.</param>
    private async Task<IResult> SteerAsync(
        HttpContext context,
        Func<IFormCollection, Func<CancellationToken, Task<bool>>?> find,
        Func<IFormCollection, string> why,
        CancellationToken aborted
    )
    {
        if (LocalOnly.WhyNotSteer(context) is { } refusal)
            return Refuse(StatusCodes.Status403Forbidden, refusal);
        if (!_application.ApplicationStarted.IsCancellationRequested)
            return Refuse(StatusCodes.Status503ServiceUnavailable, "The silo has not started yet. Try again.");
        if (!context.Request.HasFormContentType)
            return TypedResults.BadRequest();
        var form = await context.Request.ReadFormAsync(aborted);
        if (find(form) is not { } steer)
            return TypedResults.BadRequest();
        var (done, problem) = await AskAsync(steer, aborted);
        return problem is not null ? Refuse(StatusCodes.Status503ServiceUnavailable, $"{problem} {SteerAdvice}")
            : done ? TypedResults.LocalRedirect($"~{context.Request.Path}")
            : Refuse(StatusCodes.Status409Conflict, $"Nothing was changed: {why(form)}");
    }

    private static IResult Refuse(int status, string reason) => TypedResults.Text(reason, statusCode: status);

    /// <summary>The latest slots of a log. Waits a little for the first of them.</summary>
    private async Task<LogTail<JsonElement>> FollowAsync(string name)
    {
        _ = new SlotKey(name, 0);
        var log = _logs.Look(name);
        await log.HasContent.WaitAsync(TimeSpan.FromSeconds(1), _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return log.Tail;
    }

    private async Task<IReadOnlyList<(string, Leader?, string?)>> LeadersAsync(CancellationToken aborted)
    {
        var election = _services.GetService<LeaderElection>();
        return await Task.WhenAll(
            (election?.Names ?? []).Select(async name =>
            {
                var (leader, problem) = await AskAsync(ended => election!.WatchAsync(name, ended).FirstAsync(ended).AsTask(), aborted);
                return (name, leader, problem);
            })
        );
    }

    /// <summary>Asks the cluster for something. If there is no answer, says why.</summary>
    private async Task<(T? Answer, string? Problem)> AskAsync<T>(Func<CancellationToken, Task<T>> ask, CancellationToken aborted)
    {
        using var late = new CancellationTokenSource(Patience, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, aborted);
        try
        {
            return (await ask(either.Token).WaitAsync(either.Token), null);
        }
        catch (Exception exception) when (!aborted.IsCancellationRequested)
        {
            return (
                default,
                late.IsCancellationRequested ? $"No answer came within {Patience.TotalSeconds:0} s. {Advice}"
                : exception is RegisterException unsure ? unsure.Advising(Advice)
                : exception.Message
            );
        }
    }

    /// <summary>Answers with a page, or with one that says that the silo has not started. Before that, its services are not
    /// ready.</summary>
    private async Task<IResult> ShowAsync(HttpContext context, string part, Func<Page, Task<string>> show)
    {
        var path = (context.Request.PathBase + context.Request.Path).ToUriComponent().TrimEnd('/');
        var page = new Page(
            new PageAddresses(path[..^part.Length]),
            _services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName,
            _services.GetRequiredService<ILoggerFactory>()
        );
        var html = _application.ApplicationStarted.IsCancellationRequested ? await show(page) : await page.RenderAsync<StartingPage>(new());
        context.Response.Headers.ContentSecurityPolicy = ContentPolicy;
        context.Response.Headers.XContentTypeOptions = "nosniff";
        context.Response.Headers.CacheControl = "no-store";
        return TypedResults.Text(html, "text/html; charset=utf-8");
    }

    /// <summary>A page for one visitor.</summary>
    private sealed record Page(PageAddresses Addresses, string Silo, ILoggerFactory Loggers)
    {
        public async Task<string> RenderAsync<TPage>(Dictionary<string, object?> parameters)
            where TPage : DashboardPage
        {
            (parameters[nameof(Addresses)], parameters[nameof(Silo)]) = (Addresses, Silo);
            await using var renderer = new HtmlRenderer(None, Loggers);
            return await renderer.Dispatcher.InvokeAsync(async () =>
                (await renderer.RenderComponentAsync<TPage>(ParameterView.FromDictionary(parameters))).ToHtmlString()
            );
        }
    }
}
