using Actors.Server.Operator;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;

namespace Actors.Dashboard.Visits;

/// <summary>Until the application says which callers may see the page, only callers on its own machine may. The page shows keys and
/// values.</summary>
internal static class LocalOnly
{
    private const string Refusal =
        "This page has no authorization, so it only opens at http://localhost on the machine of the application. Add "
        + "RequireAuthorization(...) to MapWriteOnceDashboard, or AllowAnonymous() if every caller may see keys and values.";

    /// <summary>Refuses a caller from elsewhere.</summary>
    public static ValueTask<object?> FilterAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next) =>
        IsDecided(context.HttpContext) || context.HttpContext.IsLocal()
            ? next(context)
            : ValueTask.FromResult<object?>(TypedResults.Text(Refusal, statusCode: StatusCodes.Status403Forbidden));

    /// <summary>Whether a caller may change something: one that the application has authorized, or one on its machine.</summary>
    public static bool MaySteer(HttpContext context) =>
        context.GetEndpoint()?.Metadata is { } metadata
            && metadata.GetMetadata<IAuthorizeData>() is not null
            && metadata.GetMetadata<IAllowAnonymous>() is null
        || context.IsLocal();

    /// <summary>Why a caller may not steer schedules and streams; null if it may.</summary>
    public static string? WhyNotSteer(HttpContext context) =>
        MaySteer(context)
            ? null
            : "Only authorized callers may do this. Add RequireAuthorization(...) to MapWriteOnceDashboard, or open the page at "
                + "http://localhost on the machine of the application.";

    /// <summary>Whether the application has said which callers may see the page.</summary>
    public static bool IsDecided(HttpContext context) =>
        context.GetEndpoint()?.Metadata is { } metadata
        && (metadata.GetMetadata<IAuthorizeData>() is not null || metadata.GetMetadata<IAllowAnonymous>() is not null);
}
