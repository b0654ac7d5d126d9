using System.Collections.Concurrent;
using System.Threading.Channels;
using Actors.ClusterClient;
using Actors.ClusterClient.Orleans10;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Providers.Streams.Common;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>Subscribes an Orleans client again. An agent that finds no route to a client removes its subscription, and cannot tell it. So
/// the client looks for its subscriptions after it has lost a connection.</summary>
/// <param name="provider">The stream provider.</param>
internal sealed partial class Resubscriber(string provider, IServiceProvider services)
    : ClientLoop(services.GetRequiredService<ILogger<Resubscriber>>()),
        IClusterConnectionStatusObserver
{
    /// <summary>The pauses before the looks: an agent may remove a subscription a while after the client is back.</summary>
    private static readonly TimeSpan[] Pauses = [.. new[] { 0.5, 0.5, 4, 16, 64 }.Select(TimeSpan.FromSeconds)];

    private static readonly TimeSpan ProbeMax = TimeSpan.FromSeconds(3);

    private readonly ILogger _logger = services.GetRequiredService<ILogger<Resubscriber>>();
    private readonly TimeProvider _time = services.OwnClock();
    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);

    /// <summary>Subscriptions that the last look did not find. One that is just being made looks the same, so it takes two looks.</summary>
    private readonly ConcurrentDictionary<Guid, bool> _missed = new();

    /// <summary>The streams of the subscriptions that were made again. Their agents may not know them until their next event.</summary>
    private readonly ConcurrentDictionary<StreamId, bool> _toWake = new();

    private volatile bool _hasLost;
    private int _connections;

    public void NotifyGatewayCountChanged(int currentNumberOfGateways, int previousNumberOfGateways, bool connectionRecovered)
    {
        // Orleans tells of changes from several threads, in any order: the last number need not be the present one.
        Interlocked.Add(ref _connections, currentNumberOfGateways - previousNumberOfGateways);
        if (currentNumberOfGateways < previousNumberOfGateways)
            _hasLost = true;
        if (_hasLost)
            _changes.Writer.TryWrite(true);
    }

    public void NotifyClusterConnectionLost() { }

    protected override async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (await _changes.Reader.WaitToReadAsync(stopping).ConfigureAwait(false))
            {
                for (var look = 0; look < Pauses.Length; )
                {
                    if (_changes.Reader.TryRead(out _))
                        look = 0;
                    if (await PauseAsync(look, stopping).ConfigureAwait(false) && Volatile.Read(ref _connections) > 0)
                        look = await TryLookAsync(stopping).ConfigureAwait(false) ? look + 1 : 1;
                }
                _toWake.Clear();
            }
        }
        catch
        {
            // The restarted loop repeats the interrupted check.
            _changes.Writer.TryWrite(true);
            throw;
        }
    }

    /// <summary>False if a connection has changed during a long pause.</summary>
    private async Task<bool> PauseAsync(int look, CancellationToken stopping)
    {
        for (var paused = TimeSpan.Zero; paused < Pauses[look]; paused += Pauses[0])
        {
            if (paused > TimeSpan.Zero && _changes.Reader.Count > 0)
                return false;
            await Task.Delay(Pauses[0], _time, stopping).ConfigureAwait(false);
        }
        return true;
    }

    /// <summary>False if another look must follow soon.</summary>
    private async Task<bool> TryLookAsync(CancellationToken stopping)
    {
        var subscriptions = ClientSubscription.AllOf(services, provider);
        if (subscriptions.Count > 0 && await LacksQuorumAsync(stopping).ConfigureAwait(false))
            return false;
        var isSettled = true;
        await Parallel
            .ForEachAsync(
                subscriptions,
                new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = stopping },
                async (subscription, token) =>
                {
                    if (!await TrySettleAsync(subscription, token).ConfigureAwait(false))
                        isSettled = false;
                }
            )
            .ConfigureAwait(false);
        // A queue may have no agent yet. The next look asks again, and the next event wakes a stream too.
        if (!_toWake.IsEmpty)
            await WakeAsync().WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return isSettled;
    }

    /// <summary>Without a quorum, dead silos stay in Orleans' directory, and the gateway would log each question for a
    /// subscription as an error.</summary>
    private async Task<bool> LacksQuorumAsync(CancellationToken stopping)
    {
        try
        {
            var register = services.GetRequiredService<IGrainFactory>().GetGrain<IWriteOnceGrain>(QuorumProbe.AnyKey().Value);
            var read = SystemCalls.CallAsync(register, static grain => grain.ReadAsync());
            read.Ignore();
            return (await read.WaitAsync(ProbeMax, _time, stopping).ConfigureAwait(false)).Kind
                is OutcomeKind.NoQuorum
                    or OutcomeKind.Unknown;
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            // Any other failure, such as the refusal of a call filter, says nothing about the quorum.
            return ClusterProposers.IsLost(exception) && !SystemCalls.MayBeRefusal(exception);
        }
    }

    private async Task<bool> TrySettleAsync(ClientSubscription subscription, CancellationToken cancellationToken)
    {
        try
        {
            if (await subscription.IsLostAsync(cancellationToken).ConfigureAwait(false))
            {
                if (_missed.TryAdd(subscription.Id, true))
                    return false;
                await SubscribeAgainAsync(subscription, cancellationToken).ConfigureAwait(false);
            }
            _missed.TryRemove(subscription.Id, out _);
            return true;
        }
        catch (Exception exception) when (exception is not MissingMemberException)
        {
            LogNoAnswer(provider, subscription.Stream.StreamId, exception);
            return false;
        }
    }

    private async Task SubscribeAgainAsync(ClientSubscription subscription, CancellationToken cancellationToken)
    {
        var stream = subscription.Stream.StreamId;
        // The queue has gone on without the subscriber, which so is no longer in its turn.
        if (subscription.Token is { EventIndex: EventPosition.InTurn } token)
            subscription.ReplaceToken(EventPosition.Token(token.SequenceNumber, EventPosition.Again));
        else if (subscription is { Token: null, BeginsWithEarliest: false })
            await TellGapAsync(subscription).WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _toWake[stream] = true;
        await subscription.RegisterAsync(cancellationToken).ConfigureAwait(false);
        LogSubscribedAgain(provider, stream, subscription.Id);
    }

    private static async Task TellGapAsync(ClientSubscription subscription) =>
        await subscription
            .TellAsync(
                new QueueCacheMissException(
                    $"Stream {subscription.Stream.StreamId}: the silos could not reach this client, and have sent events without it. The "
                        + "subscription has no sequence token to resume from, so it continues with the next event."
                )
            )
            .ConfigureAwait(false);

    private async Task WakeAsync() =>
        await services
            .GetRequiredService<IGrainFactory>()
            .GetGrain<IManagementGrain>(0)
            .SendControlCommandToProvider<PersistentStreamProvider>(provider, StreamAdapterFactory.WakeCommand, _toWake.Keys.ToArray())
            .ConfigureAwait(false);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream {Provider}/{Stream}: the silos had removed subscription {Subscription}, as they do when they cannot reach a "
            + "client. This client has subscribed again. It gets the events that are still kept; OnErrorAsync tells if some are not."
    )]
    private partial void LogSubscribedAgain(string provider, StreamId stream, Guid subscription);

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "Stream {Provider}/{Stream}: the silos did not answer for a subscription. Asking again."
    )]
    private partial void LogNoAnswer(string provider, StreamId stream, Exception exception);
}
