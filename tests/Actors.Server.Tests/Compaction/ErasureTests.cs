using System.Text;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Compaction;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>Searches all files of all nodes, without compression, and new backups for what was cleared.</summary>
public sealed class ErasureTests : IAsyncDisposable
{
    private const string Kept = "a-value-that-stays";

    private static readonly GrainStateId Ada = new(GrainId.Create("erased", "ada-the-customer"), "notes");

    /// <summary>The cache has room for a few rows.</summary>
    private static readonly RocksDbStoreOptions Uncompressed = new() { Compress = false, BlockCacheBytes = (1 << 20) + 4096 };

    private readonly NodeSet _nodes = new();
    private readonly LogLines _log = new();
    private string? _almostFull;
    private long _free = 500 << 20;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task What_is_cleared_or_overwritten_while_a_node_is_down_leaves_every_file_and_new_backups()
    {
        await _nodes.StartAsync(Build);
        _nodes.Services("n2").GetRequiredService<Sweeper>().Grace = TimeSpan.FromMilliseconds(100);
        (string Key, string Value)[] cleared =
        [
            ("ada-the-customer", "a-small-secret"),
            ("bob-the-customer", string.Concat(Enumerable.Repeat("a-secret-in-parts ", 10_000))),
            (new string('x', 500) + "eve-the-customer", "a-secret-with-a-hashed-name"),
        ];
        string[] values = ["a-small-secret", "a-secret-in-parts", "a-secret-with-a-hashed-name", "an-earlier-value"];
        // A table leaves out what a key shares with the one before it, so these differ from their first letter on.
        var hash = GrainLogNames.Of(new(GrainId.Create("erased", cleared[2].Key), "notes"))[^40..];
        string[] names = ["ada-the-customer", "bob-the-customer", "eve-the-customer", hash];
        string[] all = [.. values, .. names];
        foreach (var (key, value) in cleared.Append(("stays", "an-earlier-value")))
        {
            var state = new GrainState<Wishes>(new() { Note = value });
            for (var version = 0; version < 3; version++)
                await Storage.WriteStateAsync("notes", GrainId.Create("erased", key), state);
        }
        using (var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n2"])))
            Assert.True((await node.CallAsync(NodeOperations.Sync, new(), Token)).InSync);
        Assert.Equal(all, await FindInBackupAsync(all));

        await _nodes.StopAsync("n3");
        foreach (var (key, _) in cleared)
            await ChangeAsync(key, null);
        await ChangeAsync("stays", Kept);
        var status = await CompactAsync(CompactionState.Done, CompactionState.Done, CompactionState.Down);
        Assert.Matches(@"^The node does not answer \(.+\)\.$", status.Nodes[2].Detail);
        Assert.Empty(FindOn("n1", values).Concat(FindOn("n2", values)));
        Assert.Equal(values, FindOn("n3", values));
        Assert.All(_nodes.Nodes.Keys, node => Assert.Equal(names, FindOn(node, names)));

        await _nodes.StartAsync("n3", Build("n3"));
        await Eventually.IsAsync("n3 votes", async () => (await Operator.GetStatusAsync(Token)).Nodes.All(node => node.Votes));
        Assert.Equal(Kept, Assert.Single(await FindInBackupAsync([.. values, Kept])));
        await CompactAsync(CompactionState.Done, CompactionState.Done, CompactionState.Done);
        Assert.All(_nodes.Nodes.Keys, node => Assert.Empty(FindOn(node, all)));
        Assert.Equal(Kept, Assert.Single(await FindInBackupAsync([.. all, Kept])));
        Assert.NotEmpty(FindOn("n1", [Kept]));
        await _log.WaitAsync("compact: n1 done, n2 done, n3 done");
    }

    [Theory, InlineData(0, false), InlineData(2, false), InlineData(2, true)]
    public async Task The_lone_vote_and_the_parts_of_a_failed_first_write_are_erased(int parts, bool wasCleared)
    {
        await _nodes.StartAsync(Build);
        _nodes.Services("n2").GetRequiredService<Sweeper>().Grace = TimeSpan.FromMilliseconds(100);
        var (log, secret) = (GrainLogNames.Of(Ada), "a-lone-secret"u8.ToArray());
        var value = parts == 0 ? StateRecord.Whole(secret)! : StateRecord.Part(version: wasCleared ? 0 : -1, secret);
        RegisterValue[] decided = [.. Enumerable.Repeat(StateRecord.Cleared, wasCleared ? 1 : 0), .. Enumerable.Repeat(value, parts)];
        RegisterMessage[] hints =
        [
            .. decided.Select((each, i) => new RegisterMessage(new SlotKey(log, i).Key, new Learn(new(ProposalId.New(), each)))),
        ];
        foreach (var node in _nodes.Nodes.Keys)
            await _nodes.Services(node).GetRequiredService<RegisterHost>().Node.DoAsync(own => own.Process(hints, default));
        await VoteAloneAsync(decided.Length, Ballot.Fast, value);
        string[] texts = ["a-lone-secret", "ada-the-customer"];
        Assert.Equal(texts, FindOn("n2", texts));

        await EraseFailedWriteAsync();

        await _nodes.StopAsync();
        Assert.All(_nodes.Nodes.Keys, node => Assert.Empty(FindOn(node, texts)));
    }

    [Fact]
    public async Task A_compaction_that_completes_a_failed_write_is_no_success()
    {
        await _nodes.StartAsync(Build);
        _nodes.Services("n2").GetRequiredService<Sweeper>().Grace = TimeSpan.FromMilliseconds(100);
        // A vote of a classic round beats the tombstone's fast votes.
        await VoteAloneAsync(0, new(1, new("n2", 1, 1)), StateRecord.Whole("a-lone-secret"u8.ToArray())!);

        await EraseFailedWriteAsync();

        await _nodes.StopAsync();
        Assert.All(_nodes.Nodes.Keys, node => Assert.Empty(FindOn(node, ["a-lone-secret"])));
    }

    [Fact]
    public async Task The_search_for_failed_writes_does_not_complete_a_lone_vote_when_a_node_falls_silent()
    {
        await _nodes.StartAsync(Build);
        _nodes.Services("n2").GetRequiredService<IOptions<WriteOnceOptions>>().Value.OperationTimeout = TimeSpan.FromSeconds(2);
        await VoteAloneAsync(0, Ballot.Fast, StateRecord.Whole("a-lone-secret"u8.ToArray())!);

        var result = await _nodes.Services("n2").GetRequiredService<Sweeper>().RunAsync(onLogs: StopThirdNode, Token);

        Assert.Equal(1, result.Logs);
        Assert.Empty(FindOn("n1", ["a-lone-secret"]));

        void StopThirdNode(long logs) => Task.Run(() => _nodes.StopAsync("n3"), Token).Wait(Token);
    }

    [Fact]
    public async Task It_names_the_stopped_follower_for_which_it_waits()
    {
        await _nodes.StartAsync(Build);
        var (node, notes) = (_nodes.Services("n2"), _nodes.Services("n2").GetRequiredService<NoteErasure>());
        await node.GetRequiredService<RegisterHost>()
            .Node.AskAcceptorsAsync(own => own.OpenNotes().Bookmark($"backup/{Guid.NewGuid()}", Guid.NewGuid()));
        await ChangeAsync("ada", "a-secret");
        await ChangeAsync("ada", null);
        Assert.Null((await node.GetRequiredService<Sweeper>().RunAsync(onLogs: null, Token)).NamesStayBecause);

        using var end = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var waiting = notes.RunAsync(TimeSpan.FromDays(1), end.Token);
        await Eventually.IsAsync(() => notes.Doing?.Contains("the follower of a continuous backup", StringComparison.Ordinal) == true);
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);

        await notes.RunAsync(TimeSpan.Zero, Token);
        Assert.Contains("in vain for the follower", notes.Overtaken, StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_is_no_success_while_the_journals_of_repair_cannot_be_emptied()
    {
        // This node still votes, but takes no part in a catch-up.
        _almostFull = "n3";
        await _nodes.StartAsync(Build);
        using var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n2"]));

        await Eventually.IsAsync("the compaction names the disk, and asks for a sync", async () =>
            (await node.CompactAsync(_ => { }, Token)).SweepProblem is { } problem
            && problem.StartsWith("The disk of node 'n3'", StringComparison.Ordinal)
            && problem.Contains("'actors sync'", StringComparison.Ordinal)
        );

        // Now the node stops voting too.
        Volatile.Write(ref _free, 0);
        await Eventually.IsAsync("the node's row names the disk", async () =>
            (await node.CompactAsync(_ => { }, Token)).Nodes[2].Detail?.Contains("disk of node 'n3'", StringComparison.Ordinal) == true
        );
    }

    [Fact]
    public async Task It_is_no_success_while_names_cannot_be_purged()
    {
        await _nodes.StartAsync((silo, name) => silo.UseWriteOnce(options => _nodes.Fill(options, name)));
        using var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n2"]));
        await _nodes.StartGuestAsync("wrapped", silo =>
            silo.Services.AddSingleton<IRegisters>(services => new WrappedRegisters(services.GetRequiredService<SiloRegisters>().Registers))
        );
        await Eventually.IsAsync("all nodes know the guest", () =>
            Task.FromResult(
                _nodes.Nodes.Keys.All(name => _nodes.Services(name).GetRequiredService<LiveNodes>().Find("wrapped") is not null)
            )
        );
        await ChangeAsync("bo", "a-secret");
        await ChangeAsync("bo", null);
        await Eventually.IsAsync("it names the wrapper", async () =>
            (await node.CompactAsync(_ => { }, Token)).SweepProblem?.Contains("on wrapped", StringComparison.Ordinal) == true
        );
    }

    private IGrainStorage Storage => _nodes.Services("n1").GetRequiredService<IGrainStorage>();

    private IClusterOperator Operator => _nodes.Services("n1").GetRequiredService<IClusterOperator>();

    private IHost Build(string node) =>
        NodeSet.Build(builder =>
        {
            builder.Logging.AddProvider(_log);
            builder.UseOrleans(silo => silo.UseWriteOnce(o => _nodes.Fill(o, node)));
            if (node == _almostFull)
                builder.Services.AddSingleton<DiskSpace>(_ => (Used: 100L << 30, Volatile.Read(ref _free)));
            // Only the command sweeps.
            builder.Services.Configure<WriteOnceOptions>(o => o.SweepInterval = TimeSpan.FromDays(1));
            builder.Services.AddSingleton<RegisterStoreFactory>(name =>
                RocksDbRegisterStore.Open(NodeDirectory.RegistersOf(_nodes.DataOf(name)), name, Uncompressed)
            );
        });

    /// <summary>As another writer, which has to read the state first.</summary>
    private async Task ChangeAsync(string key, string? value)
    {
        var (grain, state) = (GrainId.Create("erased", key), new GrainState<Wishes>());
        await Storage.ReadStateAsync("notes", grain, state);
        state.State = new() { Note = value! };
        await (value is null ? Storage.ClearStateAsync("notes", grain, state) : Storage.WriteStateAsync("notes", grain, state));
    }

    private async Task VoteAloneAsync(long slot, Ballot ballot, RegisterValue value)
    {
        var vote = new RegisterMessage(new SlotKey(GrainLogNames.Of(Ada), slot).Key, new Accept(ballot, new(ProposalId.New(), value)));
        await _nodes.Services("n2").GetRequiredService<RegisterHost>().Node.DoAsync(own => own.Process([vote], default));
    }

    /// <summary>Follows the manual: a compaction that fails may have completed the write, so the operator clears the state again.</summary>
    private async Task EraseFailedWriteAsync()
    {
        using var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n2"]));
        var states = _nodes.Services("n1").GetRequiredService<IGrainStates>();
        await Eventually.IsAsync("a compaction succeeds", async () =>
        {
            var status = await node.CompactAsync(_ => { }, Token);
            if (status.SweepProblem is null && status.Nodes.All(each => each.State == CompactionState.Done))
                return true;
            if (await states.FindAsync<Wishes>(Ada, Token) is { } created)
                await states.ClearAsync(Ada, created.ETag, Token);
            return false;
        });
    }

    private async Task<CompactionStatus> CompactAsync(params CompactionState[] states)
    {
        using var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n2"]));
        var status = await node.CompactAsync(_ => { }, Token);
        Assert.Null(status.SweepProblem);
        Assert.Equal(states, status.Nodes.Select(each => each.State));
        return status;
    }

    private string[] FindOn(string node, string[] texts) => Array.FindAll(texts, text => Files.With(_nodes.DataOf(node), text).Length > 0);

    private async Task<string[]> FindInBackupAsync(string[] texts)
    {
        using var backup = new MemoryStream();
        await Operator.BackUpAsync(backup, cancellationToken: Token);
        var bytes = backup.ToArray();
        return Array.FindAll(texts, text => bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0);
    }
}
