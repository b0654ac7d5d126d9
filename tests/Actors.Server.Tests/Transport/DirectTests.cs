using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Actors.ClusterClient;
using Actors.ClusterClient.Direct;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>Direct connections to a server that answers each batch with the number in it.</summary>
public sealed class DirectTests : IAsyncLifetime
{
    private const int ConnectionsMax = 4;

    private static readonly Greeting Greeted = new("n1", "test", "n2");

    private static readonly byte[] Foreign = [],
        Broken = [1],
        Silent = [1, 2];

    private readonly NodeAddress _address = new("127.0.0.1", FreePorts.One());
    private NodeServer _server = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _server = new NodeServer(
            new IPEndPoint(IPAddress.Loopback, _address.Port),
            context => context.Response.WriteAsync("HTTP/2"),
            new ConnectionLimit("n1", 100, "", NullLogger.Instance, TimeProvider.System),
            direct: new DirectPort(
                (greeting, _, _) =>
                    greeting.Node == "n1"
                        ? new DirectService(AnswerAsync, _ => throw new InvalidDataException())
                        : throw new InvalidDataException(greeting.Node),
                new CallerPlaces(ConnectionsMax, 0, NullLogger.Instance, TimeProvider.System),
                TimeProvider.System
            )
        );
        await _server.StartAsync(Token);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Each_batch_gets_its_own_answer()
    {
        using var connection = await OpenAsync();
        await Parallel.ForAsync(1, 2_000, new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (number, _) =>
            Assert.Equal(number, (await connection.ProcessAsync(Batch(number), Token))!.Mark.Sequence)
        );
    }

    [Fact]
    public async Task A_batch_that_gets_no_answer_harms_no_other()
    {
        using var connection = await OpenAsync();
        Assert.Null(await connection.ProcessAsync(Foreign, Token));
        await Assert.ThrowsAsync<IOException>(() => connection.ProcessAsync(Broken, Token));
        Assert.Equal(7, (await connection.ProcessAsync(Batch(7), Token))!.Mark.Sequence);
    }

