using System.Text.Json;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>The calls that back a cluster up and restore a backup, part by part: see <see cref="IBackupNode"/>.</summary>
/// <param name="find">Finds the silo that answers; throws <see cref="ClusteringException"/> if there is none.</param>
internal sealed class BackupHandlers(Func<HttpContext, IBackupSource> find)
{
    public const string Binary = "application/octet-stream";

    public Task BeginAsync(HttpContext context) =>
        AskAsync(context, begins: true, async node => await context.WriteJsonAsync(await node.BeginBackupAsync(context.RequestAborted)));

    public Task BeginCutAsync(HttpContext context) => AskAsync(context, begins: true, async node =>
        {
            var request = CutRequestIn(await context.ReadBodyAsync(Wire.BodyBytesMax));
            await context.WriteJsonAsync(await node.BeginCutAsync(request, context.RequestAborted));
        });

    public Task ShowPositionAsync(HttpContext context, Guid backup) =>
        AskAsync(context, begins: false, async node =>
            await context.WriteJsonAsync(await node.FindPositionAsync(backup, context.RequestAborted) ?? throw NotKept())
        );

    public Task ReadAsync(HttpContext context, Guid backup) => AskAsync(context, begins: false, async node =>
        {
            var page = await node.ReadBackupAsync(backup, context.Request.Query["after"], context.RequestAborted) ?? throw NotKept();
            await context.WriteBytesAsync(page, Binary);
        });

    public Task EndAsync(HttpContext context, Guid backup) =>
        AskAsync(context, begins: false, node => node.EndBackupAsync(backup, context.RequestAborted));

    public Task BeginRestoreAsync(HttpContext context, Guid backup, int format) =>
        AskAsync(context, begins: true, async node =>
            await context.WriteJsonAsync(await node.BeginRestoreAsync(backup, format, context.RequestAborted))
        );

    public Task RestoreAsync(HttpContext context, Guid restore) =>
        AskAsync(context, begins: false, async node =>
            await node.RestoreAsync(restore, await context.ReadBodyAsync(Wire.BodyBytesMax), context.RequestAborted)
        );

    public Task EndRestoreAsync(HttpContext context, Guid restore) =>
        AskAsync(context, begins: false, node => node.EndRestoreAsync(restore, context.RequestAborted));

    private async Task AskAsync(HttpContext context, bool begins, Func<IBackupNode, Task> call)
    {
        try
        {
            await call(await find(context).FindBackupNodeAsync(begins, context.RequestAborted));
        }
        catch (Exception exception) when (exception is ClusteringException or BackupException or UnreachableException)
        {
            throw NoBackup(StatusCodes.Status503ServiceUnavailable, ProblemTypes.NoBackup, exception.Message);
        }
        catch (Exception exception) when (exception is InvalidDataException or JsonException)
        {
            throw NoBackup(StatusCodes.Status400BadRequest, ProblemTypes.MalformedRequest, exception.Message);
        }
    }

    private static CutRequest CutRequestIn(ReadOnlyMemory<byte> body) =>
        JsonSerializer.Deserialize(body.Span, BackupJson.Default.CutRequest)
            is { Ended: not null, Every.Ticks: > 0, Parent: null or { Cursors: not null } } request
            ? request
            : throw new InvalidDataException("The body is no request for the next backup of a chain.");

    private static ProblemException NotKept() =>
        NoBackup(StatusCodes.Status404NotFound, ProblemTypes.NotFound, "This node does not keep that backup. Begin a new one.");

    private static ProblemException NoBackup(int status, string type, string reason) => new(status, type, "There is no backup", reason);
}

/// <summary>A silo that can serve a backup part by part: a node does so itself, and a guest through a node.</summary>
internal interface IBackupSource
{
    /// <param name="begins">Whether the caller begins a backup or a restore. Otherwise it goes on at the node of the latest one.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="ClusteringException">No node answers.</exception>
    Task<IBackupNode> FindBackupNodeAsync(bool begins, CancellationToken cancellationToken);
}
