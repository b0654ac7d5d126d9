using Actors.Server.Clustering;
using Actors.Server.Handover;
using Actors.Server.Health;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Server.Node.Start;
using Actors.Server.Upgrades;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Hosting;

/// <summary>The start of a silo, step by step, and its stop. The numbers are those of "Starts and store identity" in the design. A
/// silo skips the steps whose parts it lacks: a guest has no node, and <c>AddWriteOnce</c> alone has no membership.</summary>
internal sealed class SiloStart : IAsyncDisposable
{
    private readonly MembershipStart _kind;
    private readonly IServiceProvider _silo;
    private RegisterHost? _registers;
    private volatile AcceptorEndpoint? _acceptors;

    /// <param name="membership">See <see cref="Membership"/>.</param>
    /// <param name="silo">The parts for steps 8 to 11. They need the silo's address, and a node may start before the silo has one.</param>
    public SiloStart(ISiloMembership? membership, IServiceProvider silo)
    {
        (Membership, _silo) = (membership, silo);
        _kind = membership switch
        {
            MembershipHost node => new NodeStart(node, silo, () => _acceptors),
            MembershipGuest guest => new GuestStart(guest, silo),
            _ => new MembershipStart(),
        };
    }

    /// <summary>The membership of the silo; null if Orleans has another one.</summary>
    public ISiloMembership? Membership { get; }

    /// <summary>Runs steps 1 to 7 once, however often it is called, and needs no silo. A guest only waits for the nodes, and reads the
    /// table. Afterwards, <see cref="MembershipHost.NotVotingReason"/> tells whether a node votes.</summary>
    /// <exception cref="Protocol.Node.StoreException">A store cannot be opened.</exception>
    /// <exception cref="IOException">The port is in use.</exception>
    /// <exception cref="ClusteringException">The silo is configured for another cluster than its store or the nodes.</exception>
    public Task StartMembershipAsync(CancellationToken cancellationToken) => _kind.StartAsync(cancellationToken);

    /// <summary>Orleans runs the starts from the first line to the last, and the stops from the last line to the first.</summary>
    public void Subscribe(ISiloLifecycle lifecycle)
    {
        _registers = _silo.GetService<SiloRegisters>()?.Host;
        var serving = _silo.GetService<ServingWait>();

        // 1 to 7: see NodeStart.RunAsync. The silo reads the membership first, and writes it last.
        Step("membership", ServiceLifecycleStage.First, start: _kind.AwaitTableAsync, stop: LeaveAsync);
        Step("turn to be dead", ServiceLifecycleStage.RuntimeInitialize + 2, stop: _kind.TakeTurnAsync);

        // 8. Registers. Start the Paxos node of the application's registers. It votes if step 6 has opened its gate.
        // The stores of an outdated cluster only inherit until its format is updated. Without our membership, a node can look for
        // nodes of an earlier release only once Orleans has read its table.
        Step("registers", ServiceLifecycleStage.RuntimeStorageServices, stop: StopRegistersAsync);
        var stage = Membership is null ? ServiceLifecycleStage.RuntimeGrainServices + 1 : ServiceLifecycleStage.RuntimeStorageServices;
        Step("open registers", stage, start: StartRegistersAsync);
        Step("format", ServiceLifecycleStage.RuntimeStorageServices + 1, start: _kind.AwaitFormatAsync);

        // 9. New cluster. Wait until its nodes have their zones and, with the option Restore, until an operator has restored a backup.
        Step("zones", ServiceLifecycleStage.RuntimeStorageServices + 2, start: _kind.AwaitZonesAsync);
        Step("backup", ServiceLifecycleStage.RuntimeStorageServices + 3, start: _kind.AwaitBackupAsync);

        // 10. Join. Orleans changes the silo's row twice at the start and twice at the stop, each time right after one of these turns.
        Step("turn to join", ServiceLifecycleStage.AfterRuntimeGrainServices - 1, start: _kind.TakeTurnAsync);
        Step("handover", ServiceLifecycleStage.GrainDirectoryShutdown, stop: _silo.GetRequiredService<CallHandover>().RunAsync);
        Step("turn to be active", ServiceLifecycleStage.BecomeActive - 1, start: _kind.TakeTurnAsync);
        Step("turn to shut down", ServiceLifecycleStage.BecomeActive + 1, stop: _kind.TakeTurnAsync);

        // 11. Ready. Wait until a majority votes. In an earlier stage no silo can call this one, so silos would wait for each other.
        // Reminders and grain directories wait in the same stage until they are open: see MachineStart.
        Step("majority", ServiceLifecycleStage.Active, start: serving is null ? null : serving.WaitAsync, stop: _ => EndWaits(serving));
        Step("leaving", ServiceLifecycleStage.Last, stop: BeginLeaving);

        void Step(string name, int stage, Func<CancellationToken, Task>? start = null, Func<CancellationToken, Task>? stop = null) =>
            lifecycle.Subscribe($"{nameof(SiloStart)}: {name}", stage, start ?? Skip, stop ?? Skip);

        static Task Skip(CancellationToken _) => Task.CompletedTask;
    }

    private async Task StartRegistersAsync(CancellationToken cancellationToken)
    {
        if (_registers is null)
            return;
        if (Membership is null && _silo.GetRequiredService<NodeStore>().Epoch == 0)
            await ActivatorUtilities.CreateInstance<EarlierNodes>(_silo).RefuseAsync(cancellationToken);
        _registers.Start();
        _acceptors = _silo.GetRequiredService<AcceptorEndpoint>();
        await _kind.AttachAsync(_registers.Node);
    }

    private Task BeginLeaving(CancellationToken cancellationToken)
    {
        _kind.BeginLeaving();
        return Task.CompletedTask;
    }

    /// <summary>Runs before the grains stop, which would wait for the requests that the relay holds.</summary>
    private Task EndWaits(ServingWait? serving)
    {
        _registers?.Relay?.Close();
        return serving?.CancelAsync() ?? Task.CompletedTask;
    }

    private async Task StopRegistersAsync(CancellationToken cancellationToken)
    {
        if (_registers is null)
            return;
        _acceptors = null;
        await _kind.DetachAsync();
        _registers.Stop();
    }

    /// <summary>The silo has left the table.</summary>
    private async Task LeaveAsync(CancellationToken cancellationToken)
    {
        _silo.GetService<Goodbye>()?.HasBegun = true;
        await _kind.AwaitOthersAsync(cancellationToken);
        await DisposeAsync();
    }

    /// <summary>Stops what still runs, at once: the other nodes expect a crash at any time. Orleans runs no stop after a failed start, so
    /// this is the only stop then.</summary>
    public async ValueTask DisposeAsync()
    {
        await _kind.CancelAsync();
        if (_registers is { IsRunning: true })
            await StopRegistersAsync(CancellationToken.None);
        await _kind.DisposeAsync();
    }
}
