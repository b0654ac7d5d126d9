using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Http.Callers;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Nodes;
using Actors.Silo.Http.Problems;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http;

/// <summary>The API that any application can map, with the roles of the demo and what its nodes need.</summary>
internal static class WriteOnceApi
{
    public static void MapRegistersAndCluster(this IEndpointRouteBuilder routes)
    {
        IEndpointConventionBuilder calls = routes
            .MapWriteOnceApi("", api =>
            {
                api.ReaderPolicy = nameof(CallerRole.Reader);
                api.WriterPolicy = nameof(CallerRole.Writer);
                api.OperatorPolicy = nameof(CallerRole.Operator);
                api.RefuseWrite = WritableKeys.Refuse;
                api.GetStatus = routes.ServiceProvider.GetRequiredService<LocalStatus>().GetAsync;
            })
            .WithMetadata(new WritableKeys());
        calls.Add(endpoint =>
        {
            foreach (var filter in FiltersOf(((RouteEndpointBuilder)endpoint).RoutePattern.RawText!.Split('/')[1..]))
                endpoint.FilterFactories.Add((_, next) => call => filter(call, next));
        });
    }

    private static Func<EndpointFilterInvocationContext, EndpointFilterDelegate, ValueTask<object?>>[] FiltersOf(string[] route) =>
        route switch
        {
            ["registers" or "kv" or "locks", ..] => [RequireNodeExtensions.RequireAsync],
            ["cluster"] => [],
            [_, "backups" or "restores", ..] => [(call, next) => RequireLoginAsync(call, next, DemoProblems.NoBackup)],
            [_, "replace", ..] => [(call, next) => RequireLoginAsync(call, next, DemoProblems.NotReplaceable)],
            _ => [(call, next) => RequireLoginAsync(call, next, DemoProblems.NotChangeable)],
        };

    /// <summary>Without a login every caller is an operator, so other machines must not reach this server.</summary>
    private static ValueTask<object?> RequireLoginAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next, string type) =>
        call.HttpContext.RequestServices.GetRequiredService<OwnMachine>().Refusal is { } open
            ? throw new ProblemException(
                StatusCodes.Status409Conflict,
                type,
                "This server has no operators",
                $"No caller can change nodes or make backups over HTTP here: {open}."
            )
            : next(call);
}
