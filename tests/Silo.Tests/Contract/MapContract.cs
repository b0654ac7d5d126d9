using System.Net;
using System.Text.Json;

namespace Actors.Silo.Tests;

/// <summary>Lists, watches, expiry and transactions of the map, over HTTP.</summary>
public abstract class MapContract(Door door) : Contract(door)
{
    private readonly string _prefix = $"{Guid.NewGuid():N}/";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_list_has_pages_in_the_order_of_the_keys()
    {
        foreach (var key in new[] { "b", "a&b=c", "a" })
            await SetAsync(key, key);
        await Client.PutAsync($"/kv/{_prefix}bytes", Answers.Bytes([0xFF], "image/png"), Token);
        var (address, seen) = ($"/kv?prefix={_prefix}&limit=3", new List<JsonElement>());
        while (address is not null)
        {
            var page = await JsonAsync(address);
            seen.AddRange(page.GetProperty("items").EnumerateArray());
            address = page.TryGetProperty("next", out var next) ? next.GetString() : null;
        }
        Assert.Equal(["a", "a&b=c", "b", "bytes"], seen.Select(item => item.GetProperty("key").GetString()![_prefix.Length..]));
        Assert.Equal("b", seen[2].GetProperty("value").GetString());
        Assert.Equal((byte[])[0xFF], seen[3].GetProperty("valueBase64").GetBytesFromBase64());
        Assert.False(seen[3].TryGetProperty("value", out _));
    }

    [Fact]
    public async Task A_page_has_100_items_by_default()
    {
        await Task.WhenAll(Enumerable.Range(0, 101).Select(i => SetAsync($"{i}", "")));
        var page = await JsonAsync($"/kv?prefix={_prefix}");
        Assert.Equal(100, page.GetProperty("items").GetArrayLength());
        Assert.Single((await JsonAsync(page.GetProperty("next").GetString()!)).GetProperty("items").EnumerateArray());
    }

    [Fact]
    public async Task A_watch_goes_on_behind_the_last_event_and_never_within_a_transaction()
    {
        Door.SkipAtOperatorPort("has no transactions");
        // A new map keeps its history from the first transaction on.
        using var begun = await Client.PostAsync("/kv", Answers.Json($$"""{ "then": [{ "key": "{{_prefix}}a", "value": "1" }] }"""), Token);
        string? last;
        using (var first = await WatchAsync())
        {
            var present = await first.NextAsync();
            Assert.Equal(("Present", "a", "1"), (present.Kind, present.Key[_prefix.Length..], present.Value));
            await SetAsync("a", "2");
            var set = await first.NextAsync();
            Assert.Equal(("Set", "2"), (set.Kind, set.Value));
            last = set.Id;
            Assert.NotNull(last);
        }
        using var done = await Client.PostAsync(
            "/kv",
            Answers.Json(
                $$"""
                {
                  "if": [{ "key": "{{_prefix}}a", "exists": true }, { "key": "{{_prefix}}b", "exists": false }],
                  "then": [{ "key": "{{_prefix}}a", "remove": true }, { "key": "{{_prefix}}b", "valueBase64": "Mw==", "expiresAfter": 1 }],
                  "else": [{ "key": "{{_prefix}}never", "value": "" }]
                }
                """
            ),
            Token
        );
        Assert.True((await done.JsonAsync()).GetProperty("done").GetBoolean());
        using var again = await WatchAsync(last);
        var (removed, added) = (await again.NextAsync(), await again.NextAsync());
        Assert.Equal(("Removed", "a", null), (removed.Kind, removed.Key[_prefix.Length..], removed.Id));
        Assert.Equal(("Set", "b", "3"), (added.Kind, added.Key[_prefix.Length..], added.Value));
        Assert.NotNull(added.Id);
        var expired = await again.NextAsync();
        Assert.Equal(("Expired", "b"), (expired.Kind, expired.Key[_prefix.Length..]));
    }

    [Fact]
    public async Task A_watch_behind_changes_that_are_gone_is_told_so()
    {
        using var answer = await Client.SendAsync(Watch("9000000000"), Token);
        await answer.RequireProblemAsync(HttpStatusCode.Gone, "too-old");
    }

    [Fact]
    public async Task A_value_expires()
    {
        var request = new HttpRequestMessage(HttpMethod.Put, $"/kv/{_prefix}a") { Content = new StringContent("x") };
        request.Headers.Add("Expires-After", "1");
        using var set = await Client.SendAsync(request, Token);
        Assert.Equal(HttpStatusCode.Created, set.StatusCode);
        await Eventually.IsAsync("it is gone", async () =>
            (await JsonAsync($"/kv?prefix={_prefix}")).GetProperty("items").GetArrayLength() == 0
        );
    }

    private async Task SetAsync(string key, string value)
    {
        using var answer = await Client.PutAsync($"/kv/{_prefix}{Uri.EscapeDataString(key)}", new StringContent(value), Token);
        Assert.True(answer.IsSuccessStatusCode);
    }

    private async Task<JsonElement> JsonAsync(string address)
    {
        using var answer = await Client.GetAsync(address, Token);
        return await answer.JsonAsync();
    }

    private HttpRequestMessage Watch(string? after)
    {
        var request = new HttpRequestMessage(HttpMethod.Get, $"/kv?prefix={_prefix}");
        request.Headers.Accept.Add(new("text/event-stream"));
        if (after is not null)
            request.Headers.Add("Last-Event-ID", after);
        return request;
    }

    private async Task<Events> WatchAsync(string? after = null)
    {
        var answer = await Client.SendAsync(Watch(after), HttpCompletionOption.ResponseHeadersRead, Token);
        Assert.Equal("text/event-stream", answer.Content.Headers.ContentType!.ToString());
        return new Events(answer, new StreamReader(await answer.Content.ReadAsStreamAsync(Token)));
    }

    /// <summary>Reads events as a browser does.</summary>
    private sealed class Events(HttpResponseMessage answer, StreamReader lines) : IDisposable
    {
        public async Task<(string? Id, string Kind, string Key, string? Value)> NextAsync()
        {
            string? id = null;
            JsonElement? data = null;
            while (await lines.ReadLineAsync(Token) is { } line)
                if (line.StartsWith("id: ", StringComparison.Ordinal))
                    id = line["id: ".Length..];
                else if (line.StartsWith("data: ", StringComparison.Ordinal))
                    data = JsonSerializer.Deserialize<JsonElement>(line["data: ".Length..]);
                else if (line.Length == 0 && data is { } change)
                    return (
                        id,
                        change.GetProperty("kind").GetString()!,
                        change.GetProperty("key").GetString()!,
                        change.TryGetProperty("value", out var value) ? value.GetString() : null
                    );
            throw new EndOfStreamException();
        }

        public void Dispose()
        {
            lines.Dispose();
            answer.Dispose();
        }
    }
}
