using Actors.AspNetCore.Calls;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.OpenApi;

namespace Actors.AspNetCore.Routes;

/// <summary>Backs a cluster up, and restores a backup into a new one.</summary>
internal static class BackupRoutes
{
    private const string Uuid = "a uuid";

    public static void MapBackups(this IEndpointRouteBuilder routes, Api api)
    {
        var backups = new BackupHandlers(context => Api.OfSilo<IClusterOperator>(context) as IBackupSource ?? throw Api.NoSilo());
        // Not a RequestDelegate, which OpenAPI does not describe.
        Func<HttpContext, Task> begin = backups.BeginAsync,
            beginCut = backups.BeginCutAsync,
            beginRestore =
                context =>
                    backups.BeginRestoreAsync(
                        context,
                        context.Request.ReadQuery<Guid>("backup", Uuid) ?? throw ClusterRoutes.Missing("backup"),
                        context.Request.ReadQuery<int>("format", "a number") ?? throw ClusterRoutes.Missing("format")
                    );
        var operators = routes.MapOperators(api);
        operators
            .MapPost("/backups", begin)
            .WithSummary("Begins a backup of all registers")
            .WithDescription("It has all that was decided before this call. The nodes keep it for 10 minutes after it was last read.")
            .Produces<BackupHeader>();
        // Only for the command line: positions are as internal as the notes that they point to.
        operators.MapPost("/backups/cuts", beginCut).ExcludeFromDescription();
        operators
            .MapGet("/backups/{id}/position", (HttpContext context, string id) => backups.ShowPositionAsync(context, IdOf(id)))
            .ExcludeFromDescription();
        operators
            .MapGet("/backups/{id}", (HttpContext context, string id) => backups.ReadAsync(context, IdOf(id)))
            .WithSummary("Reads the part of a backup after a key")
            .WithDescription("Parts are what the command line writes into its file. 404 if the nodes do not keep the backup any more.")
            .WithQuery("after", JsonSchemaType.String, "The last key of the part before.")
            .Produces(StatusCodes.Status200OK, contentType: BackupHandlers.Binary)
            .ProducesProblem(StatusCodes.Status404NotFound);
        operators
            .MapPost("/backups/{id}/end", (HttpContext context, string id) => backups.EndAsync(context, IdOf(id)))
            .WithSummary("Says that a backup is whole and stored")
            .WithDescription("The node then reports its time as a metric.")
            .Produces(StatusCodes.Status200OK);
        operators
            .MapPost("/restores", beginRestore)
            .WithSummary("Prepares a new cluster for a backup")
            .WithDescription("All nodes must run, and nothing may have been decided. From now on no register answers.")
            .WithQuery("backup", JsonSchemaType.String, "The id of the backup.", isRequired: true)
            .WithQuery("format", JsonSchemaType.Integer, "The format of the backup.", isRequired: true)
            .Produces<BegunRestore>();
        operators
            .MapPost("/restores/{id}/parts", (HttpContext context, string id) => backups.RestoreAsync(context, IdOf(id)))
            .Accepts<byte[]>(BackupHandlers.Binary)
            .WithSummary("Takes the next part of the backup")
            .Produces(StatusCodes.Status200OK);
        operators
            .MapPost("/restores/{id}/end", (HttpContext context, string id) => backups.EndRestoreAsync(context, IdOf(id)))
            .WithSummary("Ends the restore: registers answer")
            .Produces(StatusCodes.Status200OK);
    }

    private static Guid IdOf(string id) =>
        Guid.TryParse(id, out var uuid) ? uuid : throw ProblemException.Malformed($"The id is {Uuid}; it is '{id}'.");
}
