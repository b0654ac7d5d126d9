using System.Buffers;
using System.IO.Pipelines;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Runtime;

namespace Actors.ClusterClient.Direct;

/// <summary>
/// An open connection to a node that carries batches and nothing else. A grain call passes through some eight threads on its way there
/// and back. Here, the thread that asks also sends, and the thread that receives the answer also goes on with it.
/// </summary>
internal sealed class DirectConnection : IDisposable
{
    /// <summary>A connection may lead nowhere, which TCP notices much later. It ends when a batch has waited for so long and nothing has
    /// come meanwhile.</summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(2);

    /// <summary>For the log of refused certificates.</summary>
    private const string Port = "A direct connection";

    private readonly Lock _lock = new();
    private readonly Dictionary<uint, Question> _asked = [];
    private readonly Stream _stream;
    private readonly TimeProvider _time;
    private readonly FrameWriter _writer;
    private readonly IDisposable? _watch;
    private uint _last;
    private int _batches;
    private long _silentSince;
    private Exception? _end;

    private DirectConnection(Socket socket, Stream stream, ClusterCertificates? certificates, TimeProvider time)
    {
        (_stream, _time) = (stream, time);
        _writer = new FrameWriter(stream, End);
        _ = ReceiveAsync(socket);
        if (certificates is null || stream is not SslStream { RemoteCertificate: var shown })
            return;
        _watch = certificates.Watch(Dispose, () => shown, [ClusterRole.Node], Port);
        // The files may have changed since the handshake.
        if (certificates.Identify(shown, [ClusterRole.Node], Port) is null)
            Dispose();
    }

    /// <summary>Whether it cannot be used any more.</summary>
    public bool HasEnded => Volatile.Read(ref _end) is not null;

    /// <summary>Ends the connection if the node has been silent for too long.</summary>
    /// <returns>Whether it has ended.</returns>
    public bool EndIfSilent()
    {
        lock (_lock)
            if (_end is not null || _batches == 0 || _time.GetElapsedTime(_silentSince) < SilenceMax)
                return HasEnded;
        End(new TimeoutException($"The node has been silent for {SilenceMax.TotalSeconds:0} s."));
        return true;
    }

