using System.Collections.Concurrent;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Backups;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>
/// Backups under load. Five nodes, three of which keep each register: so what a caller decides next is often kept by other nodes than what
/// it decided before. Each caller decides one register after another, under names in no order.
/// </summary>
public sealed class BackupUnderLoadTests : IAcceptorTransport, IDisposable
{
    private const int Callers = 8;

    private static readonly ClusterLayout Layout = new(["n1", "n2", "n3", "n4", "n5"], 3);
    private readonly Dictionary<string, PaxosNode> _nodes = [];
    private readonly Dictionary<string, BackupNode> _parts = [];
    private readonly TaskCompletionSource _all = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<RegisterKey>[] _decided =
    [
        .. Enumerable.Range(0, Callers).Select(_ => new ConcurrentQueue<RegisterKey>()),
    ];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public BackupUnderLoadTests()
    {
        foreach (var name in Layout.Nodes)
        {
            var settings = new PaxosNodeSettings(
                name,
                Layout,
                this,
                new ProposerOptions(),
                TimeSpan.FromSeconds(60),
                TimeSpan.FromSeconds(60),
                TimeProvider.System
            );
            var node = _nodes[name] = PaxosNode.Start(settings, new MemoryDisk().Open(), NullLogger.Instance);
            _parts[name] = new BackupNode(() => node, TimeProvider.System);
        }
        _all.SetResult();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_backup_has_all_that_was_decided_before_and_nothing_without_what_its_proposer_knew()
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var load = Task.WhenAll(_decided.Select(own => CallAsync(own, end.Token)));
        for (var i = 0; i < 5; i++)
        {
            await ProgressAsync();
            var before = _decided.SelectMany(own => own).ToList();
            var backup = await BackUpAsync(AskAsync);
            Assert.Empty(before.Except(backup));
            Assert.Empty(Missing(backup));
        }
        await end.CancelAsync();
        await load;
    }

    /// <summary>The nodes freeze their stores one after another, and answer meanwhile.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Without_one_moment_for_all_nodes_a_backup_lacks_what_its_proposers_knew()
    {
        // A node that does not vote yet refuses to hold.
        await Task.WhenAll(_nodes.Values.Select(node => node.RollCall)).WaitAsync(Token);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var load = Task.WhenAll(_decided.Select(own => CallAsync(own, end.Token)));
        var turn = new SemaphoreSlim(1);
        var backup = await BackUpAsync(
            async (node, path, body, token) =>
            {
                if (path == Wire.Release)
                    return [];
                if (path != Wire.Hold)
                    return await AskAsync(node, path, body, token);
                await turn.WaitAsync(token);
                var place = await _parts[node].AnswerAsync(path, body);
                await ProgressAsync();
                turn.Release();
                return place;
            }
        );
        await end.CancelAsync();
        await load;
        Assert.NotEmpty(Missing(backup));
    }

    async Task<AcceptorAnswer> IAcceptorTransport.SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        await _all.Task;
        return await _nodes[node].ProcessAsync(request);
    }

    public void Dispose()
    {
        foreach (var node in _nodes.Values)
            node.Dispose();
    }

    private Task<byte[]> AskAsync(string node, string path, byte[] body, CancellationToken cancellationToken) =>
        _parts[node].AnswerAsync(path, body);

    /// <summary>Decides one register after the other: each proposal knows of all before it.</summary>
    private async Task CallAsync(ConcurrentQueue<RegisterKey> decided, CancellationToken end)
    {
        while (!end.IsCancellationRequested)
        {
            var (node, key) = (_nodes[Layout.Nodes[decided.Count % Layout.Nodes.Count]], new RegisterKey($"{Guid.NewGuid():N}"));
            var value = new RegisterValue(Encoding.UTF8.GetBytes(key.Value), "text/plain");
            var proposal = new Proposal(ProposalId.New(), value);
            // While stores are held, there may be no quorum.
            while ((await node.ProposeAsync(key, proposal, Token)).Kind != OutcomeKind.Decided) { }
            decided.Enqueue(key);
        }
    }

    /// <summary>Completes when each caller has decided some more.</summary>
    private async Task ProgressAsync()
    {
        var counts = _decided.Select(own => own.Count).ToArray();
        await Eventually.IsAsync("each writer has gone on", () =>
            Task.FromResult(_decided.Zip(counts).All(own => own.First.Count >= own.Second + 10))
        );
    }

    /// <param name="ask">How the node that makes the backup asks the others, and itself.</param>
    private async Task<HashSet<RegisterKey>> BackUpAsync(Func<string, string, byte[], CancellationToken, Task<byte[]>> ask)
    {
        // The clock of its requests stands still, so no answer is too late. If a hold was too short, it waits and tries again.
        var requests = new NodeRequests("", ask, _parts["n1"], new FakeTimeProvider());
        var backups = new ClusterBackups(requests, _parts["n1"], TimeProvider.System);
        var (keys, after) = (new HashSet<RegisterKey>(), (RegisterKey?)null);
        var backup = await backups.BeginAsync(Token);
        do
        {
            var page = PageCodec.Decode(await backups.ReadAsync(backup.Id, after, Token));
            keys.UnionWith(page.Registers.Select(register => register.Key));
            after = page.Upto;
        } while (after is not null);
        return keys;
    }

    /// <summary>What callers had learned before they proposed something that is in the backup, and is not in it.</summary>
    private IEnumerable<RegisterKey> Missing(HashSet<RegisterKey> backup) =>
        _decided.SelectMany(own => own.Reverse().SkipWhile(key => !backup.Contains(key)).Where(key => !backup.Contains(key)));
}
