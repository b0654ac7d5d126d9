using System.Net;

namespace Actors.Silo.Tests;

/// <summary>Which callers may replace a node over HTTP, and when.</summary>
[Collection(SharedSiloCollection.Name)]
public sealed class ReplaceTests(SharedSilo silo)
{
    [Theory]
    [InlineData("Sec-Fetch-Site", "same-origin")]
    [InlineData("Origin", null)]
    public async Task No_page_has_a_node_replaced_not_even_one_of_this_server(string header, string? value)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/cluster/replace/n3");
        request.Headers.Add(header, value ?? silo.Client.BaseAddress!.GetLeftPart(UriPartial.Authority));
        using var answer = await silo.Client.SendAsync(request);
        await answer.RequireProblemAsync(HttpStatusCode.Forbidden, "foreign-page");
    }

    [Fact]
    public async Task Where_other_machines_reach_http_no_node_is_replaced()
    {
        var elsewhere = $"http://0.0.0.0:{FreePorts.One()}";
        await using var server = await StubServer.StartAsync(
            new MemoryRegisters { Fault = RegisterFaults.NoQuorum },
            ("Kestrel:Endpoints:Other:Url", elsewhere)
        );
        using var answer = await server.Client.PostAsync("/cluster/replace/n3", null);
        var problem = await answer.RequireProblemAsync(HttpStatusCode.Conflict, "not-replaceable");
        Assert.Contains(elsewhere, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }
}
