using Actors.Infrastructure;
using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <summary>Backs a cluster up continuously. It extends the current chain, and begins the next one when that has grown long or cannot
/// continue. While the next base is read, both chains get increments. The files are its only state.</summary>
/// <param name="directory">Gets the chains.</param>
/// <param name="options">Its options, unchecked.</param>
/// <param name="connect">Finds a node for one backup.</param>
/// <param name="events">Told what happens, from any thread; null if that does not matter.</param>
/// <param name="time">The clock.</param>
internal sealed class BackupFollower(
    string directory,
    ContinuousBackupOptions options,
    Func<CancellationToken, Task<IBackupNode>> connect,
    IProgress<BackupEvent>? events,
    TimeProvider time
)
{
    private const int IncrementsMax = 10_000;

    /// <summary>Smaller chains restore in a moment, whatever their base.</summary>
    private const long RenewedBytesMin = 64_000_000;

    private static readonly TimeSpan AgeMax = TimeSpan.FromDays(1),
        Retry = TimeSpan.FromSeconds(2),
        BaseRetryMax = TimeSpan.FromMinutes(10),
        FirstPassMax = TimeSpan.FromSeconds(10);

    private readonly ChainWriter _writer = new(options, events, time);
    private readonly ChainScrubber _scrubber = new(time);
    private readonly FollowerWarnings _warnings = new(events);
    private FollowedDirectory _held = null!;
    private Guid? _cluster;
    private Guid _nextId = Guid.NewGuid();
    private BackupChain? _current;
    private bool _isBroken,
        _isFull;
    private (long At, TimeSpan Took) _pruned;
    private DateTimeOffset? _cutAt;
    private string? _needsBase;
    private (BackupChain Chain, Task<(BackupFile File, ChainPosition Position)> Base)? _next;
    private (long At, TimeSpan Pause) _baseFailure;

    /// <summary>Gets each exception that the follower survives.</summary>
    public Action<Exception>? OnException { get; init; }

    /// <summary>Runs until it is cancelled. It reports failures, and tries again.</summary>
    /// <exception cref="BackupException">The directory cannot be used.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var held = _held = new(directory);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            await ResumeAsync(stopping.Token);
            while (true)
            {
                var isDone = await StepAsync(stopping.Token);
                // Cuts fall on round times, so that "14:02" finds the one of 14:02:00.
                var wait = TimeSpan.FromTicks(options.Every.Ticks - (time.GetUtcNow().UtcTicks % options.Every.Ticks));
                var due = Task.Delay((isDone || wait < Retry ? wait : Retry) + TimeSpan.FromMilliseconds(5), time, stopping.Token);
                if (_next is { } next && await Task.WhenAny(next.Base, due) != due && !await TryAsync(SettleAsync, stopping.Token))
                    continue;
                await due;
            }
        }
        finally
        {
            await stopping.CancelAsync();
            await Task.WhenAll(_next?.Base ?? Task.CompletedTask, _scrubber.Pass).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ResumeAsync(CancellationToken cancellationToken)
    {
        var chains = (await BackupCatalog.ReadAsync(directory, cancellationToken)).Chains;
        if (chains.Any(chain => chain.Folder.Path == Path.TrimEndingDirectorySeparator(directory)))
            throw new BackupException($"'{directory}' is the folder of one chain. Name the directory above it.");
        _held.Chains.AddRange(chains);
        Choose(chains.LastOrDefault(chain => !chain.IsUnfinished));
        if (chains.LastOrDefault(chain => chain.IsUnfinished) is { } unfinished && await unfinished.TryResumeAsync(cancellationToken))
        {
            _next = (unfinished, FinishAsync(unfinished, null, cancellationToken));
            _held.Chains.Remove(unfinished);
            _held.Chains.Add(unfinished);
        }
        foreach (var chain in chains.Where(chain => chain.IsUnfinished && chain != _next?.Chain))
            await TryAsync(() => Task.Run(() => _held.Abandon(chain)), cancellationToken);
        _cluster = _held.Chains.LastOrDefault(chain => chain.Last is not null)?.Last!.Link!.Cluster;
        // A small chain is verified before it is extended. A large one must not delay the backups.
        _scrubber.Start(_held.Chains, _current, cancellationToken);
        await _scrubber.Pass.WaitAsync(FirstPassMax, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await TryAsync(TakeScrubbedAsync, cancellationToken);
        foreach (var chain in new[] { _current, _next?.Chain })
            if (chain is { Problem: null })
                events?.Report(new(BackupEventKind.Begun, $"Continues {chain.Folder.Path} after {chain.Last}."));
    }

    private void Choose(BackupChain? chain)
    {
        (_current, _needsBase) = (chain, chain is null ? "There is no earlier full backup." : chain.Problem);
        _isBroken = _needsBase is not null;
    }

    private async Task TakeScrubbedAsync()
    {
        if (await _scrubber.TakeAsync() is not var (known, found) || _held.Chains.IndexOf(known) is not (>= 0 and var at))
            return;
        _held.Chains[at] = found;
        if (known == _current)
            (_current, _isBroken, _needsBase) = (found, true, found.Problem ?? $"Another program has changed {found.Folder.Path}.");
    }

    /// <returns>Whether nothing has to be tried again soon.</returns>
    private async Task<bool> StepAsync(CancellationToken token)
    {
        await TryAsync(TakeScrubbedAsync, token);
        var isDone = _isBroken || await TryAsync(() => ExtendCurrentAsync(_current!, token), token);
        // A failure here is not urgent, and a retry would cut the current chain again.
        if (_next is { } next)
            await TryAsync(() => ExtendNextAsync(next.Chain, token), token);
        else if (_needsBase is { } reason)
            isDone &=
                (time.GetElapsedTime(_baseFailure.At) >= _baseFailure.Pause && await TryAsync(() => BeginAsync(reason, token), token))
                || !_isBroken;
        await TryAsync(() => Task.Run(Prune), token);
        _scrubber.Start(_held.Chains, _current, token);
        return isDone;
    }

    private async Task ExtendCurrentAsync(BackupChain chain, CancellationToken cancellationToken)
    {
        var (isCut, reason) = await ExtendAsync(chain, cancellationToken);
        (_isBroken, _needsBase) = (!isCut, reason ?? _needsBase ?? WhyRenew(chain));
        if (isCut)
            return;
        _scrubber.Suspect(chain);
        // Another cluster has written the last chain, and this one has an earlier chain.
        if (
            chain.Last!.Link!.Cluster != _cluster
            && _held.Chains.FindLast(each => each.Moments.LastOrDefault()?.Link!.Cluster == _cluster) is { } own
        )
            Choose(own);
    }

    /// <summary>If it cannot continue now, it may once its base is whole.</summary>
    private async Task ExtendNextAsync(BackupChain chain, CancellationToken cancellationToken)
    {
        if (await ExtendAsync(chain, cancellationToken) is (false, var reason))
            throw new BackupException($"{chain.Folder.Path} gets no increment during its full backup. {reason}");
    }

    private async Task<(bool IsCut, string? NeedsBase)> ExtendAsync(BackupChain chain, CancellationToken cancellationToken)
    {
        if (chain.Moments.Count > 0 && !chain.Folder.Numbers.SequenceEqual(Enumerable.Range(0, chain.Files.Count)))
            return (false, $"Another program has added or removed files in {chain.Folder.Path}.");
        if (chain.Moments.FirstOrDefault(file => new FileInfo(file.Path).Length != file.Bytes) is { } changed)
            return (false, $"Another program has changed '{changed.Path}'.");
        var (node, link) = (await connect(cancellationToken), chain.Files[0].Link!);
        var cut = await CutAsync(node, link.Chain, link.Cluster, chain, cancellationToken);
        if (cut.Header is { } header)
            await _writer.AppendAsync(node, chain, header, cancellationToken);
        return (cut.Header is not null, cut.NeedsBase);
    }

    /// <summary>Asks for a cut, and dates it with the follower's clock as one more vote.</summary>
    /// <param name="continued">The chain that gets an increment; null for a base.</param>
    private async Task<BegunCut> CutAsync(IBackupNode node, Guid id, Guid? cluster, BackupChain? continued, CancellationToken token)
    {
        var request = new CutRequest(id, options.Every, _held.EndedBeside(_current), cluster, continued?.End!.Value.Position)
        {
            Timelines = [.. _held.Chains.Select(chain => chain.Timeline).OfType<Timeline>().DistinctBy(timeline => timeline.Id)],
            Timeline = continued?.OwnTimeline?.Id,
            Report = _warnings.Report(_held, options),
        };
        var (sent, cut, received) = (time.GetUtcNow(), await node.BeginCutAsync(request, token), time.GetUtcNow());
        (_cluster, _cutAt) = (cut.Cluster, cut.Header?.TakenAt ?? _cutAt);
        if (cut is not { Header: { } header, Clocks: { } nodes })
            return cut;
        var clocks = nodes.ToDictionary();
        clocks["the follower"] = clocks.Values.FirstOrDefault(
            clock => clock > sent - ClockVote.Tolerance && clock < received + ClockVote.Tolerance,
            sent
        );
        (var takenAt, _warnings.Clock) = ClockVote.Of(clocks, _current?.Last?.TakenAt);
        _cutAt = takenAt;
        return cut with { Header = header with { TakenAt = takenAt } };
    }

    private string? WhyRenew(BackupChain chain) =>
        (chain.Last!.TakenAt - chain.BeganAt).Duration() is var age && age >= AgeMax ? "The last full backup is a day old."
        : age >= options.Keep ? "The last full backup is as old as backups are kept."
        : chain.Files.Count > IncrementsMax ? $"The last full backup has {IncrementsMax:N0} increments."
        : chain.Files.Skip(1).Sum(file => file.Bytes) > Math.Max(RenewedBytesMin, chain.Files[0].Bytes)
            ? "The increments have outgrown their full backup."
        : null;

    private async Task BeginAsync(string reason, CancellationToken cancellationToken)
    {
        var node = await connect(cancellationToken);
        var cut = await CutAsync(node, _nextId, _cluster, continued: null, cancellationToken);
        var chain = await _writer.BeginAsync(directory, _nextId, cut, reason, cancellationToken);
        _held.Chains.Add(chain);
        (_nextId, _next) = (Guid.NewGuid(), (chain, FinishAsync(chain, node, cancellationToken)));
    }

    private Task<(BackupFile, ChainPosition)> FinishAsync(BackupChain chain, IBackupNode? node, CancellationToken token) =>
        Task.Run(async () => await _writer.FinishAsync(node ?? await connect(token), chain.Folder.PathOf(0), token));

    /// <summary>The next base has ended: its chain takes over, or is given up.</summary>
    private async Task SettleAsync()
    {
        var (chain, finished) = _next!.Value;
        _next = null;
        if (finished.IsFaulted)
        {
            var pause = (2 * _baseFailure.Pause) + Retry;
            _baseFailure = (time.GetTimestamp(), pause < BaseRetryMax ? pause : BaseRetryMax);
            _held.Abandon(chain);
        }
        var (file, position) = await finished;
        chain.Complete(file, position);
        _scrubber.Trust(chain);
        Choose(chain);
        _baseFailure = default;
        await chain.IdentifyAsync(CancellationToken.None);
        _writer.Tell(chain.Files[0]);
    }

    /// <summary>The rule looks at every moment, so it gets at most a tenth of the time.</summary>
    private void Prune()
    {
        if (_current is null || (!_isFull && time.GetElapsedTime(_pruned.At) < 10 * _pruned.Took))
            return;
        (var began, var needsRoom, _isFull) = (time.GetTimestamp(), _isFull && _cutAt is not null, false);
        var now = time.GetUtcNow();
        // On a full volume only the time decides, so the nodes' clocks must confirm it.
        if (needsRoom && _cutAt < now)
            now = _cutAt.Value;
        _held.Prune(_current, options.Keep, now, needsRoom, folder =>
        {
            _baseFailure = default;
            events?.Report(new(BackupEventKind.Deleted, $"Deleted {folder.Path}: the chain is older than the retention period."));
        });
        _pruned = (began, time.GetElapsedTime(began));
    }

    private async Task<bool> TryAsync(Func<Task> step, CancellationToken cancellationToken)
    {
        try
        {
            await step();
            return true;
        }
        catch (Exception exception)
        {
            cancellationToken.ThrowIfCancellationRequested();
            _isFull |= FollowedDirectory.IsFull(exception);
            OnException?.Invoke(exception);
            events?.Report(new(BackupEventKind.Failed, exception.IsBug() ? $"{exception}" : FileRights.Explain(exception)));
            return false;
        }
    }
}
