using Actors.Node.Http;
using Actors.Protocol.Register;
using Actors.Server.Http;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Silo.Http.Problems;

/// <summary>Answers with a problem where no endpoint of the API does: for middleware and pages that throw, and for the bare statuses of
/// ASP.NET Core.</summary>
internal sealed class ProblemWriter : IExceptionHandler, IProblemDetailsWriter
{
    public async ValueTask<bool> TryHandleAsync(HttpContext context, Exception exception, CancellationToken cancellationToken)
    {
        // The caller has gone, so there is no answer and no log line: a caller could fill the log with these.
        if (
            exception is ConnectionResetException
            || (exception is IOException or OperationCanceledException && cancellationToken.IsCancellationRequested)
        )
            return true;
        if (ProblemException.Of(exception) is not { } problem)
            return false;
        await problem.WriteAsync(context);
        return true;
    }

    public bool CanWrite(ProblemDetailsContext context) => true;

    public ValueTask WriteAsync(ProblemDetailsContext context)
    {
        var http = context.HttpContext;
        var status = context.ProblemDetails.Status ?? http.Response.StatusCode;
        var (type, detail) = status switch
        {
            StatusCodes.Status404NotFound => (
                DemoProblems.NotFound,
                "There is nothing here. The calls that exist are in /openapi/v1.json."
            ),
            StatusCodes.Status405MethodNotAllowed => (
                DemoProblems.MethodNotAllowed,
                $"{http.Request.Method} is not allowed here. The Allow header lists the allowed methods."
            ),
            StatusCodes.Status413PayloadTooLarge => (DemoProblems.TooLarge, $"A body has at most {RegisterValue.MaxBytes} bytes."),
            StatusCodes.Status415UnsupportedMediaType => (DemoProblems.UnsupportedMediaType, "Send the body as application/json."),
            >= 500 => (DemoProblems.InternalError, "This is a bug. The log of the server has the cause."),
            _ => (NodeProblems.MalformedRequest, "/openapi/v1.json describes the calls."),
        };
        return new(new ProblemException(status, type, ReasonPhrases.GetReasonPhrase(status), detail).WriteAsync(http));
    }
}
