using Actors.Server.Data;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Dashboard.Visits;

/// <summary>One request for a page: who asks for what, and where the answers come from.</summary>
public sealed class Visit
{
    /// <summary>Everything comes from this server, and no other site may show it in a frame.</summary>
    private const string ContentPolicy =
        "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "
        + "frame-ancestors 'self'";

    private const string EditingIsOff =
        "Editing is off. Use the actors tool, for example 'actors state set'. An application, but not a server, can set AllowEditing in "
        + "MapWriteOnceDashboard.";

    /// <summary>The pages need nothing of the application's own Blazor, if it has any.</summary>
    private static readonly ServiceProvider None = new ServiceCollection().BuildServiceProvider();

    private readonly WriteOnceDashboardOptions _options;

    internal Visit(HttpContext context, string part, Sources sources, string? whyNoOperator, WriteOnceDashboardOptions options)
    {
        (Context, Part, Sources, WhyNoOperator, _options) = (context, part, sources, whyNoOperator, options);
        Addresses = PageAddresses.From((context.Request.PathBase + context.Request.Path).ToUriComponent(), part);
        context.Response.Headers.ContentSecurityPolicy = ContentPolicy;
        context.Response.Headers.XContentTypeOptions = "nosniff";
        context.Response.Headers.CacheControl = "no-store";
    }

    internal HttpContext Context { get; }

    /// <summary>The page: one of <see cref="PageAddresses"/>.</summary>
    internal string Part { get; }

    internal PageAddresses Addresses { get; }

    internal Sources Sources { get; }

    internal IServiceProvider Services => Sources.Services;

    internal ISiloData Data => Services.GetRequiredService<ISiloData>();

    /// <summary>Why the visitor may not see the application's data or press a button; null if it may.</summary>
    internal string? WhyNoOperator { get; }

    /// <summary>Why the visitor may not change the application's data; null if it may.</summary>
    internal string? WhyNoEditor => WhyNoOperator ?? (_options.AllowEditing ? null : EditingIsOff);

    internal string? BackupDirectory => _options.BackupDirectory is { Length: > 0 } directory ? directory : null;

    /// <summary>A field of the query; null if it is absent.</summary>
    internal string? this[string field] => Context.Request.Query[field] is [var first, ..] ? first : null;

    /// <summary>What the visitor has typed into a field; null if it is absent or empty.</summary>
    internal string? Typed(string field) => this[field] is { Length: > 0 } text ? text : null;

    /// <summary>The address of this page with other values of some fields. Null removes a field.</summary>
    internal string With(params (string Name, string? Value)[] fields) =>
        Addresses.Of(
            Part,
            Context
                .Request.Query.Keys.Except(fields.Select(field => field.Name))
                .Where(name => name.All(char.IsAsciiLetter))
                .Select(name => (name, this[name]))
                .Concat(fields)
        );

    /// <summary>Asks for something that a page shows anew each second.</summary>
    internal Task<(T? Answer, string? Problem)> AskAsync<T>(Func<CancellationToken, Task<T>> ask) =>
        Sources.AskAsync(ask, Sources.ShortTimeout, Context.RequestAborted);

    /// <summary>Asks for stored data.</summary>
    internal Task<(T? Answer, string? Problem)> ReadAsync<T>(Func<CancellationToken, Task<T>> read) =>
        Sources.AskAsync(read, Sources.LongTimeout, Context.RequestAborted);

    /// <summary>Asks for something that takes a read of many rows.</summary>
    internal Task<(T? Answer, string? Problem)> ScanAsync<T>(Func<CancellationToken, Task<T>> scan) =>
        Sources.AskAsync(scan, Sources.ScanTimeout, Context.RequestAborted);

    /// <summary>Answers with a page.</summary>
    internal async Task<IResult> ShowAsync<TPage>(int status = StatusCodes.Status200OK, Dictionary<string, object?>? parameters = null)
        where TPage : IComponent
    {
        var all = ParameterView.FromDictionary(new Dictionary<string, object?>(parameters ?? []) { [nameof(Visit)] = this });
        await using var renderer = new HtmlRenderer(None, Services.GetRequiredService<ILoggerFactory>());
        var html = await renderer.Dispatcher.InvokeAsync(async () => (await renderer.RenderComponentAsync<TPage>(all)).ToHtmlString());
        return TypedResults.Text(html, "text/html; charset=utf-8", statusCode: status);
    }
}
