using Actors.AspNetCore.Calls;
using Actors.Server.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.OpenApi;

namespace Actors.AspNetCore.Routes;

/// <summary>Adds details that the OpenAPI document cannot find by itself. For headers, it also records that the endpoint honours
/// them.</summary>
internal static class Descriptions
{
    private const string AnyType = "*/*",
        Json = "application/json";

    /// <summary>Describes the key in the path.</summary>
    public static TBuilder WithKey<TBuilder>(this TBuilder route, string description, string example)
        where TBuilder : IEndpointConventionBuilder =>
        route.With(operation =>
        {
            foreach (
                var parameter in operation.Parameters?.OfType<OpenApiParameter>().Where(parameter => parameter.In == ParameterLocation.Path)
                    ?? []
            )
                (parameter.Description, parameter.Example) = (description, example);
        });

    /// <summary>The call honours the header Idempotency-Key.</summary>
    public static RouteHandlerBuilder WithIdempotencyKey(this RouteHandlerBuilder route, string description) =>
        route.WithHeader(RequestParts.IdempotencyKey, $"{description} Default: a new one.", "6f1b1f0e-4f3a-4c55-9f0e-3a1d2c4b5a69", "uuid");

    /// <summary>Describes a parameter that the handler reads itself.</summary>
    public static TBuilder WithParameter<TBuilder>(
        this TBuilder route,
        string name,
        JsonSchemaType type,
        string? description,
        bool isRequired = false,
        ParameterLocation place = ParameterLocation.Query
    )
        where TBuilder : IEndpointConventionBuilder =>
        route.With(operation =>
            (operation.Parameters ??= []).Add(
                new OpenApiParameter
                {
                    Name = name,
                    In = place,
                    Description = description,
                    Required = isRequired,
                    Schema = new OpenApiSchema { Type = type },
                }
            )
        );

    /// <summary>Describes JSON that the handler reads itself. Routing lets every type through, so that the handler can refuse it with a
    /// problem.</summary>
    public static RouteHandlerBuilder WithJsonBody<T>(this RouteHandlerBuilder route)
        where T : notnull => route.Accepts<T>(Json, AnyType).With(operation => operation.RequestBody?.Content?.Remove(AnyType));

    /// <summary>Describes a header, which the endpoint honours.</summary>
    public static TBuilder WithHeader<TBuilder>(this TBuilder route, string name, string description, string example, string? format = null)
        where TBuilder : IEndpointConventionBuilder =>
        route
            .WithMetadata(new HonouredHeader(name))
            .With(operation =>
                (operation.Parameters ??= []).Add(
                    new OpenApiParameter
                    {
                        Name = name,
                        In = ParameterLocation.Header,
                        Description = description,
                        Schema = new OpenApiSchema { Type = JsonSchemaType.String, Format = format },
                        Example = example,
                    }
                )
            );

    /// <summary>Describes the conditions of a GET, which the endpoint honours.</summary>
    public static TBuilder WithReadConditions<TBuilder>(this TBuilder route)
        where TBuilder : IEndpointConventionBuilder =>
        route
            .WithHeader("If-Match", "Only if the value has one of these ETags, or * for any; else 412.", "*")
            .WithHeader("If-None-Match", "304 if the value has one of these ETags.", "*")
            .WithMetadata(
                new ProducesResponseTypeMetadata(StatusCodes.Status304NotModified),
                new ProducesResponseTypeMetadata(
                    StatusCodes.Status412PreconditionFailed,
                    typeof(ProblemDetails),
                    ["application/problem+json"]
                )
            );

    public static TBuilder WithAnyBody<TBuilder>(this TBuilder route)
        where TBuilder : IEndpointConventionBuilder =>
        route.With(operation =>
            operation.RequestBody = new OpenApiRequestBody
            {
                Description = "The value: any bytes, at most 65536 of them, or none. Its Content-Type is kept.",
                Content = new Dictionary<string, OpenApiMediaType>
                {
                    ["text/plain"] = new() { Schema = Text(), Example = "n1" },
                    [Json] = new() { Example = "n1" },
                    [AnyType] = new(),
                },
            }
        );

    public static TBuilder WithValue<TBuilder>(this TBuilder route, int status, string description)
        where TBuilder : IEndpointConventionBuilder =>
        route.With(operation =>
            (operation.Responses ??= [])[$"{status}"] = new OpenApiResponse
            {
                Description = description,
                Content = new Dictionary<string, OpenApiMediaType> { [AnyType] = new() },
                Headers = new Dictionary<string, IOpenApiHeader>
                {
                    ["ETag"] = new OpenApiHeader
                    {
                        Description = "The id of the proposal that won, or the version, quoted.",
                        Schema = Text(),
                    },
                },
            }
        );

    private static OpenApiSchema Text() => new() { Type = JsonSchemaType.String };

    private static TBuilder With<TBuilder>(this TBuilder route, Action<OpenApiOperation> change)
        where TBuilder : IEndpointConventionBuilder =>
        route.AddOpenApiOperationTransformer(
            (operation, _, _) =>
            {
                change(operation);
                return Task.CompletedTask;
            }
        );
}
