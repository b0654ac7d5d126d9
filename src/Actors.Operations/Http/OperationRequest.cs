using System.Globalization;
using System.Net.Http.Json;

namespace Actors.Operations;

/// <summary>Writes the HTTP request of an operation.</summary>
internal static class OperationRequest
{
    private static readonly UriCreationOptions AsWritten = new() { DangerousDisablePathAndQueryCanonicalization = true };

    public static HttpRequestMessage RequestOf(this HttpClient http, Operation operation, object request) =>
        new(new(operation.Method), http.AddressOf(operation, request))
        {
            Version = http.DefaultRequestVersion,
            VersionPolicy = http.DefaultVersionPolicy,
            Content = operation.Fields.FirstOrDefault(field => field.IsBody)?.ValueIn(request) switch
            {
                null => null,
                ReadOnlyMemory<byte> bytes => new ReadOnlyMemoryContent(bytes)
                {
                    Headers = { ContentType = new("application/octet-stream") },
                },
                var body => JsonContent.Create(body, OperatorJson.InfoOf(body.GetType())),
            },
        };

    public static Uri AddressOf(this HttpClient http, Operation operation, object request)
    {
        var values = operation.Fields.Where(field => !field.IsBody).ToDictionary(field => field.Name, field => field.ValueIn(request));
        var path = operation.Path.Fill(name => TextOf(values[name] ?? throw new ArgumentNullException(name)));
        var query =
            from value in values
            where value.Value is not null && !operation.Path.Has(value.Key)
            select $"{value.Key}={Uri.EscapeDataString(TextOf(value.Value))}";
        return new($"{new Uri(http.BaseAddress!, "./").AbsoluteUri}{path}?{string.Join('&', query)}".TrimEnd('?'), AsWritten);
    }

    private static string TextOf(object value) =>
        value switch
        {
            bool flag => flag ? "true" : "false",
            DateTimeOffset time => $"{time.UtcDateTime:O}",
            IReadOnlyDictionary<string, string> zones => ZoneList.ToText(zones),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        };
}
