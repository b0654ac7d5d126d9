using Actors.Protocol.Node.Identity;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static Actors.Server.Tests.ChangeSteps;

namespace Actors.Server.Tests;

/// <summary>An heir whose store cannot purge, as a store that an application has written.</summary>
public sealed class HeirPurgeTests : IAsyncDisposable
{
    private readonly NodeSet _nodes = new();

    private MemberChanges Changes => _nodes.Services("n1").GetRequiredService<MembershipHost>().Changes;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_is_not_added_to_nodes_that_purge()
    {
        await _nodes.StartAsync(node => Build(node, canPurge: true));
        _nodes.Extend("n4");
        var heir = Build("n4", canPurge: false);
        var joining = _nodes.StartAsync("n4", heir);

        Assert.StartsWith("The store of n4 cannot purge", await AnswerAsync(() => Changes.AddAsync("n4", _nodes.Nodes["n4"])));

        heir.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => joining);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_replaces_no_store_among_nodes_that_purge()
    {
        await _nodes.StartAsync(node => Build(node, canPurge: true));
        await _nodes.StopAsync("n3");
        Directory.Delete(_nodes.DataOf("n3"), recursive: true);
        await _nodes.StartAsync("n3", Build("n3", canPurge: false));

        Assert.StartsWith("The store of n3 cannot purge", await AnswerAsync(() => Changes.ReplaceAsync("n3")));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_is_added_if_another_such_store_keeps_the_cluster_from_purging()
    {
        await _nodes.StartAsync(node => Build(node, canPurge: node != "n3"));
        _nodes.Extend("n4");
        var joining = _nodes.StartAsync("n4", Build("n4", canPurge: false));

        await UntilAcceptedAsync(() => Changes.AddAsync("n4", _nodes.Nodes["n4"]));

        await joining;
        await SettledAsync(_nodes.Services("n1").GetRequiredService<MembershipHost>());
    }

    private IHost Build(string node, bool canPurge) =>
        NodeSet.Build(builder =>
        {
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(options => _nodes.Fill(options, node)).UseWriteOnce(options => options.Join = node == "n4")
            );
            builder.Services.AddSingleton<RegisterStoreFactory>(name =>
            {
                var store = RocksDbRegisterStore.Open(NodeDirectory.RegistersOf(_nodes.DataOf(name)), name);
                return new FailingStore(store, NodeKeys.OwnInheritance, times: 0) { CanPurge = canPurge };
            });
        });
}
