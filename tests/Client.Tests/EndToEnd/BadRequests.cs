namespace Actors.Client.Tests.EndToEnd;

/// <summary>Requests with the mistakes that callers make, each as <c>METHOD PATH | HEADER | BODY</c>. <c>LONG</c> stands for 600 letters,
/// and <c>LARGE</c> for 70,000.</summary>
internal static class BadRequests
{
    private const string Json = "Content-Type: application/json";

    private static readonly string[] Methods = ["GET", "PUT", "POST", "DELETE"];

    /// <summary>What stands where a route has a name.</summary>
    private static readonly string[] Names = ["", "nothing", "nothing/", "no/thing", "%FF", "LONG"];

    /// <summary>Those that a node's port for operators serves too.</summary>
    private static IEnumerable<string> ToBoth =>
        [
            .. Each("/registers/*", "/registers/*/acceptors", "/kv/*", "/locks/*", "/cluster/replace/*", "/cluster/add/*"),
            .. Each("/cluster/remove/*", "/cluster/acceptors/*", "/cluster/backups/*", "/cluster/restores/*/end", "/nonsense"),
            "PUT /registers/large | | LARGE",
            "PUT /registers/typed | Content-Type: nonsense | a",
            "PUT /registers/repeated | Idempotency-Key: 7 | a",
            "PUT /kv/large | | LARGE",
            "PUT /kv/expiring | Expires-After: soon | a",
            "PUT /kv/expiring | Expires-After: 0 | a",
            "PUT /kv/conditional | If-Match: 7 | a",
            "PUT /kv/conditional | If-Match: \"999999\" | a",
            "DELETE /kv/conditional | If-None-Match: *",
            "GET /kv?limit=0",
            "GET /kv?limit=many",
            "POST /cluster/acceptors/4",
            "POST /cluster/acceptors/5",
            "POST /cluster/add/n4?address=nowhere",
            "POST /cluster/remove/n3",
            "POST /cluster/restores",
            $"POST /cluster/restores | {Json} | {{",
            $"GET /cluster/backups/{Guid.Empty}",
            "DELETE /cluster",
        ];

    public static IEnumerable<string> ToDemo =>
        [
            .. ToBoth,
            .. Each("/users/*", "/orders/*", "/orders/*/ship", "/orders/*/cancel", "/nodes/*/heal"),
            .. Each("/locks/*/acquire", "/locks/*/renew", "/locks/*/release"),
            .. from path in (string[])["/orders", "/users", "/kv", "/locks/job/acquire", "/locks/job/renew", "/locks/job/release"]
            from body in (string[])["| | {}", $"| {Json} |", $"| {Json} | {{", $"| {Json} | 7", $"| {Json} | []", $"| {Json} | null"]
            select $"POST {path} {body}",
            .. from path in (string[])["/orders", "/users", "/locks/job/acquire", "/locks/job/renew"] select $"POST {path} | {Json} | {{}}",
            $$"""POST /kv | {{Json}} | {"then":[{"key":""}]}""",
            "PUT /registers/orders%2F17 | | a",
            "PUT /registers/coded | Content-Encoding: gzip | a",
            "PUT /registers/part | Content-Range: bytes 0-0/2 | a",
            "GET /registers/waiting | Prefer: wait=soon",
            "GET /users | If-Match: *",
            "GET /users | Host: example.com",
            "PUT /registers/foreign | Origin: https://example.com | a",
            "GET /orders/history?from=-1",
            "GET /user-of-the-day?date=soon",
            "GET /user-of-the-day?date=9999-01-01",
            $$"""POST /locks/job/acquire | {{Json}} | {"owner":"ada","leaseSeconds":0}""",
            $$"""POST /locks/job/release | {{Json}} | {"token":7}""",
        ];

    public static IEnumerable<string> ToOperator => [.. ToBoth, .. Each("/logs/*", "/leaders/*"), "GET /logs/orders?from=-1"];

    public static HttpRequestMessage Read(string url, string request)
    {
        string[] parts =
        [
            .. request.Replace("LONG", new('a', 600)).Replace("LARGE", new('a', 70_000)).Split('|', StringSplitOptions.TrimEntries),
            "",
            "",
        ];
        var (line, header) = (parts[0].Split(' '), parts[1].Split(": "));
        var address = new Uri(url + line[1], new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true });
        var message = new HttpRequestMessage(new HttpMethod(line[0]), address)
        {
            Content = new ByteArrayContent(System.Text.Encoding.UTF8.GetBytes(parts[2])),
        };
        if (header is [var name, var value] && !message.Headers.TryAddWithoutValidation(name, value))
            message.Content.Headers.TryAddWithoutValidation(name, value);
        return message;
    }

    /// <summary>Each method with each name in place of the star.</summary>
    private static IEnumerable<string> Each(params string[] routes) =>
        (from route in routes from name in Names from method in Methods select $"{method} {route.Replace("*", name)}").Distinct();
}
