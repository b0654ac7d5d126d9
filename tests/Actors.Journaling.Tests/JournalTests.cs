using System.Buffers;
using System.Text;
using Actors.Log.KeyValues;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Data;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.DurableJobs;
using Orleans.Journaling;
using Orleans.Storage;

namespace Actors.Journaling.Tests;

/// <summary>Journals of durable grains and jobs in registers.</summary>
public sealed class JournalTests
{
    private static readonly JournalId Id = new("jobs/shards/1");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Durable_state_and_durable_jobs_outlive_all_silos()
    {
        await using var cluster = await TestClusters.DeployAsync(AddJournals);
        Assert.Equal(1, await Tally("n1").AddAsync(1));
        await Tally("n2").ScheduleAsync(10);
        await cluster.KillAllAsync();
        TallyGrain.JobsMayEnd("tally").SetResult();
        await cluster.StartSilosAsync(3);
        await Eventually.IsAsync("the job has run", async () => await Tally("n3").AddAsync(0) >= 11);
        // A job may run again after its silo died.
        Assert.Equal(1, await Tally("n3").AddAsync(0) % 10);

        ITallyGrain Tally(string node) => cluster.Grains(node).GetGrain<ITallyGrain>("tally");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_check_of_a_rename_counts_the_journals_of_the_old_type()
    {
        await using var cluster = await TestClusters.DeployAsync(AddJournals, silos: 1);
        var storage = cluster.Services("n1").GetRequiredService<IJournalStorageProvider>();
        foreach (var grain in (string[])["crate/7", "crate`1[[int]]/7", "crates/7"])
            await AppendAsync(storage.CreateStorage(JournalId.FromGrainId(GrainId.Parse(grain))), "a");

        var renamer = cluster.Services("n1").GetRequiredService<TypeRenamer>();

        Assert.Equal(2, (await renamer.StepAsync(new("crate", "box"), after: null, isDryRun: true, Token)).Journals);
    }

    /// <summary>Otherwise the silo could open its shard twice, and run the copy without the jobs.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_finds_a_shard_that_it_creates_only_once_that_has_a_job()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(node => Build(nodes, node));
        var (shards, due) = (nodes.Services("n1").GetRequiredService<JobShardManager>(), DateTimeOffset.UtcNow.AddDays(7));

        var shard = await shards.CreateShardAsync(due, due.AddHours(1), new Dictionary<string, string>(), Token);

        Assert.Empty(await shards.AssignJobShardsAsync(due, maxNewClaims: 0, Token));
        var job = new ScheduleJobRequest
        {
            Target = GrainId.Create("tally", "later"),
            JobName = "add",
            DueTime = due,
        };
        Assert.NotNull(await shard.TryScheduleJobAsync(job, Token));
        Assert.Same(shard, Assert.Single(await shards.AssignJobShardsAsync(due, maxNewClaims: 0, Token)));
    }

    /// <summary>It may have been created all the same, and a silo takes over only the shards that it lists.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_shard_whose_creation_has_failed_is_not_hidden()
    {
        using var impatience = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var (registers, shards) = (new MemoryRegisters(), new NewShards());
        await using var catalog = Catalog(registers);
        registers.Fault = RegisterFaults.NoQuorum.When(call => call.Proposal is not null);
        var owner = new Dictionary<string, string> { [ShardOwners.Owner] = "n1" };
        var creation = new WriteOnceJournalStorage(Id, "json", catalog, shards).CreateIfNotExistsAsync(owner, impatience.Token).AsTask();
        await Eventually.IsAsync("the shard is hidden", () => Task.FromResult(shards.Contains(Id.Value)));

        await impatience.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => creation);
        Assert.False(shards.Contains(Id.Value));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_durable_job_of_a_backup_runs_in_the_restored_cluster()
    {
        using var backup = new MemoryStream();
        await using (var old = new NodeSet())
        {
            await old.StartAsync(node => Build(old, node));
            // As after some restarts: the membership has a later version than a new cluster reaches.
            var versions = old.Services("n1").GetRequiredService<ISiloMembership>().Versions;
            while (await versions.LatestAsync(Token) is { Version: < 30 } table)
                await versions.TryAppendAsync(new MemberTable(table.Version + 1, table.Rows), Token);
            foreach (var node in old.Nodes.Keys)
                await old.Services(node).GetRequiredService<IClusterMembershipService>().Refresh(new MembershipVersion(30), Token);
            await Tally(old).ScheduleAsync(10);
            await old.Services("n1").GetRequiredService<IClusterOperator>().BackUpAsync(backup, cancellationToken: Token);
        }
        TallyGrain.JobsMayEnd("restored").SetResult();

        await using var nodes = new NodeSet();
        var hosts = nodes.Nodes.Keys.ToDictionary(node => node, node => Build(nodes, node, restore: true));
        var started = nodes.StartAsync(node => hosts[node]);
        await Eventually.IsAsync("all wait for the backup", () =>
            Task.FromResult(hosts.Values.All(host => host.Services.GetRequiredService<MembershipHost>().Voting.Pause is not null))
        );
        backup.Position = 0;
        await hosts["n1"].Services.GetRequiredService<IClusterOperator>().RestoreAsync(backup, cancellationToken: Token);
        await started;

        await Eventually.IsAsync("the job has run", async () => await Tally(nodes).AddAsync(0) >= 10);

        static ITallyGrain Tally(NodeSet nodes) =>
            nodes.Services("n1").GetRequiredService<IGrainFactory>().GetGrain<ITallyGrain>("restored");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_journal_has_all_that_was_written_and_no_part_of_a_write()
    {
        var registers = new MemoryRegisters();
        await using var catalog = Catalog(registers);
        var (one, large) = (Open(catalog), new string('x', (3 * JournalRecord.BytesMax) + 1));
        Assert.Equal("", await ReadAsync(one));
        await AppendAsync(one, "a");
        await AppendAsync(one, large);
        // The writer dies before its last record.
        registers.Fault = RegisterFaults.NoQuorum.When(call =>
            call.Proposal?.Value.ContentType.Contains("write", StringComparison.Ordinal) == true
        );
        using var death = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var dying = one.ReplaceAsync(Bytes(large), death.Token).AsTask();
        await Eventually.IsAsync("all parts are written", () =>
            Task.FromResult(
                registers.Decided.Values.Count(decided => decided.Value.ContentType.Contains("part", StringComparison.Ordinal)) == 6
            )
        );
        await death.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => dying);
        registers.Fault = null;

        var other = Open(catalog);
        Assert.Equal($"a{large}", await ReadAsync(other));
        await AppendAsync(other, $"b{large}");
        Assert.Equal($"a{large}b{large}", await ReadAsync(Open(catalog)));
        await other.ReplaceAsync(Bytes($"{large}c"), Token);
        await AppendAsync(other, "d");
        Assert.Equal($"{large}cd", await ReadAsync(Open(catalog)));
    }

