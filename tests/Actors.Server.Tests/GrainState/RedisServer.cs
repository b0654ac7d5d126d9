using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Actors.Server.Tests;

/// <summary>A Redis for one test. Its data is in memory.</summary>
internal sealed class RedisServer : IDisposable
{
    private readonly Process _process;

    private RedisServer(string program) =>
        _process = Programs.Start(
            new ProcessStartInfo(program, ["--bind", $"{EndPoint.Address}", "--port", $"{EndPoint.Port}", "--save", ""])
        );

    public IPEndPoint EndPoint { get; } = new(IPAddress.Loopback, FreePorts.One());

    /// <summary>Returns when it takes connections. Skips the test where there is no Redis.</summary>
    public static async Task<RedisServer> StartAsync()
    {
        var program = Programs.Find("redis-server");
        Assert.SkipWhen(program is null, "redis-server is missing: apt-get install redis-server");
        var redis = new RedisServer(program!);
        await Eventually.IsAsync("Redis takes connections", async () =>
        {
            using var client = new TcpClient();
            return await Record.ExceptionAsync(() => client.ConnectAsync(redis.EndPoint)) is null;
        });
        return redis;
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }
}
