using System.Security.Claims;
using Actors.Operations;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Operator;

/// <summary>What happens around every operation, at every entrance: the check of the role, the line in the audit log, and the stack trace
/// of a bug.</summary>
internal sealed class OperationPipeline(ILoggerFactory loggers, [OwnClock] TimeProvider time)
{
    private readonly ILogger _audit = new SafeLogger(loggers.CreateLogger(AuditLine.Category));

    public BugLog Bugs { get; } = new(loggers.CreateLogger<OperationPipeline>(), time);

    /// <summary>The target as a caller may use it.</summary>
    public OperationTarget For(OperationCaller caller, OperationTarget target) => new Guarded(call => RunAsync(caller, target, call));

    private async Task<object?> RunAsync(OperationCaller caller, OperationTarget target, OperationCall call)
    {
        var (operation, subjects) = (call.Operation, new string?[1]);
        if (caller.Role < operation.Role)
            throw ProblemException.Forbidden($"{operation} needs the role {operation.Role}, and the caller has the role {caller.Role}.");
        try
        {
            subjects = operation.SubjectsOf(call.Request);
            var result = await target.InvokeAsync(call);
            Audit(OperationAnswers.StatusOf(result), at => result is Refusal ? "refused"
                : result is null ? null
                : operation.OutcomeOf(result, at));
            return result;
        }
        catch (Exception exception)
        {
            var status = OperationAnswers.ProblemOf(operation, exception)?.Status ?? StatusCodes.Status500InternalServerError;
            Bugs.Note($"{operation}", exception, mayBeInput: status < 500);
            Audit(status, _ => status < 500 ? "refused"
                : call.Ended.IsCancellationRequested ? "interrupted"
                : "unknown");
            throw;
        }

        // The message of a failure may quote a value, so the line has only a word for the outcome.
        void Audit(int status, Func<int, string?> outcomeOf)
        {
            if (!operation.IsAudited)
                return;
            foreach (var (at, subject) in subjects.Index())
            {
                var line = new AuditLine(time.GetUtcNow(), "done", caller.Name, caller.Address, caller.Method, caller.Path, status)
                {
                    Subject = subject is null || outcomeOf(at) is not { } outcome ? subject : $"{subject}: {outcome}",
                };
                AuditLog.Write(_audit, LogLevel.Information, line);
            }
        }
    }

    private sealed class Guarded(Func<OperationCall, Task<object?>> run) : OperationTarget
    {
        public override Task<object?> InvokeAsync(OperationCall call) => run(call);
    }
}

/// <summary>Who calls through which entrance, and the role in which the entrance has admitted the caller.</summary>
internal sealed record OperationCaller(OperationRole Role, string? Name, string? Address, string Method, string Path)
{
    /// <summary>The application's own code, which has every role.</summary>
    public static OperationCaller InCode(string? silo, string service) => new(OperationRole.Editor, silo, null, "CALL", service);

    /// <summary>The caller with the name in its login, or else with the given name.</summary>
    public static OperationCaller Of(HttpContext context, OperationRole role, string? name = null) =>
        new(
            role,
            context.User.Identity?.Name ?? context.User.FindFirst(ClaimTypes.NameIdentifier)?.Value ?? name,
            context.Connection.RemoteIpAddress?.ToString(),
            context.Request.Method,
            $"{context.Request.PathBase.Value}{context.Request.Path.Value}"
        );
}
