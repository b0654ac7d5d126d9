using System.Text.Json;
using Actors.AspNetCore.Calls;
using Actors.Server.Http;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Gives endpoints the errors of the HTTP API.</summary>
public static class WriteOnceEndpointConventionBuilderExtensions
{
    private const string ReadAdvice = "Retrying is safe.";

    /// <summary>
    /// Has endpoints of the application fail like the calls of <c>MapWriteOnceApi</c>. They answer a <see cref="ProblemException"/> and the
    /// exceptions of this library with a problem: 503 without a quorum, and 504 after an unknown outcome. Other exceptions go to the
    /// application. They also refuse the headers that they would ignore: conditions, <c>Idempotency-Key</c>, <c>Expires-After</c>, ranges
    /// and codings of the body.
    /// </summary>
    /// <param name="builder">An endpoint or a group. A later call for one endpoint of the group only sets its advice.</param>
    /// <param name="retryAdvice">Tells the caller in whole sentences what to do after an unknown outcome. Default: null, for a GET to ask
    /// again, and otherwise the advice of the exception.</param>
    /// <returns>The builder.</returns>
    public static TBuilder WithWriteOnceProblems<TBuilder>(this TBuilder builder, string? retryAdvice = null)
        where TBuilder : IEndpointConventionBuilder
    {
        if (retryAdvice is not null)
            builder.WithMetadata(new RetryAdvice(retryAdvice));
        // Around the filters, and around the binding of parameters.
        builder.Finally(endpoint =>
        {
            if (endpoint.RequestDelegate is not { } next || endpoint.Metadata.OfType<Wrapped>().Any())
                return;
            endpoint.Metadata.Add(new Wrapped());
            endpoint.RequestDelegate = context => CallAsync(context, next);
        });
        return builder;
    }

    private static async Task CallAsync(HttpContext context, RequestDelegate next)
    {
        var metadata = context.GetEndpoint()!.Metadata;
        try
        {
            if (metadata.GetMetadata<Role>() is { } role)
                await role.RequireAsync(context, metadata);
            RefusedHeaders.Check(context, metadata);
            await next(context);
        }
        catch (Exception exception) when (HasLeft(context, exception))
        {
            // No answer and no log line: a caller could fill the log with these.
            context.Abort();
        }
        catch (Exception exception) when (!context.Response.HasStarted && ProblemOf(context, metadata, exception) is { } problem)
        {
            await problem.WriteAsync(context);
        }
    }

    private static bool HasLeft(HttpContext context, Exception exception) =>
        exception is ConnectionResetException
        || (exception is IOException or OperationCanceledException && context.RequestAborted.IsCancellationRequested);

    private static ProblemException? ProblemOf(HttpContext context, EndpointMetadataCollection metadata, Exception exception)
    {
        // ASP.NET Core could not bind the body. Kestrel's exceptions are of a derived type.
        if (
            exception is BadHttpRequestException { StatusCode: StatusCodes.Status400BadRequest }
            && metadata.GetMetadata<IAcceptsMetadata>()?.RequestType is { } expected
            && (
                exception.InnerException is JsonException || (exception.GetType() == typeof(BadHttpRequestException) && IsOfBody(exception))
            )
        )
            return RequestParts.WrongJson(
                exception.InnerException as JsonException,
                expected,
                context.RequestServices.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions
            );
        var advice = metadata.GetMetadata<RetryAdvice>()?.Text ?? (HttpMethods.IsGet(context.Request.Method) ? ReadAdvice : null);
        return ProblemException.Of(exception, advice);
    }

    /// <summary>Only its message tells a missing body from another parameter.</summary>
    private static bool IsOfBody(Exception exception) => exception.Message.Contains("body", StringComparison.Ordinal);

    private sealed record RetryAdvice(string Text);

    private sealed class Wrapped;
}
