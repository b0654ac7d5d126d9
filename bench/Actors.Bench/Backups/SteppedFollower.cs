using System.Threading.Channels;
using Actors.Bench.Storage;
using Actors.ClusterClient;
using Actors.Operations;

namespace Actors.Bench.Backups;

/// <summary>The follower of <c>actors backup --follow</c> in this process. It cuts only when it is told to.</summary>
internal sealed class SteppedFollower : IProgress<BackupEvent>, IAsyncDisposable
{
    private static readonly ContinuousBackupOptions s_options = new() { Every = TimeSpan.FromMilliseconds(1), BytesPerSecond = null };

    private readonly NodeHandler _way = new(certificates: null, () => new());
    private readonly SemaphoreSlim _turns = new(0);
    private readonly Channel<BackupEvent> _steps = Channel.CreateUnbounded<BackupEvent>();
    private readonly CancellationTokenSource _stop;
    private readonly OperatorClient _node;
    private readonly string _directory;
    private readonly Task _running;
    private volatile bool _hasBase;

    public SteppedFollower(string directory, CancellationToken cancellationToken)
    {
        (_directory, _stop) = (directory, CancellationTokenSource.CreateLinkedTokenSource(cancellationToken));
        _node = OperatorClient.At($"127.0.0.1:{SiloSettings.PortOf(0) + 2}", _way, hasTls: false, "bench");
        _running = new BackupFollower(directory, s_options, AwaitTurnAsync, this, TimeProvider.System).RunAsync(_stop.Token);
    }

    /// <summary>Writes the full backup, and an increment each second meanwhile.</summary>
    public async Task BeginAsync()
    {
        await StepAsync(BackupEventKind.Begun);
        while (!_hasBase)
        {
            await CutAsync();
            await Task.Delay(TimeSpan.FromSeconds(1), _stop.Token);
        }
    }

    /// <summary>Writes an increment.</summary>
    public Task<BackupEvent> CutAsync() => StepAsync(BackupEventKind.Increment);

    /// <summary>Ends the chain, so that the nodes no longer note their changes.</summary>
    public async Task EndAsync()
    {
        var chain = (await BackupCatalog.ReadAsync(_directory, _stop.Token)).Chains.Single();
        var link = chain.Files[0].Link!;
        var cut = await _node.BeginCutAsync(
            new(link.Chain, link.Every, [link.Chain], link.Cluster, chain.End!.Value.Position),
            _stop.Token
        );
        if (cut.Header is not null)
            throw new BenchException("The nodes continue a chain that has ended.");
    }

    public void Report(BackupEvent value)
    {
        if (value.Kind is BackupEventKind.Full)
            _hasBase = true;
        else if (value.Kind is not BackupEventKind.Progress)
            _steps.Writer.TryWrite(value);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var part in (IDisposable[])[_node, _way, _turns, _stop])
            part.Dispose();
    }

    private async Task<BackupEvent> StepAsync(BackupEventKind expected)
    {
        _turns.Release();
        // A chain that cannot continue asks for another turn, and reports nothing before.
        var next = _steps.Reader.ReadAsync(_stop.Token).AsTask().WaitAsync(TimeSpan.FromMinutes(2));
        await await Task.WhenAny(next, _running);
        return await next is var step && step.Kind == expected ? step : throw new BenchException($"The follower says: {step}");
    }

    private async Task<IBackupNode> AwaitTurnAsync(CancellationToken cancellationToken)
    {
        await _turns.WaitAsync(cancellationToken);
        return _node;
    }
}
