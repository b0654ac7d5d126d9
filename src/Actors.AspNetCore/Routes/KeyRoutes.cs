using Actors.AspNetCore.Calls;
using Actors.Server.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace Actors.AspNetCore.Routes;

/// <summary>
/// Maps the paths <c>/COLLECTION</c>, <c>/COLLECTION/KEY</c> and <c>/COLLECTION/KEY/ACTION</c>. A key may have slashes, and ASP.NET Core
/// allows nothing after such a parameter. So each route takes the whole rest of the path, and its constraint finds the key and the action
/// there. Documents and metrics show the route as it reads, and policies find the key among the route values.
/// </summary>
internal sealed class KeyRoutes
{
    private readonly IEndpointRouteBuilder _routes;
    private readonly string _collection;
    private readonly string _parameter;

    // What follows the collection in each route: null for nothing, an empty text for a key alone, or an action.
    private readonly List<(string Method, string? Action)> _mapped = [];

    /// <param name="routes">Where to map them.</param>
    /// <param name="collection">The first segment.</param>
    /// <param name="parameter">What the handlers call the key.</param>
    /// <param name="reader">The callers that learn why a path has no route.</param>
    public KeyRoutes(IEndpointRouteBuilder routes, string collection, string parameter, Role reader)
    {
        (_routes, _collection, _parameter) = (routes, collection, parameter);
        var others = routes.Map($"/{collection}/{{**{parameter}}}", RefuseAsync);
        reader.Guard(others).WithOrder(1).WithMetadata(RefusedHeaders.All).ExcludeFromDescription();
    }

    /// <summary>Maps the collection itself.</summary>
    public RouteHandlerBuilder MapAll(string method, Role role, Func<HttpContext, Task> handler)
    {
        _mapped.Add((method, null));
        // Routing ignores a slash at the end, which is all that is left of a key such as "a/..".
        Func<HttpContext, Task> whole = context => context.Request.Path.Value!.EndsWith('/') ? throw Empty() : handler(context);
        return role.Guard(_routes.MapMethods($"/{_collection}", [method], whole));
    }

    /// <summary>Maps a key, or an action on a key.</summary>
    /// <param name="methods">The methods, with commas between them.</param>
    /// <param name="action">Empty for the key alone.</param>
    /// <param name="role">The callers.</param>
    /// <param name="handler">Takes the request and the key.</param>
    public RouteHandlerBuilder Map(string methods, string action, Role role, Delegate handler)
    {
        _mapped.AddRange(methods.Split(',').Select(method => (method, (string?)action)));
        var rest = RoutePatternFactory.ParameterPart(
            _parameter,
            null,
            RoutePatternParameterKind.CatchAll,
            RoutePatternFactory.ParameterPolicy(new Constraint(this, action))
        );
        var pattern = RoutePatternFactory.Pattern(
            $"/{_collection}/{{{_parameter}}}/{action}".TrimEnd('/'),
            RoutePatternFactory.Segment(RoutePatternFactory.LiteralPart(_collection)),
            RoutePatternFactory.Segment(rest)
        );
        return role.Guard(_routes.Map(pattern, handler).WithMetadata(new HttpMethodMetadata(methods.Split(','))));
    }

    /// <summary>The key and the action that a request names; both null for the collection itself.</summary>
    /// <param name="routed">What follows the collection, as routing has it.</param>
    /// <exception cref="ProblemException">The key is empty or malformed.</exception>
    private (string? Key, string? Action) Read(HttpRequest request, object? routed)
    {
        if (routed is not string { Length: > 0 } && !request.Path.Value!.EndsWith('/'))
            return default;
        var rest = RequestTarget.EndOf(request, routed as string ?? "");
        // No endpoint takes a POST for a key alone, so what follows the last slash is an action.
        var isPost = HttpMethods.IsPost(request.Method);
        if (isPost && rest.EndsWith('/'))
            rest = rest[..^1];
        var (slash, action) = (rest.LastIndexOf('/'), "");
        if (slash >= 0 && RequestTarget.Decode(rest[(slash + 1)..]) is { Length: > 0 } last)
            foreach (var (_, known) in _mapped)
                if (last.Equals(known, isPost ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal))
                    action = known!;
        var key = RequestTarget.Decode(action.Length == 0 ? rest : rest[..slash]);
        return key.Length > 0 ? (key, action) : throw Empty();
    }

    private ProblemException Empty() => RequestTarget.Malformed($"The key is empty: write {_collection}/KEY.");

    /// <summary>Answers a request that no route takes.</summary>
    private Task RefuseAsync(HttpContext context)
    {
        var action = Read(context.Request, context.GetRouteValue(_parameter)).Action;
        var allowed = string.Join(", ", _mapped.Where(route => route.Action == action).Select(route => route.Method));
        if (allowed.Length == 0)
            throw ProblemException.NotFound($"There is nothing here: write {_collection}/KEY.");
        context.Response.Headers.Allow = allowed;
        throw new ProblemException(
            StatusCodes.Status405MethodNotAllowed,
            ProblemTypes.MethodNotAllowed,
            "The method is not allowed",
            $"{context.Request.Method} is not allowed here. The Allow header lists the allowed methods."
        );
    }

    private sealed class Constraint(KeyRoutes routes, string action) : IRouteConstraint
    {
        public bool Match(
            HttpContext? httpContext,
            IRouter? route,
            string routeKey,
            RouteValueDictionary values,
            RouteDirection routeDirection
        )
        {
            if (httpContext is null || routeDirection != RouteDirection.IncomingRequest)
                return false;
            try
            {
                var named = routes.Read(httpContext.Request, values[routeKey]);
                values[routeKey] = named.Key;
                return named.Action == action;
            }
            catch (ProblemException)
            {
                // RefuseAsync tells the caller.
                return false;
            }
        }
    }
}
