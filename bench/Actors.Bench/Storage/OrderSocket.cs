using System.Net.Sockets;
using System.Text.Json;
using Actors.Bench.Results;

namespace Actors.Bench.Storage;

/// <summary>How the bench gives orders to its processes. Each connection to a Unix socket brings a line of JSON, and gets a measurement, or
/// the text of an error.</summary>
internal static class OrderSocket
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>Waits until the process listens, and then for its answer.</summary>
    /// <param name="name">What an error calls the process.</param>
    /// <exception cref="BenchException">The order has failed.</exception>
    public static async Task<Measurement> SendAsync<TOrder>(string path, string name, TOrder order, CancellationToken cancellationToken)
    {
        await using var stream = new NetworkStream(await ConnectAsync(path, cancellationToken), ownsSocket: true);
        await stream.WriteAsync((byte[])[.. JsonSerializer.SerializeToUtf8Bytes(order), (byte)'\n'], cancellationToken);
        var answer = await new StreamReader(stream).ReadToEndAsync(cancellationToken);
        return answer.StartsWith('{') ? MeasurementJson.Read(answer) : throw new BenchException($"{name} has failed at {order}. {answer}");
    }

    /// <summary>Carries out one order at a time, until it is cancelled.</summary>
    public static async Task ServeAsync<TOrder>(
        string path,
        Func<TOrder, CancellationToken, Task<Measurement>> run,
        CancellationToken cancellationToken
    )
    {
        File.Delete(path);
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen();
        while (true)
        {
            await using var stream = new NetworkStream(await listener.AcceptAsync(cancellationToken), ownsSocket: true);
            if (await new StreamReader(stream).ReadLineAsync(cancellationToken) is not { } line)
                continue;
            // Sockets complete on the thread that serves all of them.
            var answer = await Task.Run(() => AnswerAsync(line), cancellationToken);
            await using var writer = new StreamWriter(stream);
            await writer.WriteAsync(answer);
        }

        async Task<string> AnswerAsync(string line)
        {
            try
            {
                return MeasurementJson.Line(await run(JsonSerializer.Deserialize<TOrder>(line)!, cancellationToken));
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                return $"{exception}";
            }
        }
    }

    private static async Task<Socket> ConnectAsync(string path, CancellationToken cancellationToken)
    {
        for (; ; await Task.Delay(RetryDelay, cancellationToken))
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken);
                return socket;
            }
            catch (SocketException)
            {
                socket.Dispose();
            }
        }
    }
}
