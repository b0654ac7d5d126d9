using System.Net;

namespace Actors.Silo.Tests;

/// <summary>Requests that the operator port has taken since 0.4, and the HTTP API refuses or reads otherwise.</summary>
[Collection(SharedSiloCollection.Name)]
public sealed class OperatorDialectTests(SharedSilo silo) : Contract(Door.OperatorPortOf(silo))
{
    [Theory]
    [InlineData("GET /kv?limit=2147483647", null, null, 200)]
    [InlineData("GET /kv/?limit=5", null, null, 200)]
    [InlineData("PUT /registers/KEY", "If-Match", "*", 201)]
    [InlineData("PUT /registers/KEY", "If-None-Match", "nonsense", 201)]
    [InlineData("PUT /registers/orders/KEY", "Expires-After", "5", 201)]
    [InlineData("GET /registers/KEY", "Prefer", "wait", 404)]
    [InlineData("GET /registers/KEY", "Prefer", "wait=61", 400)]
    [InlineData("PUT /kv/KEY", "Idempotency-Key", "", 201)]
    [InlineData("PUT /kv/KEY", "Idempotency-Key", "{6f1b1f0e-4f3a-4c55-9f0e-3a1d2c4b5a69}", 201)]
    [InlineData("PUT /kv/KEY", "Idempotency-Key", "00000000-0000-0000-0000-000000000000", 201)]
    [InlineData("PUT /kv/KEY", "If-None-Match", "\"7\"", 201)]
    [InlineData("PUT /kv/KEY", "If-Match", "", 201)]
    [InlineData("PUT /kv/KEY", "If-Match", "007", 412)]
    [InlineData("DELETE /kv/KEY", "If-None-Match", "nonsense", 404)]
    public async Task The_answer_stays(string call, string? header, string? value, int status)
    {
        var words = call.Replace("KEY", Answers.NewKey(), StringComparison.Ordinal).Split(' ');
        using var request = Client.Request(new HttpMethod(words[0]), words[1]);
        if (header is not null)
            request.Headers.TryAddWithoutValidation(header, value);
        using var answer = await Client.SendAsync(request);
        Assert.Equal((HttpStatusCode)status, answer.StatusCode);
    }
}