    /// <param name="isTrimmed">Whether the log of the deleted journal is trimmed: the writer may die before that.</param>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_writer_that_has_not_read_the_latest_write_is_refused(bool isTrimmed)
    {
        var registers = new MemoryRegisters();
        if (!isTrimmed)
            registers.Fault = RegisterFaults.NoQuorum.When(call => call.Kind == RegisterCallKind.Trim);
        await using var catalog = Catalog(registers);
        var (one, other) = (Open(catalog), Open(catalog));
        Assert.Equal(("", ""), (await ReadAsync(one), await ReadAsync(other)));
        await AppendAsync(one, "a");
        await Assert.ThrowsAsync<InconsistentStateException>(() => AppendAsync(other, "b"));
        Assert.Equal("a", await ReadAsync(other));
        await AppendAsync(other, "b");
        await Assert.ThrowsAsync<InconsistentStateException>(async () => await one.ReplaceAsync(Bytes("c"), Token));
        await Assert.ThrowsAsync<InconsistentStateException>(async () => await one.DeleteAsync(Token));
        Assert.Equal("ab", await ReadAsync(one));
        // The other one has read before the journal was deleted, and must not write to what is left of it.
        await one.DeleteAsync(Token);
        await Assert.ThrowsAsync<InconsistentStateException>(() => AppendAsync(other, "d"));
        Assert.Null(await other.GetMetadataAsync(Token));
        Assert.Equal("", await ReadAsync(other));
        await AppendAsync(other, "e");
        Assert.Equal("e", await ReadAsync(one));
    }

    /// <summary>The vote of a writer that has given up is finished after the read.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_read_is_final_for_the_writer_itself_and_for_the_next_owner_of_a_shard(bool isShard)
    {
        using var impatience = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var (registers, late) = (new MemoryRegisters(), new TaskCompletionSource<Func<Task<Outcome>>>());
        await using var catalog = Catalog(registers);
        var writer = Open(catalog);
        await writer.CreateIfNotExistsAsync(new Dictionary<string, string> { [isShard ? ShardOwners.Owner : "colour"] = "n1" }, Token);
        await AppendAsync(writer, "a");
        RegisterFault hold = (call, next) =>
        {
            late.TrySetResult(next);
            return RegisterFaults.NoQuorum(call, next);
        };
        registers.Fault = hold.When(call =>
            call.Proposal is not null && call.Proposal.Value.ContentType.Contains("journal-", StringComparison.Ordinal)
        );
        var append = AppendAsync(writer, "b", impatience.Token);
        var arrive = await late.Task;
        await impatience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => append);
        registers.Fault = null;

        var reader = isShard ? Open(catalog) : writer;
        Assert.Equal("a", await ReadAsync(reader));
        await arrive();

