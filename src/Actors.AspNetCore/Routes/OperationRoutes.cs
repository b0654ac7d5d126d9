using System.ComponentModel;
using System.Reflection;
using Actors.AspNetCore.Calls;
using Actors.Operations;
using Actors.Server.Http;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.OpenApi;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace Actors.AspNetCore.Routes;

/// <summary>Maps and describes each operation that is declared for the HTTP API.</summary>
internal static class OperationRoutes
{
    private const string Cluster = "/cluster";

    public static void MapOperations(this IEndpointRouteBuilder routes, Api api)
    {
        var readers = api.Reader.Guard(routes.MapGroup(""));
        var operators = api.Operator.Guard(routes.MapGroup("")).ProducesProblem(Status403Forbidden).AddEndpointFilter(RefusePagesAsync);
        foreach (var operation in SiloTarget.Operations.Where(operation => operation.Api is not null))
        {
            var (group, role) = operation.Role == OperationRole.Reader ? (readers, operation.Role) : (operators, OperationRole.Operator);
            // Not a RequestDelegate, which OpenAPI does not describe.
            Func<HttpContext, Task> answer = context => AnswerAsync(context, operation, api.TargetOf(context, role));
            Describe(group.MapMethods($"/{operation.Path}", [operation.Method], answer), operation);
        }
    }

    private static async Task AnswerAsync(HttpContext context, Operation operation, OperationTarget target)
    {
        var request = context.Request;
        await context.AnswerAsync(
            operation,
            field => operation.Path.Has(field.Name) ? $"{request.RouteValues[field.Name]}" : (string?)request.Query[field.Name],
            target
        );
        if (context.Response.StatusCode != Status202Accepted)
            return;
        // The status shows how far an accepted change is.
        var path = (request.PathBase + request.Path).ToUriComponent().TrimEnd('/');
        context.Response.Headers.Location = path[..(path.LastIndexOf($"{Cluster}/", StringComparison.OrdinalIgnoreCase) + Cluster.Length)];
    }

    /// <summary>These calls have no body or a simple one, so a browser would send them for any page, with its cookies. A browser says where
    /// a request comes from, and no page can suppress that.</summary>
    private static ValueTask<object?> RefusePagesAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        call.HttpContext.Request.Headers is var headers && (headers.ContainsKey(BrowserRequest.FetchSite) || headers.Origin.Count > 0)
            ? throw new ProblemException(
                Status403Forbidden,
                ProblemTypes.ForeignPage,
                "Browser request refused",
                "A web page may not change nodes or make backups. Use the command line."
            )
            : next(call);

    private static void Describe(RouteHandlerBuilder route, Operation operation)
    {
        var (api, result) = (operation.Api!, operation.ResultType);
        _ = api.Summary is null ? route.ExcludeFromDescription() : route.WithTags("Cluster").WithSummary(api.Summary);
        if (api.Details is not null)
            route.WithDescription(api.Details);
        if (api.MayBeNotFound)
            route.ProducesProblem(Status404NotFound);
        _ =
            result == typeof(Refusal) ? route.Produces(Status202Accepted).ProducesProblem(Status409Conflict)
            : result == typeof(byte[]) ? route.Produces(Status200OK, contentType: OperationAnswers.Binary)
            : route.Produces(Status200OK, result == typeof(Nothing) ? null : result);
        if (operation.Fields.Any(field => field.Type == typeof(ReadOnlyMemory<byte>)))
            route.Accepts<byte[]>(OperationAnswers.Binary);
        foreach (var field in operation.Fields.Where(field => !field.IsBody))
            route.WithParameter(
                field.Name,
                field.Type == typeof(bool) ? JsonSchemaType.Boolean
                    : field.Type.IsPrimitive ? JsonSchemaType.Integer
                    : JsonSchemaType.String,
                field.Parameter.GetCustomAttribute<DescriptionAttribute>()?.Description,
                field.IsRequired,
                operation.Path.Has(field.Name) ? ParameterLocation.Path : ParameterLocation.Query
            );
    }
}