    /// <param name="socket">Connected to the cluster transport of the node. It is closed with the connection, or on failure.</param>
    /// <param name="greeting">The node and the cluster that are meant.</param>
    /// <param name="certificates">Those of this process; null without TLS.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">The deadline.</param>
    /// <exception cref="IOException">The node refuses.</exception>
    public static async Task<DirectConnection> OpenAsync(
        Socket socket,
        Greeting greeting,
        ClusterCertificates? certificates,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        Stream? stream = null;
        try
        {
            socket.KeepAlive();
            stream = new NetworkStream(socket, ownsSocket: true);
            if (certificates?.ForHttp(byName: true) is { } tls)
            {
                tls.TargetHost = greeting.Node;
                var secure = new SslStream(stream);
                stream = secure;
                await secure.AuthenticateAsClientAsync(tls, cancellationToken).ConfigureAwait(false);
            }
            var first = new ArrayBufferWriter<byte>();
            first.Write(Greeting.Mark);
            new Frame(0, FrameKind.Batch, greeting.Encode()).WriteTo(first);
            await stream.WriteAsync(first.WrittenMemory, cancellationToken).ConfigureAwait(false);
            var answer = new byte[Greeting.Mark.Length];
            await stream.ReadExactlyAsync(answer, cancellationToken).ConfigureAwait(false);
            return Greeting.Mark.SequenceEqual(answer)
                ? new DirectConnection(socket, stream, certificates, time)
                : throw new IOException($"Node '{greeting.Node}' takes no direct connections.");
        }
        catch (Exception)
        {
            stream?.Dispose();
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Has the acceptors of the node process a batch.</summary>
    /// <param name="batch">In the wire format of the engine. It can change once this method has returned.</param>
    /// <param name="cancellationToken">Ends the wait, and nothing else.</param>
    /// <returns>The answer; null if the node belongs to another cluster or epoch.</returns>
    /// <exception cref="IOException">The node could not answer, or may have processed the batch.</exception>
    public async Task<AcceptorAnswer?> ProcessAsync(ReadOnlyMemory<byte> batch, CancellationToken cancellationToken)
    {
        var answer = await AskAsync(FrameKind.Batch, batch.Span).WaitAsync(cancellationToken).ConfigureAwait(false);
        return answer.Kind switch
        {
            FrameKind.Answer => BatchCodec.DecodeAnswer(answer.Body.Span),
            FrameKind.Foreign => null,
            _ => throw new IOException(Encoding.UTF8.GetString(answer.Body.Span)),
        };
    }

    /// <inheritdoc cref="ILogPeers.AppendAsync"/>
    public async Task<DecidedSlots?> AppendAsync(ForwardedEntries entries)
    {
        try
        {
            var answer = await AskAsync(FrameKind.Entries, entries.Encode()).ConfigureAwait(false);
            return answer.Kind == FrameKind.Answer
                ? ForwardedEntries.DecodeAnswer(answer.Body.Span)
                : throw new IOException(Encoding.UTF8.GetString(answer.Body.Span));
        }
        finally
        {
            // What follows may take long, and the thread that brings the answer or the failure also works for others.
            await PoolBypass.Yield();
        }
    }

    public void Dispose() => End(new ObjectDisposedException(nameof(DirectConnection)));

    private Task<Frame> AskAsync(FrameKind kind, ReadOnlySpan<byte> body)
    {
        if (body.Length > Frame.BodyBytesMax)
            return Task.FromException<Frame>(
                new IOException($"A frame has at most {Frame.BodyBytesMax} bytes; this one has {body.Length}.")
            );
        var answer = new Question(kind);
        uint number;
        lock (_lock)
        {
            if (_end is not null)
                return Task.FromException<Frame>(Ended());
            if (kind == FrameKind.Batch && _batches++ == 0)
                _silentSince = _time.GetTimestamp();
            _asked.Add(number = ++_last, answer);
        }
        _writer.Write(number, kind, body);
        return answer.Task;
    }

    private async Task ReceiveAsync(Socket socket)
    {
        var input = PipeReader.Create(_stream, new StreamPipeReaderOptions(bufferSize: 32 * 1024));
        try
        {
            using var bypass = socket.Bypass();
            while (await input.ReadAsync().ConfigureAwait(false) is { IsCompleted: false, Buffer: var buffer })
            {
                lock (_lock)
                    _silentSince = _time.GetTimestamp();
                while (Frame.TryRead(ref buffer, Frame.BodyBytesMax, out var frame))
                    OnAnswer(frame);
                input.AdvanceTo(buffer.Start, buffer.End);
            }
            End(new EndOfStreamException());
        }
        catch (Exception exception)
        {
            End(exception);
        }
    }

    private void OnAnswer(Frame frame)
    {
        Question? asked;
        lock (_lock)
            if (_asked.Remove(frame.Number, out asked) && asked.Kind == FrameKind.Batch)
                _batches--;
        asked?.SetResult(frame);
    }

    private void End(Exception reason)
    {
        List<Question> asked;
        lock (_lock)
        {
            if (_end is not null)
                return;
            Volatile.Write(ref _end, reason);
            asked = [.. _asked.Values];
            _asked.Clear();
        }
        _watch?.Dispose();
        _stream.Dispose();
        foreach (var waiting in asked)
            waiting.SetException(Ended());
    }

    private IOException Ended() => new("The direct connection has ended.", _end);

    /// <summary>What waits for an answer. Without RunContinuationsAsynchronously: the thread that receives goes on.</summary>
    private sealed class Question(FrameKind kind) : TaskCompletionSource<Frame>
    {
        public FrameKind Kind => kind;
    }
}
