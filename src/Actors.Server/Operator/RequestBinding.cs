using System.Globalization;
using System.Reflection;
using System.Text.Json;
using Actors.Operations;
using Actors.Server.Http;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>Reads the request of an operation from a path, a query or a form, and from the body.</summary>
internal static class RequestBinding
{
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    /// <summary>The types that a field can have. A parser returns null for a malformed text.</summary>
    private static readonly Dictionary<Type, (string Expected, Func<string, object?> Parse)> Types = new()
    {
        [typeof(string)] = ("a text", text => text),
        [typeof(bool)] = ("true or false", Parse<bool>),
        [typeof(int)] = ("a number", Parse<int>),
        [typeof(uint)] = ("a number", Parse<uint>),
        [typeof(long)] = ("a number", Parse<long>),
        [typeof(Guid)] = ("a uuid", Parse<Guid>),
        [typeof(TimeSpan)] = ("a time such as 7.00:00:00", Parse<TimeSpan>),
        [typeof(DateTimeOffset)] = ("a time such as 2027-01-31T02:00:00Z", ParseTime),
        [typeof(IReadOnlyDictionary<string, string>)] = ("a list of zones", ParseZones),
    };

    /// <exception cref="ProblemException">A field is missing or malformed.</exception>
    public static async Task<object> ReadAsync(HttpContext context, Operation operation, Func<RequestField, string?> textOf)
    {
        var values = new List<object?>();
        foreach (var field in operation.Fields)
            values.Add(field.IsBody ? await ReadBodyAsync(context, operation, field.Type) : ValueOf(field, textOf(field)));
        return operation.RequestType.GetConstructors().Single().Invoke(BindingFlags.DoNotWrapExceptions, null, [.. values], null);
    }

    public static bool Accepts(this RequestField field, string? text) => text is not null && Types[field.Type].Parse(text) is not null;

    private static object? ValueOf(RequestField field, string? text)
    {
        if (text is null)
            return field.IsRequired
                ? throw ProblemException.Malformed($"The query lacks the parameter {field.Name}.")
                : field.Parameter.DefaultValue;
        var (expected, parse) = Types[field.Type];
        return parse(text) ?? throw ProblemException.Malformed($"{field.Name} must be {expected}; it is '{text}'.");
    }

    private static async Task<object> ReadBodyAsync(HttpContext context, Operation operation, Type type)
    {
        var body = await context.ReadBodyAsync(operation.BodyBytesMax ?? Wire.BodyBytesMax);
        return type == typeof(ReadOnlyMemory<byte>)
            ? new ReadOnlyMemory<byte>(body)
            : JsonSerializer.Deserialize(body, OperatorJson.InfoOf(type))
                ?? throw ProblemException.Malformed("The body must be an object.");
    }

    private static object? Parse<T>(string text)
        where T : IParsable<T> => T.TryParse(text, Invariant, out var value) ? value : null;

    private static object? ParseTime(string text) =>
        DateTimeOffset.TryParse(text, Invariant, DateTimeStyles.AssumeUniversal, out var time) ? time : null;

    private static object ParseZones(string text) =>
        ZoneList.Read([text], out var zones) is { } problem ? throw ProblemException.Malformed(problem) : zones;
}
