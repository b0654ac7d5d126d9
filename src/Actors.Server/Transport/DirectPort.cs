using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Actors.Server.Transport;

/// <summary>Takes direct connections at the port of the cluster transport. All other connections go on to HTTP/2.</summary>
/// <param name="welcome">Takes a greeting, and returns what answers on that connection; throws to refuse it.</param>
/// <param name="places">Limits the connections of guests and clients. Callers without a place use grain calls.</param>
/// <param name="time">The clock.</param>
internal sealed class DirectPort(DirectPort.Welcome welcome, CallerPlaces places, TimeProvider time)
{
    /// <summary>How many batches of a connection are processed at the same time. The next ones wait to be read.</summary>
    private const int BatchesMax = 64;

    private static readonly TimeSpan FirstBytesMax = TimeSpan.FromSeconds(10);

    /// <summary>Batches with large values would otherwise be most of what a node allocates.</summary>
    private static readonly ArrayPool<byte> Bodies = ArrayPool<byte>.Shared;

    private readonly BodyBudget _incomplete = new(Wire.BodiesBytesMax);

    /// <inheritdoc cref="DirectPort(Welcome, CallerPlaces, TimeProvider)" path="/param[@name='welcome']"/>
    /// <param name="greeting">What the other side says first.</param>
    /// <param name="caller">Whom its certificate names; null without TLS.</param>
    /// <param name="origin">Where it connects from.</param>
    public delegate DirectService Welcome(Greeting greeting, CertifiedName? caller, Origin origin);

    /// <summary>Connection middleware.</summary>
    public ConnectionDelegate Beside(ConnectionDelegate next) =>
        async connection =>
        {
            // Kestrel closes the connection, whatever is thrown.
            var isDirect = await IsDirectAsync(connection.Transport.Input).ConfigureAwait(false);
            await (isDirect ? ServeAsync(connection) : next(connection)).ConfigureAwait(false);
        };

    /// <summary>Looks at the first bytes. Those of a direct connection are taken, and all others stay for HTTP/2.</summary>
    private async Task<bool> IsDirectAsync(PipeReader input)
    {
        using var deadline = new CancellationTokenSource(FirstBytesMax, time);
        while (true)
        {
            var read = await input.ReadAsync(deadline.Token).ConfigureAwait(false);
            var first = (int)Math.Min(read.Buffer.Length, Greeting.Mark.Length);
            var isDirect = Greeting.Mark[..first].SequenceEqual(read.Buffer.Slice(0, first).ToArray());
            if (isDirect && first == Greeting.Mark.Length)
            {
                input.AdvanceTo(read.Buffer.GetPosition(first));
                return true;
            }
            if (!isDirect || read.IsCompleted || read.IsCanceled)
            {
                input.AdvanceTo(read.Buffer.Start);
                return false;
            }
            input.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    private async Task ServeAsync(ConnectionContext connection)
    {
        var (input, output) = (connection.Transport.Input, connection.Transport.Output);
        var writer = new FrameWriter(output.AsStream(leaveOpen: true), _ => connection.Abort());
        var free = new SemaphoreSlim(BatchesMax);
        DirectService? service = null;
        using var share = _incomplete.Open();
        var held = 0L;
        var socket = connection.Features.Get<IConnectionSocketFeature>()?.Socket;
        socket?.KeepAlive();
        using var bypass = socket?.Bypass();
        using var greeted = new CancellationTokenSource(FirstBytesMax, time);
        while (
            await input.ReadAsync(service is null ? greeted.Token : default).ConfigureAwait(false)
                is { IsCompleted: false, IsCanceled: false, Buffer: var buffer }
        )
        {
            while (Frame.TryRead(ref buffer, service is null ? Greeting.BytesMax : Frame.BodyBytesMax, out var frame, Bodies))
            {
                if (service is null)
                {
                    var origin = Origin.Of(connection.Features, (connection.RemoteEndPoint as IPEndPoint)?.Address);
                    var greeting = Greeting.Decode(frame.Body.Span);
                    service = welcome(greeting, connection.Features.Get<CertifiedName>(), origin);
                    if (greeting.From.Length == 0 && !places.TryTakeDirect(connection.Abort, connection.ConnectionClosed))
                        return;
                    await output.WriteAsync(Greeting.Mark.ToArray()).ConfigureAwait(false);
                    continue;
                }
                // Entries wait for decisions, and so for batches that may come by this very connection.
                var place = frame.Kind == FrameKind.Entries ? null : free;
                if (place is not null)
                    await place.WaitAsync(connection.ConnectionClosed).ConfigureAwait(false);
                _ = AnswerAsync(service, frame, writer, place);
            }
            // Callers could send almost all of a batch on many connections, and wait.
            share.Take(buffer.Length - held);
            held = buffer.Length;
            input.AdvanceTo(buffer.Start, buffer.End);
        }
    }

    private static async Task AnswerAsync(DirectService service, Frame asked, FrameWriter writer, SemaphoreSlim? place)
    {
        try
        {
            var answer = await service.AnswerAsync(asked).ConfigureAwait(false);
            asked.Return(Bodies);
            writer.Write(answer.Number, answer.Kind, answer.Body.Span);
        }
        finally
        {
            place?.Release();
        }
    }
}
