using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>Lists of real nodes, while states are written and the nodes fail and change.</summary>
public sealed class ListHistoryTests
{
    private readonly ListHistory _history = new();
    private int _lists;

    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Explicit = true)]
    public async Task Lists_keep_their_promise_through_a_kill_an_added_and_a_removed_node()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync(node => Build(nodes, node));
        await nodes.StartGuestAsync("guest");
        var (guest, cluster) = (nodes.Services("guest"), nodes.Services("n1").GetRequiredService<IClusterOperator>());
        await WriteAsync(guest, "early", new(new()), "1");
        await nodes.StopAsync("n3");
        await WriteAsync(guest, "missed-by-n3", new(new()), "1");
        await nodes.StartAsync("n3", Build(nodes, "n3"));
        await Eventually.IsAsync("n3 votes", () => Task.FromResult(Host("n3").Node.NotVotingReason is null));
        Assert.Null(await ListAsync(nodes.Services("n3")));

        using var end = CancellationTokenSource.CreateLinkedTokenSource(End);
        Task[] load =
        [
            .. Enumerable.Range(0, 3).Select(writer => WriteOnAsync(guest, writer, end.Token)),
            ListOnAsync(guest, end.Token),
            ListOnAsync(nodes.Services("n1"), end.Token),
        ];
        await nodes.KillAsync("n3");
        await ListedAsync();
        await nodes.StartAsync("n3", Build(nodes, "n3"));
        var address = FreePorts.Cluster(nodes: 1).Split('=')[1];
        var joins = nodes.StartAsync("n4", Build(nodes, "n4", address: address));
        await ChangeSteps.UntilAcceptedAsync(() => cluster.AddAsync("n4", address, cancellationToken: End));
        await joins;
        await ListedAsync();
        await ChangeSteps.UntilAcceptedAsync(() => cluster.RemoveAsync("n2", cancellationToken: End));
        await ListedAsync();
        await end.CancelAsync();
        await Task.WhenAll(load);
        Assert.Null(await ListAsync(nodes.Services("n4")));

        RegisterHost Host(string node) => nodes.Services(node).GetRequiredService<RegisterHost>();

        async Task ListedAsync()
        {
            var before = Volatile.Read(ref _lists);
            await Eventually.IsAsync("lists end", () =>
                Task.FromResult(Volatile.Read(ref _lists) >= before + 6 || load.Any(task => task.IsFaulted))
            );
        }
    }

    private static IHost Build(NodeSet nodes, string node, string? address = null) =>
        NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(o =>
                {
                    nodes.Fill(o, node);
                    if (address is not null)
                        (o.Nodes[node], o.Join) = (address, true);
                })
            )
        );

    private async Task WriteAsync(IServiceProvider silo, string key, GrainState<Wishes> state, string? value)
    {
        var (storage, grain) = (silo.GetRequiredService<IGrainStorage>(), GrainId.Create("notebook", key));
        var confirm = _history.Begin(key, value);
        await Eventually.IsAsync($"{key} is written", async () =>
        {
            state.State = new() { Note = value ?? "" };
            var failure = await Record.ExceptionAsync(async () =>
                await (value is null ? storage.ClearStateAsync("note", grain, state) : storage.WriteStateAsync("note", grain, state))
            );
            return failure is null || (failure is RegisterException ? false : throw failure);
        });
        confirm();
    }

    private async Task WriteOnAsync(IServiceProvider silo, int writer, CancellationToken end)
    {
        var states = Enumerable.Range(0, 8).Select(_ => new GrainState<Wishes>(new())).ToArray();
        for (var number = 0; !end.IsCancellationRequested; number++)
        {
            var key = Random.Shared.Next(states.Length);
            await WriteAsync(silo, $"{writer}-{key}", states[key], Random.Shared.Next(4) == 0 ? null : $"{number}");
            await Task.Delay(5, CancellationToken.None);
        }
    }

    private async Task ListOnAsync(IServiceProvider silo, CancellationToken end)
    {
        while (!end.IsCancellationRequested)
            try
            {
                Assert.Null(await ListAsync(silo));
                Interlocked.Increment(ref _lists);
                await Task.Delay(20, CancellationToken.None);
            }
            catch (RegisterException)
            {
                // A slow machine may leave no quorum beside the node that is down.
            }
    }

    private async Task<string?> ListAsync(IServiceProvider silo)
    {
        var began = _history.Now;
        var listed = await silo.GetRequiredService<IGrainStates>().ListAsync<Wishes>("notebook", End).ToListAsync(End);
        return _history.ProblemOf(began, [.. listed.Select(each => (each.Id.Grain.Key.ToString()!, each.State.Note))]);
    }
}
