using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Data;
using Actors.Server.Feeds;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>Writes that have reached only one of three real nodes, and the changes that find nothing to do afterwards.</summary>
public sealed class FailedWriteTests : IAsyncDisposable
{
    private readonly NodeSet _nodes = new();
    private readonly Mirror _mirror = new("failed");

    private static CancellationToken End => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task No_failed_write_appears_after_a_confirmed_change()
    {
        await _nodes.StartAsync((silo, node) => _mirror.AddTo(silo.UseWriteOnce(options => _nodes.Fill(options, node))));
        await _mirror.HasAsync(_nodes.Services("n2"), "");
        await Get<IStateFeeds>().PauseAsync(_mirror.Name, End);
        GrainStateId[] ids = [.. Enumerable.Range(0, 100).Select(key => _mirror.IdOf($"{key}"))];
        await VoteAloneAsync([.. ids.Select(GrainLogNames.Of)], """{"Items":7}"""u8.ToArray());
        await VoteAloneAsync([FeedLog.Prefix + _mirror.Name], """{"aside":{},"isPaused":false}"""u8.ToArray());

        await Task.WhenAll(ids[..50].Select(ClearAsGrainAsync).Concat(ids[50..].Select(ClearAsOperatorAsync)));
        await Get<IStateFeeds>().PauseAsync(_mirror.Name, End);

        var inBackup = await CountAsync(backup => Get<IClusterOperator>().BackUpAsync(backup, cancellationToken: End));
        await _nodes.StopAsync("n3");
        var isPaused = (await new FeedLog(Get<GrainLogs>(), _mirror.Name).ReadAsync()).IsPaused;
        var read = (await Task.WhenAll(ids.Select(id => Get<IGrainStates>().FindAsync<CartState>(id, End)))).Count(state =>
            state is not null
        );
        var listed = (await Get<IGrainStates>().CountAsync(new() { Prefix = "cart/" }, End)).States;
        await Get<IStateFeeds>().ResumeAsync(_mirror.Name, End);
        await Get<IStateFeeds>().WaitAsync(_mirror.Name, End);
        await _nodes.StopAsync();
        // A recovery refuses an intact majority.
        await File.WriteAllTextAsync(Path.Combine(_nodes.DataOf("n3"), "registers", "damaged"), "", End);
        var recovery = new RecoverJob([_nodes.DataOf("n1"), _nodes.DataOf("n3")], null, TimeProvider.System);
        var recovered = await CountAsync(backup => recovery.WriteAsync(backup, End));
        Assert.Equal((0, 0, 0L, 0, true, ""), (inBackup, read, listed, recovered, isPaused, _mirror.Rows));
    }

    private async Task VoteAloneAsync(string[] logs, byte[] state)
    {
        var vote = new Accept(Ballot.Fast, new(ProposalId.New(), StateRecord.Whole(state)!));
        var ends = await Task.WhenAll(logs.Select(async log => new SlotKey(log, (await Get<GrainLogs>().StateOf(log).FindAsync(0)).End)));
        var node = _nodes.Services("n1").GetRequiredService<RegisterHost>().Node;
        await node.DoAsync(own => own.Process([.. ends.Select(end => new RegisterMessage(end.Key, vote))], default));
    }

    /// <summary>While a node is slow, any read may complete the write. That is a conflict, and the caller tries again.</summary>
    private async Task ClearAsGrainAsync(GrainStateId id)
    {
        var (storage, state) = (Get<IGrainStorage>(), new GrainState<CartState>());
        await storage.ReadStateAsync(id.State, id.Grain, state);
        try
        {
            await storage.ClearStateAsync(id.State, id.Grain, state);
        }
        catch (InconsistentStateException) when (!state.RecordExists)
        {
            await ClearAsGrainAsync(id);
        }
    }

    /// <inheritdoc cref="ClearAsGrainAsync"/>
    private async Task ClearAsOperatorAsync(GrainStateId id)
    {
        if (await Get<ISiloData>().ChangeStateAsync(new(id, Bytes: null, ETag: null), End) is { ETag: { } completed })
            await Get<IGrainStates>().ClearAsync(id, completed, End);
    }

    private static async Task<int> CountAsync(Func<Stream, Task> backUp)
    {
        using var backup = new MemoryStream();
        await backUp(backup);
        backup.Position = 0;
        using var pages = await BackupFile.OpenAsync(backup, End);
        return (await new BackupData(pages).ListStatesAsync(new() { Prefix = "cart/" }, null, 100, withBytes: false, End)).States.Count;
    }

    private T Get<T>()
        where T : notnull => _nodes.Services("n2").GetRequiredService<T>();
}
