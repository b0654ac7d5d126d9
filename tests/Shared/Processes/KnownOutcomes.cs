using System.Net;
using System.Text.Json;

namespace Actors.Testing;

/// <summary>Retries a request after "no quorum" or "unknown outcome", and after no other error. Beside a node that is down, one stall of
/// 2 s is "no quorum".</summary>
internal static class KnownOutcomes
{
    public static bool IsUnknown(string? error) => error is "no-quorum" or "unknown-outcome";

    /// <summary>Proposes a value under one id, until the outcome is known.</summary>
    public static Task<(HttpStatusCode Status, string Body)> DecideAsync(this HttpClient client, string key, string value)
    {
        var id = $"{Guid.NewGuid()}";
        return AskAsync(key, () =>
            client.SendAsync(
                new(HttpMethod.Put, $"/registers/{key}") { Content = new StringContent(value), Headers = { { "Idempotency-Key", id } } }
            )
        );
    }

    public static async Task<string> ReadKnownAsync(this HttpClient client, string path) =>
        (await AskAsync(path, () => client.GetAsync(path))).Body;

    private static async Task<(HttpStatusCode Status, string Body)> AskAsync(string subject, Func<Task<HttpResponseMessage>> send)
    {
        var (status, body) = (default(HttpStatusCode), "");
        await Eventually.IsAsync(
            () => $"{subject} has a known outcome: {body}",
            async () =>
            {
                using var answer = await send();
                (status, body) = (answer.StatusCode, await answer.Content.ReadAsStringAsync());
                return status is not (HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout)
                    || !IsUnknown(JsonSerializer.Deserialize<JsonElement>(body).GetProperty("type").GetString());
            }
        );
        return (status, body);
    }
}
