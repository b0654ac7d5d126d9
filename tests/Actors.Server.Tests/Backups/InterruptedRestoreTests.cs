using Actors.Protocol.Log;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Backups;
using Actors.Server.Clustering;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>A restore is cut off after each of its requests. If a node has a part of the backup, no node may vote
/// before all have everything; and the next attempt completes.</summary>
public sealed class InterruptedRestoreTests : IDisposable
{
    private static readonly ClusterLayout Layout = new(["n1", "n2", "n3"], 3, format: FormatRange.Present.Max);
    private static readonly Guid Backup = Guid.NewGuid();

    private static readonly KeyValuePair<RegisterKey, AcceptorState>[] Registers =
    [
        Decided(new SlotKey("a", 0).Key, SlotBatch.Empty.Encode()),
        Decided(new SlotKey("a", 1).Key, SlotBatch.Empty.Encode()),
        Decided(new RegisterKey("x"), new RegisterValue("1"u8.ToArray(), "text/plain")),
    ];

    private static readonly StorePage[] Pages = [new([Registers[0]], Registers[0].Key), new([Registers[1], Registers[2]], null)];

    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private BackupNodes? _cluster;
    private int _requests;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restore_that_was_cut_off_is_completed_by_the_next(bool powerIsLost)
    {
        for (var requests = 0; ; requests++)
        {
            await StartAsync();
            if (await RestoreAsync(requests) is null)
                break;
            if (powerIsLost)
                await _cluster!.StartAsync();
            var isNew = _cluster!.Nodes.Values.All(node => Registers.All(register => node.Inspect(register.Key).Chosen is null));
            if (!isNew && _cluster!.Nodes.Values.Any(node => node.NotVotingReason is null))
                AssertWhole();

            // A number in the marks of the logs follows from the time.
            _time.Advance(TimeSpan.FromMinutes(1));
            Assert.Null(await RestoreAsync(int.MaxValue));
            await _cluster!.StartAsync();
            Assert.All(_cluster!.Nodes.Values, node => Assert.Null(node.NotVotingReason));
            AssertWhole();
        }
        Assert.True(_requests > 5 * Layout.Nodes.Count);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(10)]
    [InlineData(15)]
    public async Task A_backup_of_an_earlier_format_is_restored(int ofBackup)
    {
        await StartAsync();
        Assert.Null(await RestoreAsync(int.MaxValue, ofBackup));
        AssertWhole();
    }

    [Fact]
    public async Task A_backup_of_a_later_format_is_refused_and_the_cluster_goes_on()
    {
        await StartAsync();
        Assert.EndsWith("Install a later version here.", await RestoreAsync(int.MaxValue, Layout.Format + 1));
        Assert.All(_cluster!.Nodes.Values, node => Assert.Null(node.NotVotingReason));
    }

    [Fact]
    public async Task An_interrupted_drill_is_only_finished_as_a_drill()
    {
        await StartAsync();
        Assert.NotNull(await RestoreAsync(Layout.Nodes.Count + 1, isDrill: true));
        await _cluster!.StartAsync();

        Assert.Contains($"--at {RestoreRecord.MomentOf(Backup)} --drill", await RestoreAsync(int.MaxValue, other: Guid.NewGuid()));
        Assert.Contains("with --drill", await RestoreAsync(int.MaxValue));
        Assert.Null(await RestoreAsync(int.MaxValue, isDrill: true));
        AssertWhole();
    }

    public void Dispose() => _cluster?.Dispose();

    private static KeyValuePair<RegisterKey, AcceptorState> Decided(RegisterKey key, RegisterValue value) =>
        new(key, AcceptorState.Initial with { Chosen = new Proposal(ProposalId.New(), value) });

    /// <summary>All nodes have all registers, and the same ones.</summary>
    private void AssertWhole()
    {
        RegisterKey[] keys = [.. Registers.Select(register => register.Key), new SlotKey("a", 2).Key];
        var held = _cluster!.Nodes.Values.Select(node => keys.Select(key => node.Inspect(key).Chosen).ToArray()).ToList();
        Assert.All(held, states => Assert.Equal(held[0], states));
        Assert.All(held[0], Assert.NotNull);
    }

    private Task StartAsync()
    {
        Dispose();
        _cluster = new(Layout, _time);
        return _cluster.StartAsync();
    }

    /// <param name="requests">How many requests reach a node.</param>
    /// <param name="format">That of the backup.</param>
    /// <returns>Why it did not complete; null if it did.</returns>
    private async Task<string?> RestoreAsync(int requests, int format = FormatRange.V16, bool isDrill = false, Guid? other = null)
    {
        _requests = 0;
        var asked = new NodeRequests("", AskAsync, _cluster!.Parts["n1"], _time);
        var restores = new ClusterRestores(asked, _cluster!.Parts["n1"], () => null, _time);
        try
        {
            var attempt = await restores.BeginAsync(other ?? Backup, format, isDrill, Token);
            if (attempt.Logs is not null)
                foreach (var page in Pages)
                    await restores.RestoreAsync(attempt.Id, page, Token);
            await restores.EndAsync(attempt.Id, Token);
            return null;
        }
        catch (ClusteringException exception)
        {
            return exception.Message;
        }

        async Task<byte[]> AskAsync(string node, string path, byte[] body, CancellationToken cancellationToken) =>
            Interlocked.Increment(ref _requests) <= requests
                ? await _cluster!.Parts[node].AnswerAsync(path, body)
                : throw new HttpRequestException("The node that restores was killed.");
    }
}
