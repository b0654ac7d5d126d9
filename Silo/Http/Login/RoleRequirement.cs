using Actors.Node.Http;
using Actors.Silo.Http.Targets;
using Microsoft.AspNetCore.Authorization;

namespace Actors.Silo.Http.Login;

/// <summary>Lets callers of a role in, and writers only to their own keys.</summary>
internal sealed class RoleRequirement(CallerRole least) : IAuthorizationRequirement, IAuthorizationHandler
{
    /// <summary>The role.</summary>
    public CallerRole Least => least;

    public Task HandleAsync(AuthorizationHandlerContext context)
    {
        var request = context.Resource as HttpContext;
        if (ProblemOf(Caller.Of(context.User), request) is { } problem)
            context.Fail(new AuthorizationFailureReason(this, problem));
        else
            context.Succeed(this);
        return Task.CompletedTask;
    }

    private string? ProblemOf(Caller? caller, HttpContext? request) =>
        caller is null ? "The caller has none of the roles reader, writer or operator."
        : caller.Role < least ? $"'{caller.Name}' is a {Word(caller.Role)}, and this call needs the role {Word(least)}."
        : least == CallerRole.Writer && request?.GetEndpoint()?.Metadata.GetMetadata<WritableKeys>() is null
            ? caller.ProblemOfWriting(request?.Features.Get<TargetKey>()?.Value)
        : null;

    private static string Word(CallerRole role) => role.ToString().ToLowerInvariant();
}
