using Actors.Protocol.Node.Identity;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Health;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Server.Node.Start;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Hosting;

/// <summary>The start of a silo, step by step, and its stop. The numbers are those of "Starts and store identity" in docs/design.md. A
/// silo skips the steps whose parts it lacks: a guest has no node, and <c>AddWriteOnce</c> alone has no membership.</summary>
/// <param name="membership">The <see cref="MembershipHost"/> of a node, the <see cref="MembershipGuest"/> of a guest, or null.</param>
/// <param name="silo">The parts for steps 8 to 11. They need the silo's address, and a node may start before the silo has one.</param>
internal sealed class SiloStart(ISiloMembership? membership, IServiceProvider silo) : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _lock = new();
    private Task? _started;
    private NodeServer? _server;
    private NodeProof? _proof;
    private Task _following = Task.CompletedTask;
    private RegisterHost? _registers;
    private volatile AcceptorEndpoint? _acceptors;

    /// <summary>The membership of the silo; null if Orleans has another one.</summary>
    public ISiloMembership? Membership => membership;

    private MembershipHost? Node => membership as MembershipHost;

    /// <summary>Orleans runs the starts from the first line to the last, and the stops from the last line to the first.</summary>
    public void Subscribe(ISiloLifecycle lifecycle)
    {
        _registers = silo.GetService<SiloRegisters>()?.Host;
        var serving = silo.GetService<ServingWait>();

        // 1 to 7: see StartNodeAsync. The silo reads the membership first, and writes it last.
        Step("membership", ServiceLifecycleStage.First, start: AwaitMembershipAsync, stop: LeaveAsync);
        Step("turn to be dead", ServiceLifecycleStage.RuntimeInitialize + 2, stop: TakeTurnAsync);

        // 8. Registers. Start the Paxos node of the application's registers. It votes if step 6 has opened its gate.
        Step("registers", ServiceLifecycleStage.RuntimeStorageServices, start: StartRegistersAsync, stop: StopRegistersAsync);

        // 9. New cluster. Wait until its nodes have their zones and, with the option Restore, until an operator has restored a backup.
        Step("zones", ServiceLifecycleStage.RuntimeStorageServices + 1, start: AwaitZonesAsync);
        Step("backup", ServiceLifecycleStage.RuntimeStorageServices + 2, start: AwaitBackupAsync);

        // 10. Join. Orleans changes the silo's row twice at the start and twice at the stop, each time right after one of these turns.
        Step("turn to join", ServiceLifecycleStage.AfterRuntimeGrainServices - 1, start: TakeTurnAsync);
        Step("turn to be active", ServiceLifecycleStage.BecomeActive - 1, start: TakeTurnAsync);
        Step("turn to shut down", ServiceLifecycleStage.BecomeActive + 1, stop: TakeTurnAsync);

        // 11. Ready. Wait until a majority votes. In an earlier stage no silo can call this one, so silos would wait for each other.
        // Reminders and grain directories wait in the same stage for their state machines: see MachineStart.
        Step("majority", ServiceLifecycleStage.Active, start: serving is null ? null : serving.WaitAsync, stop: _ => EndWaits(serving));
        Step("leaving", ServiceLifecycleStage.Last, stop: BeginLeaving);

        void Step(string name, int stage, Func<CancellationToken, Task>? start = null, Func<CancellationToken, Task>? stop = null) =>
            lifecycle.Subscribe($"{nameof(SiloStart)}: {name}", stage, start ?? Skip, stop ?? Skip);

        static Task Skip(CancellationToken _) => Task.CompletedTask;
    }

    /// <summary>Runs steps 1 to 7 once, however often it is called, and needs no silo. A guest only waits for the nodes, and reads the
    /// table. Afterwards, <see cref="MembershipHost.NotVotingReason"/> tells whether a node votes.</summary>
    /// <exception cref="Protocol.Node.StoreException">A store cannot be opened.</exception>
    /// <exception cref="IOException">The port is in use.</exception>
    /// <exception cref="ClusteringException">The silo is configured for another cluster than its store or the nodes.</exception>
    public Task StartMembershipAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
            return _started ??= membership switch
            {
                MembershipHost node => StartNodeAsync(node, cancellationToken),
                MembershipGuest guest => guest.StartAsync(cancellationToken),
                _ => Task.CompletedTask,
            };
    }

    private async Task StartNodeAsync(MembershipHost node, CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token, cancellationToken);
        var token = either.Token;
        try
        {
            // 1. Address. Resolve the node's own host name.
            var address = await node.Address.ListenAsync(token);

            // 2. Stores. Open the store of the registers, then the store of the membership.
            node.Store.Open();

            // 3. Transport. Listen for the other nodes. Direct connections are refused until step 8.
            _server = ClusterPort.Create(node, address, () => _acceptors);
            await _server.StartAsync(token);

            // 4. Cluster. Find the cluster and its configuration, in the store or at the other nodes. The store notes both durably.
            await new ClusterSearch(node.Settings, node.Cluster, node.Store, node.Voting).RunAsync(token);

            // 5. Acceptors. Start the Paxos node of the membership, behind a closed gate.
            await node.Paxos.StartAsync(node.Store.Opened);

            // 6. Proof. Show that the stores have forgotten no vote, in the order that StartEngine decides: meet a majority, compare marks
            // in a roll call, bind the stores, register this start, leave epoch 0. Then the gates open, and the node votes. A node that
            // fails a check runs without voting. Stores that replace lost ones first inherit, while the start goes on.
            var changes = node.CreateAutomaticChanges();
            _proof = new NodeProof(node.Settings, node.Cluster, node.Store, node.Voting, node.Paxos, changes, _stopping.Token);
            _proof.Begin();
            _following = FollowConfigurationsAsync(node.Cluster.Reconfiguration, _proof, changes);
            await _proof.IsClear.WaitAsync(token);

            // 7. Table. Read the membership table, and exchange heartbeats.
            await node.LearnTableAsync(token);
        }
        catch
        {
            await StopNodeAsync(node);
            throw;
        }
    }

    /// <summary>Undoes steps 6 to 2. The transport closes before the acceptors, so that no request meets a closed store.</summary>
    private async Task StopNodeAsync(MembershipHost node)
    {
        await _stopping.CancelAsync();
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_proof is { } proof)
            await proof.EndAsync();
        if (Interlocked.Exchange(ref _server, null) is { } server)
            await server.DisposeAsync();
        node.Paxos.Stop();
        node.Store.Close();
    }

    /// <summary>Runs until the node stops. If a configuration replaces the node's stores, step 6 begins again.</summary>
    private Task FollowConfigurationsAsync(Reconfiguration configurations, NodeProof proof, AutomaticChanges changes) =>
        Task.WhenAll(configurations.RunAsync(proof.BeginAgainAsync, proof.RefuseAsync, _stopping.Token), changes.RunAsync(_stopping.Token));

    private async Task AwaitMembershipAsync(CancellationToken cancellationToken)
    {
        if (membership is null)
            return;
        await silo.GetRequiredService<MembershipWait>().WaitAsync(StartMembershipAsync(cancellationToken), cancellationToken);
        var address = silo.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        if (membership is MembershipGuest guest)
            guest.RequireLatest(address);
        else if (Node is { } node && node.Versions.Known.LatestGeneration(address.Endpoint) is { } latest && latest >= address.Generation)
        {
            // Orleans would end this silo, and again at each start, because the table has a later one at its address.
            await StopNodeAsync(node);
            throw node.Store.NoteLaterSilo(address, latest);
        }
    }

    private Task StartRegistersAsync(CancellationToken cancellationToken)
    {
        if (_registers is null)
            return Task.CompletedTask;
        _registers.Start();
        _acceptors = silo.GetRequiredService<AcceptorEndpoint>();
        return Node?.Cluster.Reconfiguration.AttachAsync(StoreIds.Registers, _registers.Node) ?? Task.CompletedTask;
    }

    private async Task StopRegistersAsync(CancellationToken cancellationToken)
    {
        if (_registers is null)
            return;
        _acceptors = null;
        if (Node is { } node)
            await node.Cluster.Reconfiguration.DetachAsync(StoreIds.Registers);
        _registers.Stop();
    }

    private Task AwaitZonesAsync(CancellationToken cancellationToken) =>
        Node is { } node ? new ZoneWait(node).WaitAsync(cancellationToken) : Task.CompletedTask;

    private Task AwaitBackupAsync(CancellationToken cancellationToken) =>
        Node is null ? Task.CompletedTask : silo.GetRequiredService<BackupWait>().WaitAsync(cancellationToken);

    private Task TakeTurnAsync(CancellationToken cancellationToken) =>
        membership is null ? Task.CompletedTask : silo.GetRequiredService<JoinTurns>().TakeAsync(cancellationToken);

    /// <summary>Runs before the grains stop, which would wait for the requests that the relay holds.</summary>
    private Task EndWaits(ServingWait? serving)
    {
        _registers?.Relay?.Close();
        return serving?.CancelAsync() ?? Task.CompletedTask;
    }

    private Task BeginLeaving(CancellationToken cancellationToken)
    {
        membership?.BeginLeaving();
        return Task.CompletedTask;
    }

    /// <summary>The silo has left the table. Its node stays up while other stopping nodes need its votes, and records its stop.</summary>
    private async Task LeaveAsync(CancellationToken cancellationToken)
    {
        silo.GetService<Goodbye>()?.HasBegun = true;
        if (Node is { } node)
            await node.Barrier.RunAsync(cancellationToken);
        await DisposeAsync();
    }

    /// <summary>Stops what still runs, at once: the other nodes expect a crash at any time. Orleans runs no stop after a failed start, so
    /// this is the only stop then.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        if (_registers is { IsRunning: true })
            await StopRegistersAsync(CancellationToken.None);
        if (membership is MembershipGuest guest)
            await guest.DisposeAsync();
        if (Node is not { } node)
            return;
        if (_started is { } started)
            await started.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await StopNodeAsync(node);
        node.Cluster.Peers.Dispose();
    }
}
