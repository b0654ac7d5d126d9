using System.Text.Json;
using Actors.Protocol.Node.Identity;
using Actors.Server.Backups;
using Actors.Server.Clustering;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class BackupNodeTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly BackupNodes _nodes;

    public BackupNodeTests() => _nodes = new(new ClusterLayout(["n1", "n2", "n3"], 3), _time);

    public void Dispose() => _nodes.Dispose();

    /// <summary>On a busy machine, the first attempts of a backup run out of patience.</summary>
    [Fact]
    public async Task The_late_request_of_an_attempt_that_was_given_up_does_not_end_the_backup()
    {
        await _nodes.StartAsync();
        var (backup, late) = (await BeginAsync(), Guid.NewGuid());

        await HoldAsync(late, milliseconds: 1);

        Assert.True(await IsKeptAsync(backup));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal((true, false), (await IsKeptAsync(backup), await IsKeptAsync(late)));
    }

    [Fact]
    public async Task The_next_backup_replaces_the_frozen_state()
    {
        await _nodes.StartAsync();
        var (first, second) = (await BeginAsync(), await BeginAsync());
        Assert.Equal((false, true), (await IsKeptAsync(first), await IsKeptAsync(second)));
    }

    /// <summary>A frozen store blocks the compaction.</summary>
    [Fact]
    public async Task A_cut_that_fails_leaves_no_frozen_state()
    {
        await _nodes.StartAsync();
        var last = Guid.Empty;
        var backups = new ClusterBackups(new("", OnlyFirstAsync, _nodes.Parts["n1"], _time), _nodes.Parts["n1"], TimeProvider.System);

        await Assert.ThrowsAsync<ClusteringException>(() => backups.BeginAsync(TestContext.Current.CancellationToken));

        await Eventually.IsAsync("the store is released", async () => !await IsKeptAsync(last));

        Task<byte[]> OnlyFirstAsync(string node, string path, byte[] body, CancellationToken token)
        {
            if (path is Wire.Hold)
                last = WireJson.Read(body, WireJson.Default.HoldRequest).Backup;
            return node is "n1" ? AskAsync(path, body) : Task.FromException<byte[]>(new HttpRequestException("The node is down."));
        }
    }

    [Fact]
    public async Task A_cut_that_is_never_read_ends_after_a_minute()
    {
        await _nodes.StartAsync();
        var backup = await BeginAsync();
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.False(await IsKeptAsync(backup));
    }

    private async Task<Guid> BeginAsync()
    {
        var backup = Guid.NewGuid();
        await HoldAsync(backup, Hang.AfterMs);
        await AskAsync(Wire.Release, JsonSerializer.SerializeToUtf8Bytes(backup, WireJson.Default.Guid));
        return backup;
    }

    private Task<byte[]> HoldAsync(Guid backup, int milliseconds)
    {
        var request = new HoldRequest(backup, _nodes.Parts["n1"].Layout.Epoch, milliseconds);
        return AskAsync(Wire.Hold, JsonSerializer.SerializeToUtf8Bytes(request, WireJson.Default.HoldRequest));
    }

    private async Task<bool> IsKeptAsync(Guid backup)
    {
        var request = JsonSerializer.SerializeToUtf8Bytes(new FrozenPageRequest(backup, null), WireJson.Default.FrozenPageRequest);
        var failure = await Record.ExceptionAsync(() => AskAsync(Wire.FrozenPage, request));
        Assert.True(failure is null or BadHttpRequestException, $"{failure}");
        return failure is null;
    }

    private Task<byte[]> AskAsync(string path, byte[] body) => _nodes.Parts["n1"].AnswerAsync(path, body);
}
