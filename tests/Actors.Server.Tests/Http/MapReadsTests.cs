using System.IO.Pipelines;
using System.Text;
using Actors.Log.KeyValues;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests.Http;

/// <summary>The events of a watch of the map, write by write.</summary>
public sealed class MapReadsTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_browser_can_go_on_at_every_id_and_heartbeats_move_it_on()
    {
        var (time, body, context) = (new FakeTimeProvider(), new Pipe(), new DefaultHttpContext());
        await using var map = new KeyValueMap(new MemoryRegisters());
        await map.SetAsync("other", [], cancellationToken: Token);
        var headers = context.Request.Headers;
        (headers.Accept, headers.CacheControl, headers.UserAgent) = (MapReads.Events, "no-cache", "Mozilla/5.0");
        context.Response.Body = body.Writer.AsStream();
        using var stop = new CancellationTokenSource();
        var watch = MapReads.WatchAsync(context, map, "quiet/", time, stop.Token);

        Assert.Equal(":\nretry: 1000\nid: 1\n\n", await NextAsync());
        await map.TransactAsync(t => t.Set("quiet/a", []).Set("quiet/b", []), cancellationToken: Token);
        Assert.Matches("^data: .*quiet/a.*\n\nid: 3\ndata: .*quiet/b.*\n\n$", await NextAsync());
        await map.SetAsync("other", [], cancellationToken: Token);
        await Eventually.IsAsync("a heartbeat has the present version", () =>
        {
            time.Advance(TimeSpan.FromSeconds(15));
            var signs = body.Reader.TryRead(out var read) ? Take(read) : "";
            return Task.FromResult(signs.EndsWith(":\nretry: 1000\nid: 4\n\n", StringComparison.Ordinal));
        });
        await stop.CancelAsync();
        await watch;

        async Task<string> NextAsync() => Take(await body.Reader.ReadAsync(Token));

        string Take(ReadResult read)
        {
            var text = Encoding.UTF8.GetString(read.Buffer);
            body.Reader.AdvanceTo(read.Buffer.End);
            return text;
        }
    }
}
