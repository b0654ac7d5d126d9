using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Compaction;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

public sealed class ConversionJobTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_failed_conversion_is_listed_and_finishes_once_the_store_has_reopened()
    {
        using var directory = new TempDirectory();
        var (silo, options) = (Options.Create(new SiloOptions { SiloName = "n1" }), Options.Create(new WriteOnceOptions()));
        using var node = new NodeStore(name => RocksDbRegisterStore.Open(directory.Path, name), silo, options);
        node.Open();
        var (store, scheduler) = (node.Files!, new Scheduler(_time));
        var state = AcceptorState.Initial with { Chosen = new(ProposalId.New(), new(new byte[10], "")) };
        RegisterKey[] keys = [.. Enumerable.Range(0, 2000).Select(log => new SlotKey($"grains/Default/state/cart{log}", 0).Key)];
        store.Write([.. keys.Select(key => KeyValuePair.Create(key, state))], durable: true);
        ((IRegisterStore)store).UseRows();
        Assert.False(store.IsConverted);
        Assert.Throws<StoreException>(() => store.Write([new(new("fails"), null!)], durable: true));
        var host = new JobHost(Options.Create(new HostOptions()), NullLoggerFactory.Instance);
        using var job = new ConversionJob(node, scheduler, host, NullLoggerFactory.Instance);

        await job.StartedAsync(TestContext.Current.CancellationToken);
        await AdvanceUntilAsync("the failure is listed", () => scheduler.List() is [{ LastError: not null }]);
        store.Reopen();

        await AdvanceUntilAsync("the job has finished", () => store.IsConverted == true && scheduler.List() is []);
        Assert.All(keys, key => Assert.Equal(state, store.Read(key)));

        // A restore may come later, with a floor that gets no slot.
        ((IRegisterStore)store).Fill([], [new("grains/Default/state/bare", 3)]);
        ((IRegisterStore)store).EndFill();
        await AdvanceUntilAsync("the job has run again", () => store.IsConverted == true);
    }

    private Task AdvanceUntilAsync(string what, Func<bool> holds) => Eventually.IsAsync(what, () =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return Task.FromResult(holds());
        });
}
