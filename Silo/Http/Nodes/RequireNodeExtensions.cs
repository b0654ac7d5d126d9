using Actors.Node.Http;
using Actors.Server.Http;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http.Nodes;

/// <summary>Guards endpoints that need a serving node of this process.</summary>
internal static class RequireNodeExtensions
{
    /// <inheritdoc cref="RequireAsync"/>
    public static RouteGroupBuilder RequireNode(this RouteGroupBuilder routes) => routes.AddEndpointFilter(RequireAsync);

    /// <exception cref="ProblemException">No node serves yet, and one is starting.</exception>
    public static void Require(HttpContext context)
    {
        if (NodesOf(context).StartingBecause is { } reason)
            throw new ProblemException(
                StatusCodes.Status503ServiceUnavailable,
                NodeProblems.Starting,
                "The node is starting",
                $"{reason} Retry, or ask another node."
            );
    }

    /// <summary>Answers <c>starting</c> at once while no node serves yet and one is starting. Without a quorum, it names the nodes of this
    /// process that are the reason, as with a full disk.</summary>
    public static async ValueTask<object?> RequireAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var context = call.HttpContext;
        Require(context);
        try
        {
            return await next(call);
        }
        catch (NoQuorumException no)
        {
            var own = await NodesOf(context).ProblemAsync(WriteOnceHealthChecksBuilderExtensions.Node, context.RequestAborted);
            if (own.Length == 0)
                throw;
            throw new NoQuorumException(no.Advising(own), "Ask again when more nodes are up.", no);
        }
    }

    private static LocalNodes NodesOf(HttpContext context) => context.RequestServices.GetRequiredService<LocalNodes>();
}
