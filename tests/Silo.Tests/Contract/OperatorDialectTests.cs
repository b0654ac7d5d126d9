using System.Net;

namespace Actors.Silo.Tests;

/// <summary>Requests that the operator port takes, and the HTTP API refuses or reads otherwise.</summary>
[Collection(SharedSiloCollection.Name)]
public sealed class OperatorDialectTests(SharedSilo silo) : Contract(Door.OperatorPortOf(silo))
{
    [Theory]
    [InlineData("GET /kv?limit=2147483647", null, null, 200)]
    [InlineData("GET /kv/?limit=5", null, null, 200)]
    [InlineData("PUT /registers/KEY", "If-Match", "*", 201)]
    [InlineData("PUT /registers/KEY", "If-None-Match", "nonsense", 201)]
    [InlineData("PUT /registers/orders/KEY", "Expires-After", "5", 201)]
    [InlineData("PUT /kv/KEY", "If-Match", "007", 412)]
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
