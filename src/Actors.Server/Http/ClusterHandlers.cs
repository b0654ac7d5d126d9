using Actors.Operations;
using Actors.Server.Clustering;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>The calls that show the nodes and change them. A change answers 202 once it has begun.</summary>
/// <param name="find">Finds what operates the cluster; throws <see cref="ClusteringException"/> if no node runs.</param>
internal sealed class ClusterHandlers(Func<HttpContext, IClusterOperator> find)
{
    /// <summary>Answers with the problems and the nodes.</summary>
    public static async Task ShowAsync(HttpContext context, Func<CancellationToken, Task<ClusterStatus>> ask)
    {
        try
        {
            await context.WriteJsonAsync(await ask(context.RequestAborted));
        }
        catch (Exception exception) when (IsUnavailable(exception))
        {
            throw ProblemException.NotReady(exception.Message);
        }
    }

    /// <summary>Replaces the stores of a node, which runs at a new address unless that is null.</summary>
    public Task ReplaceAsync(HttpContext context, string node, string? address, bool othersMayBeDown)
    {
        const string title = "The node is not replaced";
        return ChangeAsync(context, title, ProblemTypes.NotReplaceable, async (cluster, aborted) =>
        {
            var refusal = address is null
                ? await cluster.ReplaceAsync(node, othersMayBeDown, aborted)
                : await cluster.ReplaceAtAsync(node, address, othersMayBeDown, aborted);
            if (refusal is null)
                return null;
            var names = (await cluster.GetStatusAsync(aborted)).Nodes.Select(known => known.Name).ToList();
            return names.Contains(node)
                ? refusal
                : throw new ProblemException(
                    StatusCodes.Status404NotFound,
                    ProblemTypes.NodeNotFound,
                    title,
                    $"The nodes are {string.Join(", ", names)}."
                );
        });
    }

    public Task AddAsync(HttpContext context, string node, string address, bool othersMayBeDown) =>
        ChangeAsync(context, "The node is not added", ProblemTypes.NotChangeable, (cluster, aborted) =>
            cluster.AddAsync(node, address, othersMayBeDown, aborted)
        );

    public Task RemoveAsync(HttpContext context, string node, bool othersMayBeDown) =>
        ChangeAsync(context, "The node is not removed", ProblemTypes.NotChangeable, (cluster, aborted) =>
            cluster.RemoveAsync(node, othersMayBeDown, aborted)
        );

    public Task SetAcceptorsAsync(HttpContext context, int acceptors, bool othersMayBeDown) =>
        ChangeAsync(context, "The number of acceptors does not change", ProblemTypes.NotChangeable, (cluster, aborted) =>
            cluster.SetAcceptorsAsync(acceptors, othersMayBeDown, aborted)
        );

    public Task SetZonesAsync(HttpContext context) =>
        ZoneList.Read(context.Request.Query[ZoneList.Parameter].OfType<string>(), out var zones) is { } problem
            ? throw ProblemException.Malformed(problem)
            : ChangeAsync(context, "The zones do not change", ProblemTypes.NotChangeable, (cluster, aborted) =>
                cluster.SetZonesAsync(zones, aborted)
            );

    public Task HoldFormatAsync(HttpContext context) =>
        ChangeAsync(context, "The format is not held", ProblemTypes.NotChangeable, (cluster, aborted) => cluster.HoldFormatAsync(aborted));

    public Task BeginFormatAsync(HttpContext context)
    {
        var despiteClients = context.Request.ReadQuery<bool>("despiteClients", "true or false") ?? false;
        return ChangeAsync(context, "The format does not begin", ProblemTypes.NotChangeable, (cluster, aborted) =>
            cluster.BeginFormatAsync(despiteClients, aborted)
        );
    }

    /// <summary>Sets the interval of backups. A request without one means that there are none.</summary>
    public Task ExpectBackupsAsync(HttpContext context, Func<TimeSpan?, Task<string?>> expect)
    {
        var every = context.Request.ReadQuery<TimeSpan>("every", "a time such as 7.00:00:00");
        return ChangeAsync(context, "The interval of backups does not change", ProblemTypes.NotChangeable, (_, _) => expect(every));
    }

    /// <param name="context">The request.</param>
    /// <param name="title">What is not done if the cluster refuses.</param>
    /// <param name="type">The type of that problem.</param>
    /// <param name="change">Does it; returns why not.</param>
    private async Task ChangeAsync(
        HttpContext context,
        string title,
        string type,
        Func<IClusterOperator, CancellationToken, Task<string?>> change
    )
    {
        try
        {
            context.Response.StatusCode = await change(find(context), context.RequestAborted) is { } refusal
                ? throw new ProblemException(StatusCodes.Status409Conflict, type, title, refusal)
                : StatusCodes.Status202Accepted;
        }
        catch (Exception exception) when (IsUnavailable(exception))
        {
            throw new ProblemException(StatusCodes.Status503ServiceUnavailable, ProblemTypes.NoQuorum, title, exception.Message);
        }
    }

    /// <summary>Too few nodes answer, or this one starts or stops.</summary>
    private static bool IsUnavailable(Exception exception) => exception is ClusteringException or InvalidOperationException;
}
