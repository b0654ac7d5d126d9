using Actors.Server.Operator;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;

namespace Actors.Dashboard;

/// <summary>Until the application says which callers may see the page, only callers on its own machine may. The page shows keys and
/// values.</summary>
internal static class LocalOnly
{
    private const string Refusal =
        "This page has no authorization, so it only opens at http://localhost on the machine of the application. Add "
        + "RequireAuthorization(...) to MapWriteOnceDashboard, or AllowAnonymous() if every caller may see keys and values.";

    /// <summary>Refuses a caller from elsewhere.</summary>
    public static ValueTask<object?> FilterAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        IsDecided(context.HttpContext.GetEndpoint()?.Metadata) || context.HttpContext.IsLocal()
            ? next(context)
            : ValueTask.FromResult<object?>(TypedResults.Text(Refusal, statusCode: StatusCodes.Status403Forbidden));

    /// <summary>Whether a caller may change something: one that the application has authorized, or one on its machine.</summary>
    public static bool MaySteer(HttpContext context) =>
        context.GetEndpoint()?.Metadata is { } metadata
            && metadata.GetMetadata<IAuthorizeData>() is not null
            && metadata.GetMetadata<IAllowAnonymous>() is null
        || context.IsLocal();

    /// <summary>Why a request may not change anything; null if it may. Besides the caller, it depends on the page that sends it.</summary>
    public static string? WhyNotSteer(HttpContext context) =>
        context.Request.IsOfForeignPage()
            ? $"Only this page may do this, and the browser says that another one asks '{context.Request.Host}'. A proxy in front of the "
                + "page must pass the header Host on."
        : MaySteer(context) ? null
        : "Only authorized callers may do this. Add RequireAuthorization(...) to MapWriteOnceDashboard, or open the page at "
            + "http://localhost on the machine of the application.";

    private static bool IsDecided(EndpointMetadataCollection? metadata) =>
        metadata?.GetMetadata<IAuthorizeData>() is not null || metadata?.GetMetadata<IAllowAnonymous>() is not null;
}
