using System.Net;
using System.Runtime.ExceptionServices;
using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Calls;
using Actors.Server.Transport;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Changes;

/// <summary>
/// Has the stores of a node inherit what the others hold, part by part in the order of the keys. Each part is noted with how far it
/// reaches, so a crash only interrupts it, and neither side has more than a few parts in memory.
/// </summary>
/// <param name="configuration">The one in which it inherits.</param>
/// <param name="epoch">The one in which its stores are new, or in which they get more registers.</param>
/// <param name="peers">The other nodes.</param>
/// <param name="onProgress">Told how far it has come, and what it waits for.</param>
/// <param name="logger">For what it waits for.</param>
internal sealed partial class InheritanceLoop(
    string node,
    ClusterConfiguration configuration,
    long epoch,
    PeerClient peers,
    Action<InheritanceProgress> onProgress,
    ILogger logger,
    Scheduler scheduler,
    TimeProvider time
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private readonly LogThrottle _waits = new(time);
    private readonly long _began = time.GetTimestamp();
    private long _registers,
        _total,
        _bytes;
    private volatile string? _waitsFor;

    /// <summary>How far it has come.</summary>
    public InheritanceProgress Progress =>
        new()
        {
            Registers = Interlocked.Read(ref _registers),
            Total = Math.Max(Interlocked.Read(ref _total), Interlocked.Read(ref _registers)),
            Bytes = Interlocked.Read(ref _bytes),
            Seconds = time.GetElapsedTime(_began).TotalSeconds,
            WaitsFor = _waitsFor,
        };

    /// <summary>Ends when a store has everything, durably.</summary>
    /// <param name="name">The name of the store: see <see cref="StoreIds"/>.</param>
    /// <param name="store">The running store, which votes on nothing meanwhile.</param>
    /// <param name="cancellationToken">Ends it earlier; it goes on from there when it is begun again.</param>
    public async Task RunAsync(string name, PaxosNode store, CancellationToken cancellationToken)
    {
        using var job = scheduler.Begin($"inheritance of store '{name}'", JobPriority.Inheritance);
        job.Progress = () => Progress.ToString();
        await job.RetryAsync(() => InheritAsync(name, store, job, cancellationToken), ShouldRetry, Pause, cancellationToken);

        bool ShouldRetry(Exception exception, TimeSpan _)
        {
            if (exception is StoreException)
                Say(name, exception.Message);
            return exception is StoreException;
        }
    }

    /// <summary>Says why the node cannot go on, and waits until it is cancelled.</summary>
    /// <param name="name">The name of the store that it cannot inherit.</param>
    /// <param name="problem">The cause and the remedy.</param>
    public Task StallAsync(string name, string problem, CancellationToken cancellationToken)
    {
        Say(name, problem);
        return new TaskCompletionSource().Task.WaitAsync(cancellationToken);
    }

    private async Task InheritAsync(string name, PaxosNode store, BackgroundJob job, CancellationToken cancellationToken)
    {
        // After a failure the store is read back first: it may not hold what was last written.
        await store.HearAsync([]);
        var noted = InheritanceRecord.Of(store.Inspect);
        // Its stores may have been bound, and the next change have come, before the node was killed.
        if (noted is { IsWhole: true } && noted.Epoch == epoch)
            return;
        var succession = configuration.SuccessionOf(name, store.Layout)!;
        if (!succession.Inherits(node))
            return;
        var (sweep, before, share) = (new InheritanceSweep(succession, node, noted), _registers, succession.ShareOf(node));
        var sources = new QuorumCalls(time);
        var storing = Task.CompletedTask;
        try
        {
            while (!sweep.IsOver)
            {
                // The next pages travel while the part before them is being stored.
                var replies = await sources.AskAsync(
                    succession.Sources,
                    (source, token) =>
                        source == node
                            ? Task.FromResult(store.ReadPage(sweep.After, Wire.PageBytesMax))
                            : AskAsync(source, new PageRequest(name, configuration.Epoch, sweep.After?.Value, node), token),
                    pages => sweep.IsEnough(pages.Keys),
                    PeerClient.AnswerMax,
                    cancellationToken
                );
                if (replies.Find(reply => reply.Node == node).Failure is { } ofOwnStore)
                    ExceptionDispatchInfo.Throw(ofOwnStore);
                await storing;
                var pages = replies.Answers();
                if (sweep.Take(pages) is not { } step)
                {
                    Say(name, replies.Problems());
                    await job.WaitAsync(Pause, cancellationToken);
                    continue;
                }
                _waitsFor = null;
                Interlocked.Exchange(ref _total, before + (long)(share * pages.Values.Max(page => page.Total)));
                Interlocked.Add(ref _registers, step.Progress);
                Interlocked.Add(ref _bytes, step.Bytes);
                onProgress(Progress);
                storing = store.InheritAsync(step);
                await job.RestAsync(0, cancellationToken);
            }
            await storing;
        }
        finally
        {
            // If the pages failed: nothing of this sweep may be written beside the next one.
            await storing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<StorePage> AskAsync(string other, PageRequest request, CancellationToken cancellationToken)
    {
        try
        {
            var body = JsonSerializer.SerializeToUtf8Bytes(request, WireJson.Default.PageRequest);
            return PageCodec.Decode(await peers.PostAsync(other, Wire.Page, body, cancellationToken));
        }
        catch (HttpRequestException exception) when (exception.StatusCode == HttpStatusCode.Conflict)
        {
            throw new OtherConfigurationException($"Node '{other}' is not in epoch {configuration.Epoch} yet.");
        }
    }

    private void Say(string name, string problem)
    {
        _waitsFor = problem;
        onProgress(Progress);
        if (_waits.IsDue(problem))
            LogWaits(node, name, problem);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} inherits its store '{Store}' and waits: {Problem}")]
    private partial void LogWaits(string node, string store, string problem);
}
