using Actors.Operations;
using Actors.Server.Operator;
using Actors.Server.Transport;
using Actors.Silo.Http.Callers;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Silo.Http.Cluster;

/// <summary>Backs a cluster up, and restores a backup into a new one. For operators on this machine.</summary>
internal static class BackupEndpoints
{
    private const string Binary = "application/octet-stream";

    public static void MapBackups(this IEndpointRouteBuilder routes)
    {
        var operators = routes.MapGroup("/cluster").WithTags("Cluster").For(CallerRole.Operator).AddEndpointFilter(RequireOperatorAsync);
        operators
            .MapPost("/backups", BeginAsync)
            .WithSummary("Begins a backup of all registers")
            .WithDescription("It has all that was decided before this call. The nodes keep it for 10 minutes after it was last read.");
        operators
            .MapGet("/backups/{id}", ReadAsync)
            .WithSummary("Reads the part of a backup after a key")
            .WithDescription(
                "Parts are what 'client cluster backup' writes into its file. 404 if the nodes do not keep the backup any more."
            )
            .Produces(StatusCodes.Status200OK, contentType: Binary)
            .ProducesProblem(StatusCodes.Status404NotFound);
        operators
            .MapPost("/backups/{id}/end", (OperatorCalls calls, Guid id, CancellationToken cancellationToken) =>
                calls.EndBackupAsync(id, cancellationToken)
            )
            .WithSummary("Says that a backup is whole and stored")
            .WithDescription("The node then reports its time as a metric.");
        operators
            .MapPost("/restores", BeginRestoreAsync)
            .WithSummary("Prepares a new cluster for a backup")
            .WithDescription("All nodes must run, and nothing may have been decided. From now on no register answers.");
        operators
            .MapPost("/restores/{id}/parts", RestoreAsync)
            .Accepts<byte[]>(Binary)
            .WithMetadata(new RequestSizeLimitAttribute(Wire.BodyBytesMax))
            .WithSummary("Takes the next part of the backup");
        operators
            .MapPost("/restores/{id}/end", (OperatorCalls calls, Guid id, CancellationToken cancellationToken) =>
                calls.EndRestoreAsync(id, cancellationToken)
            )
            .WithSummary("Ends the restore: registers answer");
    }

    private static Task<BackupHeader> BeginAsync(OperatorCalls calls, CancellationToken cancellationToken) =>
        calls.BeginBackupAsync(cancellationToken);

    private static async Task<IResult> ReadAsync(OperatorCalls calls, Guid id, CancellationToken cancellationToken, string? after = null) =>
        TypedResults.Bytes(await calls.ReadBackupAsync(id, after, cancellationToken), Binary);

    private static Task<BegunRestore> BeginRestoreAsync(
        OperatorCalls calls,
        Guid backup,
        int format,
        CancellationToken cancellationToken
    ) => calls.BeginRestoreAsync(backup, format, cancellationToken);

    private static async Task RestoreAsync(OperatorCalls calls, Guid id, HttpRequest request, CancellationToken cancellationToken)
    {
        using var body = new MemoryStream();
        await request.Body.CopyToAsync(body, cancellationToken);
        await calls.RestoreAsync(id, body.ToArray(), cancellationToken);
    }

    private static async ValueTask<object?> RequireOperatorAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        if (http.RequestServices.GetRequiredService<OwnMachine>().Refusal is { } open)
            throw Refused(StatusCodes.Status409Conflict, ProblemTypes.NoBackup, $"There are no backups over HTTP here: {open}.");
        if (http.Request.Headers.ContainsKey(BrowserRequest.FetchSite) || http.Request.Headers.Origin.Count > 0)
            throw Refused(StatusCodes.Status403Forbidden, ProblemTypes.ForeignPage, "No page has a part in backups. Use the command line.");
        return await next(context);
    }

    private static ProblemException Refused(int status, string type, string reason) => new(status, type, "There is no backup", reason);
}
