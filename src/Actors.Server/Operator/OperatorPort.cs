using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Server.Calls;
using Actors.Server.Http;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Server.Operator;

/// <summary>Answers operators on the port of the cluster transport, also before the silo serves. With TLS, only the certificates of
/// operators and nodes get here, and these have every role.</summary>
internal sealed class OperatorPort(IServiceProvider services, OperationPipeline pipeline, FilterCheck filters)
{
    private readonly BodyBudget _bodies = new(Wire.BodiesBytesMax);

    /// <summary>Answers a request below <see cref="Wire.Operator"/>.</summary>
    public async Task HandleAsync(HttpContext context)
    {
        try
        {
            var request = context.Request;
            if (request.Headers[OperatorClient.Header] is not [{ Length: > 0 } name])
                throw ProblemException.Malformed($"The header {OperatorClient.Header} must name the operator, as in ada@laptop.");
            var path = PathOf(context);
            OperatorDialect.Translate(request.Headers, path);
            var (operation, values) = Route(request.Method, path is ["kv", ""] ? ["kv"] : path);
            using var share = _bodies.Open();
            context.Features.Set(share);
            var caller = OperationCaller.Of(context, OperationRole.Editor, context.Features.Get<CertifiedName>()?.ToString() ?? name);
            await context.AnswerAsync(
                operation,
                field => OperatorDialect.TextOf(field, values.GetValueOrDefault(field.Name) ?? request.Query[field.Name]),
                pipeline.For(caller, new SiloTarget(services, context))
            );
        }
        catch (Exception exception) when (!context.RequestAborted.IsCancellationRequested && !context.Response.HasStarted)
        {
            pipeline.Bugs.Note("a request to the operator port", exception);
            await WithCause(OperatorDialect.ProblemOf(exception)).WriteAsync(context);
        }
    }

    /// <summary>If a filter refuses this node's calls, the other silos seem to be down.</summary>
    private ProblemException WithCause(ProblemException problem) =>
        problem.Status >= StatusCodes.Status500InternalServerError
        && filters.Refusal is { } refusal
        && !problem.Message.Contains(refusal.Remedy, StringComparison.Ordinal)
            ? new(problem.Status, problem.Type, problem.Title, $"{problem.Message} {refusal.Detail} {refusal.Remedy}")
            : problem;

    private static (Operation, Dictionary<string, string>) Route(string method, string[] path)
    {
        foreach (var operation in SiloTarget.Operations)
            if (operation.Method == method && operation.Path.Match(path) is { } values)
                return (operation, values);
        throw OperatorDialect.NoSuchCall();
    }

    /// <summary>The segments below <see cref="Wire.Operator"/>, as the caller has written them: keys may have dots and slashes.</summary>
    private static string[] PathOf(HttpContext context) =>
        context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.Split('?')[0] is var target
        && target.StartsWith($"/{Wire.Operator}", StringComparison.Ordinal)
            ? [.. target[(Wire.Operator.Length + 1)..].Split('/').Select(Uri.UnescapeDataString)]
            : throw ProblemException.Malformed($"The path must begin with /{Wire.Operator}.");
}
