using Actors.Server.Http;

namespace Actors.Silo.Http.Callers;

/// <summary>
/// Refuses requests that a page of another server makes a browser send, if they could change something: unsafe methods, upgrades, the user
/// of the day, and everything between a page and its circuit. A browser names the origin of a request, and no page can change that. Other
/// programs name none.
/// </summary>
internal static class ForeignPages
{
    /// <summary>The hub of the pages. Without WebSockets it works over GET.</summary>
    private const string Circuits = "/_blazor";

    /// <summary>A GET here picks the user of a day that has none.</summary>
    private const string UserOfTheDay = "/user-of-the-day";

    /// <exception cref="ProblemException">The request comes from a page of another server.</exception>
    public static Task RefuseAsync(HttpContext context, RequestDelegate next)
    {
        if (CanChange(context.Request))
            context.Request.RefuseForeignPage();
        return next(context);
    }

    private static bool CanChange(HttpRequest request) =>
        !(
            HttpMethods.IsGet(request.Method)
            || HttpMethods.IsHead(request.Method)
            || HttpMethods.IsOptions(request.Method)
            || HttpMethods.IsTrace(request.Method)
        )
        || request.Headers.Upgrade.Count > 0
        || request.Path.StartsWithSegments(Circuits)
        || request.Path.StartsWithSegments(UserOfTheDay);
}
