using Microsoft.AspNetCore.Http;

namespace Actors.Tool.Tests;

/// <summary>What the commands of the map ask a node.</summary>
public sealed class MapTests : IAsyncLifetime
{
    private readonly ToolLine _tool = new();
    private FakeNode _node = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await FakeNode.StartAsync();
        _tool.Environment["ACTORS_NODE"] = _node.Address;
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    /// <summary>The first connection breaks within a transaction. None of its changes is shown twice, and none is missing.</summary>
    [Fact]
    public async Task A_watch_goes_on_where_it_was()
    {
        var asked = new List<string>();
        _node.Answers["GET kv"] = async context =>
        {
            asked.Add(context.Request.Headers["Last-Event-ID"].ToString());
            if (asked.Count == 3)
            {
                await FakeNode.Problem(StatusCodes.Status410Gone, "too-old", "Watch it again.")(context);
                return;
            }
            if (asked.Count == 1)
                await WriteAsync("""{"kind":"Present","key":"a","value":"1","version":3,"after":5}""");
            await WriteAsync("""{"kind":"Removed","key":"a","version":6}""");
            if (asked.Count == 1)
            {
                await context.Response.Body.FlushAsync();
                await Eventually.IsAsync("an item is shown", () => Task.FromResult(_tool.Output.Length > 0));
                context.Abort();
                return;
            }
            await WriteAsync("""{"kind":"Set","key":"b","valueBase64":"/w==","contentType":"image/png","version":7,"after":7}""");

            Task WriteAsync(string data) => context.Response.WriteAsync($":\n\ndata: {data}\n\n");
        };
        Assert.Equal(1, await _tool.RunAsync("kv", "watch"));
        Assert.Equal(["", "5", "7"], asked);
        Assert.Equal("present a = 1\nremoved a\nset     b = (1 bytes of image/png; see --json)\n", _tool.Output);
        Assert.Equal("refused: Watch it again.\n", _tool.Error);
    }

    /// <summary>If the answer is lost, another attempt is the same change.</summary>
    [Fact]
    public async Task A_change_is_repeated_under_its_name()
    {
        var ids = new List<string>();
        _node.Answers["PUT kv/a"] = async context =>
        {
            ids.Add(context.Request.Headers["Idempotency-Key"].ToString());
            Assert.Equal(
                ("\"4\"", "30"),
                (context.Request.Headers.IfMatch.ToString(), context.Request.Headers["Expires-After"].ToString())
            );
            if (ids.Count == 1)
                context.Abort();
            context.Response.Headers.ETag = "\"9\"";
            context.Response.StatusCode = StatusCodes.Status412PreconditionFailed;
            await Task.CompletedTask;
        };
        Assert.Equal(1, await _tool.RunAsync("kv", "set", "a", "x", "--if-version", "4", "--expires-after", "30s"));
        Assert.Equal("not done: The condition does not hold; the key has version 9.\n", _tool.Error);
        Assert.Equal(2, ids.Count);
        Assert.Single(ids.Distinct());
        _node.Answers["PUT kv/b"] = FakeNode.Problem(StatusCodes.Status504GatewayTimeout, "unknown-outcome", "No answer in time.");
        Assert.Equal(3, await _tool.RunAsync("kv", "set", "b", "x"));
        Assert.StartsWith("unknown-outcome: No answer in time.", _tool.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, """{"Host":"smtp" "Port":26}""", "line 1, column 16")]
    [InlineData("""{\"Host\":\"smtp\"}""", "{Host:smtp}", "line 1, column 2")]
    [InlineData("""{\"Host\":\"smtp\"}""", "// the mail\n{ \"Port\": 26, }", null)]
    [InlineData("hello", "{name}, hello", null)]
    public async Task A_section_that_does_not_parse_is_set_with_a_warning(string? present, string value, string? place)
    {
        var items = present is null ? "" : $$"""{"key":"Mail","value":"{{present}}","version":1}""";
        _node.Answers["GET kv"] = context => context.Response.WriteAsync($$"""{"items":[{{items}}],"version":1}""");
        _node.Answers["PUT kv/Mail"] = context =>
        {
            context.Response.Headers.ETag = "\"2\"";
            return Task.CompletedTask;
        };
        Assert.Equal(0, await _tool.RunAsync("kv", "set", "Mail", value));
        Assert.Equal("set: the key has version 2\n", _tool.Output);
        if (place is null)
            Assert.Empty(_tool.Error);
        else
            Assert.StartsWith($"warning: The value of 'Mail' is not valid JSON: {place}: ", _tool.Error, StringComparison.Ordinal);
    }

    /// <summary>The longest time is that of the map.</summary>
    [Fact]
    public async Task An_item_can_stay_for_ten_years()
    {
        var after = "";
        _node.Answers["PUT kv/a"] = context =>
        {
            after = context.Request.Headers["Expires-After"].ToString();
            context.Response.Headers.ETag = "\"1\"";
            return Task.CompletedTask;
        };
        Assert.Equal(0, await _tool.RunAsync("kv", "set", "a", "x", "--expires-after", "3650d"));
        Assert.Equal("315360000", after);
        Assert.Equal(2, await _tool.RunAsync("kv", "set", "a", "x", "--expires-after", "3651d"));
        Assert.Contains("up to 3,650 days", _tool.Error, StringComparison.Ordinal);
    }
}
