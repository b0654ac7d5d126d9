using System.Net;
using Actors.ClusterClient.Direct;
using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>Entries that a node forwards to another one by a direct connection. That one answers no batch.</summary>
public sealed class ForwardedEntriesTests : IAsyncLifetime
{
    private static readonly ForwardedEntries Two = new(
        "orders",
        41,
        new SlotBatch([new(new EntryId(Guid.NewGuid(), 40), new byte[] { 1 }), new(new EntryId(Guid.NewGuid(), 41), new byte[] { 2, 3 })]),
        Writer: 7,
        Skips: true,
        LatestFormat: 16
    );

    private readonly NodeAddress _address = new("127.0.0.1", FreePorts.One());
    private readonly DirectTransport _transport;
    private NodeServer _server = null!;
    private Func<ForwardedEntries, Task<DecidedSlots?>> _append = null!;

    public ForwardedEntriesTests()
    {
        var layout = new ClusterLayout(["n1", "n2", "n3"], 3);
        _transport = new DirectTransport(
            new NoOtherWay(),
            () => layout,
            _ => new Greeting("n1", "test", "n2"),
            _ => _address,
            null,
            TimeProvider.System
        );
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _server = new NodeServer(
            new IPEndPoint(IPAddress.Loopback, _address.Port),
            context => context.Response.WriteAsync(""),
            new ConnectionLimit("n1", 100, "", NullLogger.Instance, TimeProvider.System),
            direct: new DirectPort(
                (_, _, _) => new DirectService(_ => throw new InvalidDataException(), _append),
                new CallerPlaces(4, 0, NullLogger.Instance, TimeProvider.System),
                TimeProvider.System
            )
        );
        await _server.StartAsync(Token);
    }

    public async ValueTask DisposeAsync()
    {
        _transport.Dispose();
        await _server.DisposeAsync();
    }

    [Fact]
    public async Task They_arrive_whole_and_the_decided_slots_return()
    {
        ForwardedEntries? arrived = null;
        _append = entries =>
        {
            arrived = entries;
            return Task.FromResult<DecidedSlots?>(
                new DecidedSlots(41, [new Proposal(ProposalId.New(), entries.Entries.Encode())], IsAlone: true)
            );
        };
        var decided = await AppendAsync();
        Assert.Equal(Two, arrived! with { Entries = Two.Entries });
        Assert.Equal(Two.Entries.Encode(), arrived.Entries.Encode());
        Assert.Equal((41, Two.Entries.Encode()), (decided!.First, Assert.Single(decided.Winners).Value));
        Assert.True(decided.IsAlone);
    }

    /// <summary>Each of the later fields takes one byte here.</summary>
    [Fact]
    public void The_messages_of_a_node_before_0_9_are_the_first_fields()
    {
        var asked = ForwardedEntries.Decode(Two.Encode().AsSpan(..^3));
        Assert.Equal(new ForwardedEntries(Two.Log, Two.Next, asked.Entries), asked);
        Assert.Equal(Two.Entries.Encode(), asked.Entries.Encode());
        var answer = ForwardedEntries.DecodeAnswer(ForwardedEntries.Encode(new DecidedSlots(41, [], IsAlone: true)).AsSpan(..^1));
        Assert.Equal((41, false), (answer!.End, answer.IsAlone));
    }

    [Fact]
    public async Task A_node_may_decline()
    {
        _append = _ => Task.FromResult<DecidedSlots?>(null);
        Assert.Null(await AppendAsync());
    }

    /// <summary>They wait for a decision, and that may need a batch of the same connection.</summary>
    [Fact]
    public async Task Entries_that_wait_delay_no_batch()
    {
        var decision = new TaskCompletionSource<DecidedSlots?>();
        _append = _ => decision.Task;
        await ConnectAsync();
        var waiting = Enumerable.Range(0, 100).Select(_ => _transport.AppendAsync("n1", Two)).ToList();
        await Assert.ThrowsAsync<IOException>(SendBatchAsync);
        Assert.DoesNotContain(waiting, call => call.IsCompleted);
        decision.SetResult(null);
        await Task.WhenAll(waiting);
    }

    [Fact]
    public async Task A_connection_with_too_many_entries_in_progress_is_declined_until_they_are_decided()
    {
        var decision = new TaskCompletionSource<DecidedSlots?>();
        var service = new DirectService(_ => throw new InvalidDataException(), _ => decision.Task);
        var large = new SlotBatch([new(new EntryId(Guid.NewGuid(), 0), new byte[SlotBatch.BytesMax])]);
        var frame = new Frame(1, FrameKind.Entries, (Two with { Entries = large }).Encode());
        var waiting = Enumerable
            .Range(0, DirectService.EntriesBytesMax / frame.Body.Length)
            .Select(_ => service.AnswerAsync(frame))
            .ToList();

        var beyond = service.AnswerAsync(frame);
        decision.SetResult(new DecidedSlots(41, []));

        Assert.Null(ForwardedEntries.DecodeAnswer((await beyond).Body.Span));
        Assert.All(await Task.WhenAll(waiting), answer => Assert.NotNull(ForwardedEntries.DecodeAnswer(answer.Body.Span)));
        Assert.NotNull(ForwardedEntries.DecodeAnswer((await service.AnswerAsync(frame)).Body.Span));
    }

    private async Task<DecidedSlots?> AppendAsync()
    {
        await ConnectAsync();
        return await _transport.AppendAsync("n1", Two);
    }

    private Task ConnectAsync() =>
        Eventually.IsAsync("there is a connection", async () => await Record.ExceptionAsync(SendBatchAsync) is IOException);

    private Task SendBatchAsync() => _transport.SendAsync("n1", new AcceptorRequest("n2", default, [], []), Token);

    private sealed class NoOtherWay : IAcceptorTransport
    {
        public Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
