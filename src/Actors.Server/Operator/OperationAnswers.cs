using System.Text.Json;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace Actors.Server.Operator;

/// <summary>Answers an operation over HTTP: turns results and exceptions into statuses and problems.</summary>
internal static class OperationAnswers
{
    public const string Binary = "application/octet-stream",
        Lines = "application/x-ndjson";

    /// <summary>Reads the request, has the target carry it out, and writes the result.</summary>
    /// <exception cref="ProblemException">The operation is refused, or has failed in an expected way.</exception>
    public static async Task AnswerAsync(
        this HttpContext context,
        Operation operation,
        Func<RequestField, string?> textOf,
        OperationTarget target
    )
    {
        try
        {
            var request = await RequestBinding.ReadAsync(context, operation, textOf);
            var result = await target.InvokeAsync(new(operation, request, context.RequestAborted) { Progress = context.WriteLineAsync });
            if (!operation.HasProgress && result is not Answered)
                await WriteAsync(context, operation, result ?? operation.AbsenceOf(request));
        }
        catch (Exception exception) when (exception is not ProblemException && ProblemOf(operation, exception) is { } problem)
        {
            throw problem;
        }
    }

    /// <summary>Adds a line of JSON to the answer, and sends it at once.</summary>
    public static async Task WriteLineAsync(this HttpContext context, object line)
    {
        if (!context.Response.HasStarted)
            context.Response.ContentType = Lines;
        byte[] bytes = [.. JsonSerializer.SerializeToUtf8Bytes(line, ReflectedJson.Web), (byte)'\n'];
        await context.Response.Body.WriteAsync(bytes, context.RequestAborted);
    }

    public static int StatusOf(object? result) =>
        result switch
        {
            null => Status202Accepted,
            Refusal refusal => refusal.Status,
            Answered answered => answered.Status,
            _ => Status200OK,
        };

    /// <summary>The problem of a failed operation; null if the exception has none.</summary>
    public static ProblemException? ProblemOf(Operation operation, Exception exception)
    {
        var (reason, isRead) = (exception.Message, HttpMethods.IsGet(operation.Method));
        return (operation.Failures, exception) switch
        {
            (FailureStyle.Nodes, ClusteringException or InvalidOperationException) => Unavailable(ProblemTypes.NoQuorum),
            (FailureStyle.Backups, ClusteringException or BackupException or UnreachableException) => Unavailable(ProblemTypes.NoBackup),
            (FailureStyle.Data, NotSupportedException) or (FailureStyle.Feeds, ArgumentException) => ProblemException.NotFound(reason),
            (FailureStyle.Data, RegisterException) => ProblemException.Of(
                exception,
                isRead ? "Try again." : "The change may still take effect."
            ),
            _ when ProblemException.Of(exception) is { } problem => problem,
            (_, RefusedException) or (FailureStyle.Feeds, InvalidOperationException) => ProblemException.Malformed(
                reason,
                Status409Conflict
            ),
            (_, ArgumentException or InvalidDataException or JsonException) => ProblemException.Malformed(reason),
            (_, ClusteringException or InvalidOperationException) => ProblemException.NotReady(reason),
            _ => null,
        };

        ProblemException Unavailable(string type) => new(Status503ServiceUnavailable, type, operation.Title, reason);
    }

    private static Task WriteAsync(HttpContext context, Operation operation, object? result)
    {
        context.Response.StatusCode = StatusOf(result);
        switch (result)
        {
            case null or Nothing:
                return Task.CompletedTask;
            case Refusal refusal:
                throw new ProblemException(refusal.Status, refusal.Type, operation.Title, refusal.Reason);
            case byte[] bytes:
                return context.WriteBytesAsync(bytes, Binary);
            // Not by way of an array: an export has thousands of large pages.
            case StateRows or RegisterRows:
                context.Response.ContentType = "application/json; charset=utf-8";
                return JsonSerializer.SerializeAsync(context.Response.BodyWriter, result, HttpAnswers.Json, context.RequestAborted);
            default:
                return context.WriteJsonAsync(result);
        }
    }
}

/// <summary>The result of a handler that has written the HTTP answer itself.</summary>
internal sealed record Answered(int Status);