        // A second copy that is only opened does not disturb the first.
        Assert.Equal("a", await ReadAsync(Open(catalog)));
        await AppendAsync(reader, "c");
        Assert.Equal("ac", await ReadAsync(Open(catalog)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_that_stops_does_not_wait_for_a_quorum()
    {
        using var stopping = new CancellationTokenSource();
        var registers = new MemoryRegisters();
        await using var catalog = Catalog(registers, stopping.Token);
        var journal = Open(catalog);
        await AppendAsync(journal, "a");
        registers.Fault = RegisterFaults.NoQuorum;
        var append = AppendAsync(journal, "b");
        await stopping.CancelAsync();
        await Assert.ThrowsAsync<NoQuorumException>(() => append);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_journal_asks_to_be_replaced_when_it_is_long()
    {
        await using var catalog = Catalog(new MemoryRegisters());
        var journal = Open(catalog);
        for (var i = 0; !journal.IsCompactionRequested; i++)
        {
            Assert.InRange(i, 0, 300);
            await AppendAsync(journal, "a");
        }
        await journal.ReplaceAsync(Bytes("b"), Token);
        Assert.False(journal.IsCompactionRequested);
        Assert.Equal("b", await ReadAsync(Open(catalog)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Properties_change_only_from_what_the_caller_has_seen()
    {
        await using var catalog = Catalog(new MemoryRegisters());
        var (one, other) = (Open(catalog), Open(catalog));
        Assert.Null(await one.UpdateMetadataAsync(Set("n1"), cancellationToken: Token));
        Assert.True(await one.CreateIfNotExistsAsync(Set("n1"), Token));
        Assert.False(await other.CreateIfNotExistsAsync(Set("n2"), Token));
        var seen = (await other.GetMetadataAsync(Token))!;
        Assert.Equal("n1", seen.Properties["owner"]);
        // A write to the content is no change of the properties.
        await AppendAsync(one, "a");
        Assert.Equal("json", (await other.GetMetadataAsync(Token))!.FormatKey);
        Assert.Equal("n2", (await other.UpdateMetadataAsync(Set("n2"), null, seen.ETag, Token))!.Properties["owner"]);
        Assert.Null(await one.UpdateMetadataAsync(Set("n3"), null, seen.ETag, Token));
        Assert.Empty((await one.UpdateMetadataAsync(null, ["owner"], cancellationToken: Token))!.Properties);
        await AppendAsync(one, "b");

        static Dictionary<string, string> Set(string owner) => new() { ["owner"] = owner };
    }

    /// <summary>Orleans keeps the names with '$' for storages.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Properties_that_no_caller_owns_are_refused_whether_there_is_a_journal_or_not(bool exists)
    {
        await using var catalog = Catalog(new MemoryRegisters());
        var (journal, owner) = (Open(catalog), new Dictionary<string, string> { ["$owner"] = "n1" });
        if (exists)
            Assert.True(await journal.CreateIfNotExistsAsync(cancellationToken: Token));
        await Assert.ThrowsAsync<ArgumentException>(async () => await journal.CreateIfNotExistsAsync(owner, Token));
        await Assert.ThrowsAsync<ArgumentException>(async () => await journal.UpdateMetadataAsync(owner, cancellationToken: Token));
        await Assert.ThrowsAsync<ArgumentException>(async () =>
            await journal.UpdateMetadataAsync(remove: ["$owner"], cancellationToken: Token)
        );
        await Assert.ThrowsAsync<ArgumentException>(async () =>
            await journal.UpdateMetadataAsync(new Dictionary<string, string> { ["a"] = "1" }, ["a"], cancellationToken: Token)
        );
    }

    private static IHost Build(NodeSet nodes, string name, bool restore = false) =>
        NodeSet.Build(builder =>
            builder.UseOrleans(silo => AddJournals(silo.UseWriteOnce(o => nodes.Fill(o, name)).UseWriteOnce(o => o.Restore = restore)))
        );

    private static void AddJournals(ISiloBuilder silo) =>
        silo.AddWriteOnceJournalStorage()
            .UseJournaledDurableJobs(o =>
                (o.ShardActivationBufferPeriod, o.ShardCheckInterval) = (TimeSpan.FromHours(1), TimeSpan.FromSeconds(1))
            );

    private static JournalCatalog Catalog(MemoryRegisters registers, CancellationToken stopping = default) =>
        new(registers, new KeyValueMap(registers), TimeProvider.System, stopping);

    private static WriteOnceJournalStorage Open(JournalCatalog catalog) => new(Id, "json", catalog, new());

    private static ReadOnlySequence<byte> Bytes(string text) => new(Encoding.ASCII.GetBytes(text));

    private static Task AppendAsync(IJournalStorage journal, string text, CancellationToken? cancellationToken = null) =>
        journal.AppendAsync(Bytes(text), cancellationToken ?? Token).AsTask();

    private static async Task<string> ReadAsync(IJournalStorage journal)
    {
        var reader = new Reader();
        await journal.ReadAsync(reader, Token);
        Assert.True(reader.IsCompleted);
        return reader.Text.ToString();
    }

    private sealed class Reader : IJournalStorageConsumer
    {
        public StringBuilder Text { get; } = new();

        public bool IsCompleted { get; private set; }

        public void Read(JournalBufferReader buffer, IJournalMetadata? metadata)
        {
            Text.Append(Encoding.ASCII.GetString(buffer.ToArray()));
            buffer.Skip(buffer.Length);
            IsCompleted |= buffer.IsCompleted;
        }
    }
}