    /// <summary>A connection that leads nowhere looks like a node that does not answer.</summary>
    [Fact]
    public async Task A_connection_ends_after_a_long_silence_and_not_because_a_caller_leaves()
    {
        var time = new SetTime();
        using var connection = await OpenAsync(time);
        using var impatient = new CancellationTokenSource();
        var left = connection.ProcessAsync(Silent, impatient.Token);
        var waits = connection.ProcessAsync(Silent, Token);
        await impatient.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => left);
        time.Now = DirectConnection.SilenceMax / 2;
        Assert.Equal(7, (await connection.ProcessAsync(Batch(7), Token))!.Mark.Sequence);
        time.Now = DirectConnection.SilenceMax;
        Assert.False(connection.EndIfSilent());
        time.Now = 2 * DirectConnection.SilenceMax;
        Assert.True(connection.EndIfSilent());
        await Assert.ThrowsAsync<IOException>(() => waits);
    }

    [Fact]
    public async Task Another_node_refuses_and_the_port_still_speaks_HTTP_2()
    {
        await Assert.ThrowsAnyAsync<IOException>(() =>
            DirectConnection.OpenAsync(_address, Greeted with { Node = "n2" }, null, TimeProvider.System, Token)
        );
        using var client = new NodeClient(TimeSpan.FromSeconds(30));
        Assert.Equal("HTTP/2", Encoding.UTF8.GetString(await client.PostAsync(_address, "n1", "", Wire.Alive, [], Token)));
    }

    [Fact]
    public async Task Callers_beyond_the_limit_are_refused_until_one_leaves()
    {
        var connections = new List<DirectConnection>();
        for (var i = 0; i < ConnectionsMax; i++)
            connections.Add(await OpenAsClientAsync());
        await Assert.ThrowsAnyAsync<IOException>(() => OpenAsClientAsync());
        using var ofNode = await OpenAsync();
        connections[0].Dispose();
        await Eventually.IsAsync("there is room again", async () =>
        {
            try
            {
                connections.Add(await OpenAsClientAsync());
                return true;
            }
            catch (IOException)
            {
                return false;
            }
        });
        connections.ForEach(connection => connection.Dispose());

        Task<DirectConnection> OpenAsClientAsync() =>
            DirectConnection.OpenAsync(_address, Greeted with { From = "" }, null, TimeProvider.System, Token);
    }

    [Fact]
    public async Task Requests_take_the_other_way_while_there_is_no_connection()
    {
        var layout = new ClusterLayout(["n1", "n2", "n3"], 3);
        var otherWay = new OtherWay();
        using var transport = new DirectTransport(otherWay, () => layout, _ => Greeted, _ => _address, null, TimeProvider.System);
        Task SendAsync() => transport.SendAsync("n1", new AcceptorRequest("n2", default, [], []), Token);

        await SendAsync();
        Assert.Equal(1, otherWay.Requests);
        await Eventually.IsAsync("requests go directly", async () =>
        {
            var before = otherWay.Requests;
            await SendAsync();
            return otherWay.Requests == before;
        });
        await _server.DisposeAsync();
        await Eventually.IsAsync("requests take the other way again", async () =>
        {
            var before = otherWay.Requests;
            await Record.ExceptionAsync(SendAsync);
            return otherWay.Requests > before;
        });
    }

    /// <summary>That thread may be one of the sockets, which work for all callers.</summary>
    [Fact]
    public async Task The_caller_of_an_append_does_not_go_on_in_the_thread_that_ends_the_connection()
    {
        var (connection, node) = await OpenToSocketAsync();
        using var socket = node;
        var caller = connection
            .AppendAsync(new("orders", 0, Protocol.Log.SlotBatch.Empty))
            .ContinueWith(_ => Thread.CurrentThread, Token, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        var ending = new Thread(connection.Dispose);
        ending.Start();
        Assert.NotSame(ending, await caller);
    }

    /// <summary>Otherwise the server would wait for the rest, and keep what comes.</summary>
    [Fact]
    public void A_frame_that_claims_too_many_bytes_is_refused_at_its_header()
    {
        var sent = new ArrayBufferWriter<byte>();
        new Frame(1, FrameKind.Batch, new byte[5]).WriteTo(sent);
        var header = new ReadOnlySequence<byte>(sent.WrittenMemory[..^5]);
        Assert.False(Frame.TryRead(ref header, bytesMax: 5, out _));
        Assert.Throws<InvalidDataException>(() => Frame.TryRead(ref header, bytesMax: 4, out _));
    }

    /// <summary><c>tests/fuzz/http</c> sends more.</summary>
    [Fact(Timeout = 3_600_000)]
    public async Task Malformed_bytes_end_their_connection_and_nothing_else()
    {
        var sent = new ArrayBufferWriter<byte>();
        sent.Write(Greeting.Mark);
        new Frame(0, FrameKind.Batch, Greeted.Encode()).WriteTo(sent);
        for (var number = 1; number < 4; number++)
            new Frame((uint)number, FrameKind.Batch, Batch(number)).WriteTo(sent);
        var requests = Malformed.Requests(300);
        for (var i = 0; i < requests; i++)
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(_address.Host, _address.Port, Token);
            await socket.SendAsync(Malformed.Edited(new Random(Malformed.Seed + i), sent.WrittenSpan.ToArray()), Token);
            socket.Shutdown(SocketShutdown.Send);
            try
            {
                while (await socket.ReceiveAsync(new byte[256], Token) > 0) { }
            }
            catch (SocketException)
            {
                // It was closed before everything was read.
            }
        }
        using var connection = await OpenAsync();
        Assert.Equal(7, (await connection.ProcessAsync(Batch(7), Token))!.Mark.Sequence);
    }

    private static byte[] Batch(int number)
    {
        var batch = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(batch, number);
        return batch;
    }

    private static Task<BatchAnswer> AnswerAsync(ReadOnlyMemory<byte> batch) =>
        batch.Length == Foreign.Length ? Task.FromResult(default(BatchAnswer))
        : batch.Length == Broken.Length ? throw new InvalidDataException()
        : batch.Length == Silent.Length ? new TaskCompletionSource<BatchAnswer>().Task
        : Task.FromResult(
            new BatchAnswer(
                BatchCodec.Encode(new AcceptorAnswer(new StoreMark(1, BinaryPrimitives.ReadUInt32LittleEndian(batch.Span), 0), [], [])),
                Forwarded: false
            )
        );

    private Task<DirectConnection> OpenAsync(TimeProvider? time = null) =>
        DirectConnection.OpenAsync(_address, Greeted, null, time ?? TimeProvider.System, Token);

    /// <summary>A connection to a node that greets, and then says only what the test writes.</summary>
    private static async Task<(DirectConnection Connection, TcpClient Node)> OpenToSocketAsync()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = new NodeAddress("127.0.0.1", ((IPEndPoint)listener.LocalEndpoint).Port);
        var opened = DirectConnection.OpenAsync(address, Greeted, null, TimeProvider.System, Token);
        var node = await listener.AcceptTcpClientAsync(Token);
        await node.GetStream().WriteAsync(Greeting.Mark.ToArray(), Token);
        return (await opened, node);
    }

    private sealed class SetTime : TimeProvider
    {
        public TimeSpan Now { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Now.Ticks;
    }

    private sealed class OtherWay : IAcceptorTransport
    {
        public int Requests { get; private set; }

        public Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
        {
            Requests++;
            return Task.FromResult(new AcceptorAnswer(default, [], []));
        }
    }
}
