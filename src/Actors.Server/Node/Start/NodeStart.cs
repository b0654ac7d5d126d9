using Actors.Infrastructure;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Changes;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Node.Start;

/// <summary>Steps 1 to 7 of <see cref="Hosting.SiloStart"/> on a node, and the node's part in the later steps and in the stop.</summary>
/// <param name="node">The parts for steps 1 to 7.</param>
/// <param name="silo">The parts for the later steps.</param>
/// <param name="acceptors">The acceptors of the application's registers; null while they do not run.</param>
internal sealed class NodeStart(MembershipHost node, IServiceProvider silo, Func<AcceptorEndpoint?> acceptors) : MembershipStart
{
    private NodeServer? _server;
    private NodeProof? _proof;
    private Task _following = Task.CompletedTask;

    protected override async Task RunAsync(CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(Stopping.Token, cancellationToken);
        var token = either.Token;
        try
        {
            // 1. Address. Resolve the node's own host name.
            var address = await node.Address.ListenAsync(token);

            // 2. Stores. Open the store of the registers, then the store of the membership.
            node.Store.Open();

            // 3. Transport. Listen for the other nodes. Direct connections are refused until step 8.
            await node.Address.CheckLoopbackAsync(isFirstStart: node.Store.StoreGeneration is null, token);
            node.Reporter.FindAcceptors = () => acceptors()?.DescribeIfRunning();
            _server = ClusterPort.Create(node, address, acceptors);
            await _server.StartAsync(token);

            // 4. Cluster. Find the cluster and its configuration, in the store or at the other nodes. The store notes both durably.
            await new ClusterSearch(node.Settings, node.Cluster, node.Store, node.Voting).RunAsync(token);

            // 5. Acceptors. Start the Paxos node of the membership, behind a closed gate.
            await node.Paxos.StartAsync(node.Store.Opened);

            // 6. Proof. Show that the stores have forgotten no vote, in the order that StartEngine decides: meet a majority, compare marks
            // in a roll call, bind the stores, register this start, leave epoch 0. Then the gates open, and the node votes. A node that
            // fails a check runs without voting. Stores that replace lost ones first inherit, while the start goes on.
            var changes = node.CreateAutomaticChanges();
            _proof = new NodeProof(node.Settings, node.Cluster, node.Store, node.Voting, node.Paxos, changes, Stopping.Token);
            _proof.Begin();
            _following = FollowConfigurationsAsync(node.Cluster.Reconfiguration, _proof, changes);
            await _proof.IsClear.WaitAsync(token);

            // 7. Table. Read the membership table, and exchange heartbeats.
            await node.LearnTableAsync(token);
        }
        catch
        {
            await StopNodeAsync();
            throw;
        }
    }

    /// <summary>Runs until the node stops. If a configuration replaces the node's stores, step 6 begins again.</summary>
    private Task FollowConfigurationsAsync(Reconfiguration configurations, NodeProof proof, AutomaticChanges changes)
    {
        var restarts = node.Settings.Loggers.CreateLogger(LogCategories.Start).RestartsOf("changes of the cluster");
        return Task.WhenAll(
            MoveAsync(configurations, proof),
            KeepAsync(configurations.WatchAsync),
            KeepAsync(changes.RunAsync),
            KeepAsync(token => node.Cluster.Removal.RunAsync(node.Paxos.Identity, node.Store.Names.Contains(StoreIds.Registers), token))
        );

        Task KeepAsync(Func<CancellationToken, Task> loop) => RestartingLoop.RunAsync(() => loop(Stopping.Token), restarts, Stopping.Token);
    }

    /// <summary>A move that has failed halfway cannot be repeated in memory. The next start finishes it from the stores.</summary>
    private async Task MoveAsync(Reconfiguration configurations, NodeProof proof)
    {
        await Detached.FromCaller();
        try
        {
            await configurations.FollowAsync(proof.BeginAgainAsync, proof.RefuseAsync, Stopping.Token);
        }
        catch (Exception exception) when (!Stopping.IsCancellationRequested)
        {
            // A silo that stops closes its registers first.
            if (exception is not ObjectDisposedException)
                node.Settings.EndProcess("The node could not move to the cluster's next configuration, and must restart.", exception);
        }
    }

    public override async Task AwaitTableAsync(CancellationToken cancellationToken)
    {
        await silo.GetRequiredService<MembershipWait>().WaitAsync(StartAsync(cancellationToken), cancellationToken);
        var address = silo.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        if (node.Versions.Known.LatestGeneration(address.Endpoint) is { } latest && latest >= address.Generation)
        {
            // Orleans would end this silo, and again at each start, because the table has a later one at its address.
            await StopNodeAsync();
            throw node.Store.NoteLaterSilo(address, latest);
        }
    }

    public override Task AttachAsync(PaxosNode registers)
    {
        registers.Metrics?.FindLastBackup = () => node.LastBackup.TakenAt;
        return node.Cluster.Reconfiguration.AttachAsync(StoreIds.Registers, registers);
    }

    public override Task AwaitFormatAsync(CancellationToken cancellationToken) => new FormatWait(node).WaitAsync(cancellationToken);

    public override Task AwaitZonesAsync(CancellationToken cancellationToken) => new ZoneWait(node).WaitAsync(cancellationToken);

    public override Task AwaitBackupAsync(CancellationToken cancellationToken) =>
        silo.GetRequiredService<BackupWait>().WaitAsync(cancellationToken);

    public override Task TakeTurnAsync(CancellationToken cancellationToken) =>
        silo.GetRequiredService<JoinTurns>().TakeAsync(cancellationToken);

    public override void BeginLeaving() => node.BeginLeaving();

    public override Task DetachAsync() => node.Cluster.Reconfiguration.DetachAsync(StoreIds.Registers);

    /// <summary>The node stays up while other stopping nodes need its votes, and records its stop.</summary>
    public override Task AwaitOthersAsync(CancellationToken cancellationToken) => node.Barrier.RunAsync(cancellationToken);

    public override async ValueTask DisposeAsync()
    {
        if (Started is { } started)
            await started.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await StopNodeAsync();
        node.Cluster.Peers.Dispose();
    }

    /// <summary>Undoes steps 6 to 2. The transport closes before the acceptors, so that no request meets a closed store.</summary>
    private async Task StopNodeAsync()
    {
        await Stopping.CancelAsync();
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_proof is { } proof)
            await proof.EndAsync();
        if (Interlocked.Exchange(ref _server, null) is { } server)
            await server.DisposeAsync();
        node.Paxos.Stop();
        node.Store.Close();
    }
}
